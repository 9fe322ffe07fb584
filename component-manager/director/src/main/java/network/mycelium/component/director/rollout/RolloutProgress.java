package network.mycelium.component.director.rollout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Versions;

/// What one node has seen of one rollout: how each of the nodes stands that change in it. Of each node only
/// what that node says of itself counts. Who should not run the component is not waited for; that it tried the
/// version and rejected it counts all the same. One thread at a time.
public final class RolloutProgress {
    /// How a node stands.
    private enum Standing {
        /// It has run the new version for the window.
        WELL,
        /// It is there, and has not yet.
        WAITED_FOR,
        /// It tried, failed, and says so.
        FAILED,
        /// It fell silent when it was its turn, before its window was over.
        VANISHED,
        /// It goes first, and this node never heard it: it may be on the other side of a partition.
        UNSEEN,
        /// It left the network, was there and should not run the component, or was away before it was its turn.
        EXCUSED
    }

    private static final int NAMED = 3;
    /// How long a node may be unreachable while it starts another distribution, before the rollout counts as stopped.
    private static final long RESTART_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private final boolean moving;
    private Directive directive;
    private Rollout rollout;
    private Versions versions;
    private List<Optional<String>> order = List.of();
    private final List<Standing> standings = new ArrayList<>();
    /// Peer ids of nodes outside of the order that failed.
    private List<String> failedOthers = List.of();
    /// Since when a node has been seen to run the new version.
    private final Map<String, Long> since = new HashMap<>();
    private final Set<String> passed = new HashSet<>();
    /// Nodes that were there when it was their turn.
    private final Set<String> due = new HashSet<>();
    /// Since when such a node is unreachable.
    private final Map<String, Long> silentSince = new HashMap<>();
    /// Nodes that were there and should not run the component: they are not waited for when they are away, either.
    private final Set<String> released = new HashSet<>();
    /// The node whose death is taken for an accident now, or empty.
    private String lost = "";

    /// @param moving whether others take over what a silent node ran
    RolloutProgress(boolean moving) {
        this.moving = moving;
    }

    /// Starts over for other versions. A directive that repeats the same versions resets no node's window.
    void follow(Directive next, Rollout nextRollout) {
        boolean other = directive == null || !directive.versions().equals(next.versions());
        if (other || directive.sequence() != next.sequence()) {
            due.clear();
        }
        if (other) {
            since.clear();
            passed.clear();
            released.clear();
            versions = Versions.parse(next.versions());
        }
        directive = next;
        rollout = nextRollout;
    }

    /// @param placed peer ids of the living on which the component should run
    void look(NetworkView view, Set<String> placed) {
        List<Optional<String>> named =
                rollout.order().stream().map(view.newest()).toList();
        Stream.concat(named.stream().flatMap(Optional::stream), List.copyOf(due).stream())
                .map(view.living()::get)
                .filter(Objects::nonNull)
                .forEach(one -> see(one, placed));
        lost = moving && view.isMost() ? onlySilent(named, view) : "";
        boolean isFirstLeft = named.subList(0, firstWave(named.size())).stream().anyMatch(this::isConcerned);
        order = isFirstLeft ? named : orderOfTheOthers(named, view, placed);
        standings.clear();
        List<Integer> starts = Waves.starts(rollout, order.size());
        for (int wave = 0; wave + 1 < starts.size(); wave++) {
            boolean open = !rollout.paused() && isOpen(starts.get(wave));
            for (int i = starts.get(wave); i < starts.get(wave + 1); i++) {
                standings.add(
                        isConcerned(order.get(i))
                                ? standing(order.get(i).orElseThrow(), i < rollout.canaries(), open, view)
                                : Standing.EXCUSED);
            }
        }
        Set<String> ordered = order.stream().flatMap(Optional::stream).collect(Collectors.toSet());
        failedOthers = view.living().values().stream()
                .filter(one -> !ordered.contains(one.peer()) && one.isSelected(directive) && rejects(one))
                .map(LiveMember::peer)
                .toList();
    }

    private void see(LiveMember one, Set<String> placed) {
        if (placed.contains(one.peer()) || rejects(one)) {
            released.remove(one.peer());
        } else {
            released.add(one.peer());
            due.remove(one.peer());
            forget(one.peer());
        }
    }

    /// One node may have died of anything, and others have what it ran. A second one may have died of the version: then
    /// both are waited for.
    private String onlySilent(List<Optional<String>> named, NetworkView view) {
        Set<String> silent = Stream.concat(named.stream().flatMap(Optional::stream), silentInTurn(view))
                .filter(peer -> !view.living().containsKey(peer))
                .filter(peer -> !passed.contains(peer) && !released.contains(peer))
                .collect(Collectors.toSet());
        return silent.size() == 1 ? silent.iterator().next() : "";
    }

    private Stream<String> silentInTurn(NetworkView view) {
        return due.stream()
                .filter(peer -> !view.living().containsKey(peer))
                .filter(peer -> view.newest().apply(peer).equals(Optional.of(peer)));
    }

    /// Whether a node in the order may still have to change.
    private boolean isConcerned(Optional<String> who) {
        return who.filter(peer -> !released.contains(peer) && !peer.equals(lost))
                .isPresent();
    }

    private int firstWave(int nodes) {
        return nodes == 0 ? 0 : Waves.starts(rollout, nodes).get(1);
    }

    /// Where nobody is left of those who should go first, the next go first: as the directive names them, and then
    /// those on which the component should run since. Every node that sees the same comes to the same order.
    private List<Optional<String>> orderOfTheOthers(
            List<Optional<String>> named, NetworkView view, Set<String> placed) {
        Set<String> all = new LinkedHashSet<>();
        named.stream().filter(this::isConcerned).forEach(who -> all.add(who.orElseThrow()));
        // Who fell silent when it was its turn still counts, or a version could end one node after the other.
        List<String> others = Stream.concat(placed.stream(), silentInTurn(view))
                .filter(peer -> !all.contains(peer) && !peer.equals(lost))
                .toList();
        all.addAll(Waves.order(directive, others));
        return all.stream().map(Optional::of).toList();
    }

    private boolean rejects(LiveMember one) {
        return LiveMember.takesPart(one.member())
                && one.says(directive, NodeState.REJECTED).isPresent();
    }

    private Standing standing(String peer, boolean canary, boolean open, NetworkView view) {
        LiveMember one = view.living().get(peer);
        if (one == null) {
            return passed.contains(peer)
                    ? Standing.WELL
                    : due.contains(peer) ? silent(peer, view) : canary ? Standing.UNSEEN : Standing.EXCUSED;
        }
        silentSince.remove(peer);
        if (rejects(one)) {
            forget(peer);
            due.add(peer);
            return Standing.FAILED;
        }
        if (!runsNew(one)) {
            forget(peer);
            if (open) {
                due.add(peer);
            } else {
                due.remove(peer);
            }
            return Standing.WAITED_FOR;
        }
        due.add(peer);
        long begun = since.computeIfAbsent(peer, p -> one.atMillis());
        // By when it was heard: what it said last is no word about the time since.
        if (one.atMillis() - begun >= TimeUnit.SECONDS.toMillis(rollout.windowSeconds())) {
            passed.add(peer);
        }
        return passed.contains(peer) ? Standing.WELL : Standing.WAITED_FOR;
    }

    private Standing silent(String peer, NetworkView view) {
        boolean restarts = directive.component().equals(Rollouts.DISTRIBUTION)
                && view.nowMillis() - silentSince.computeIfAbsent(peer, _ -> view.nowMillis()) < RESTART_MILLIS;
        return restarts ? Standing.WAITED_FOR : Standing.VANISHED;
    }

    /// Peer ids of those who may still have to change, wave by wave.
    List<List<String>> waves() {
        return Waves.of(rollout, order).stream()
                .map(wave -> wave.stream()
                        .filter(this::isConcerned)
                        .map(Optional::orElseThrow)
                        .toList())
                .toList();
    }

    /// Whether this node does.
    boolean runsNew(NetworkView view) {
        LiveMember self = view.living().get(view.self());
        return self != null && runsNew(self);
    }

    private boolean runsNew(LiveMember one) {
        return one.runs(directive.component(), versions);
    }

    private void forget(String peer) {
        since.remove(peer);
        passed.remove(peer);
    }

    /// Whether those may go who come after so many: somebody has run the version well, and few enough hold it up.
    private boolean isOpen(int before) {
        return before == 0
                || !passed.isEmpty()
                        && standings.subList(0, before).stream()
                                        .filter(this::holdsUp)
                                        .count()
                                <= rollout.failures();
    }

    /// Who was never heard is not waited for where most of all run the new version: the rollout is long over.
    private boolean holdsUp(Standing standing) {
        return switch (standing) {
            case WELL, EXCUSED -> false;
            case WAITED_FOR, FAILED, VANISHED -> true;
            case UNSEEN -> passed.size() * 2 <= order.size();
        };
    }

    private long count(Standing wanted) {
        return standings.stream().filter(wanted::equals).count();
    }

    /// Whether the version is over: more rejected it than may fail, or all who went first did, and nobody runs it.
    boolean isRejected(NetworkView view) {
        return failed() > rollout.failures()
                || failed() > 0
                        && view.settled()
                        && standings.subList(0, firstWave(standings.size())).stream()
                                .allMatch(one -> one == Standing.FAILED || one == Standing.EXCUSED)
                        && view.living().values().stream().noneMatch(this::runsNew);
    }

    /// How many say that they failed.
    long failed() {
        return count(Standing.FAILED) + failedOthers.size();
    }

    /// How many fell silent when it was their turn.
    long vanished() {
        return count(Standing.VANISHED);
    }

    /// Whether so many are not through with it that it may still fail.
    boolean isUnderWay() {
        return standings.stream().filter(this::holdsUp).count() > rollout.failures();
    }

    boolean isThrough(String peer) {
        return passed.contains(peer);
    }

    /// Whether a node may go: those before it run the new version well, but for as many as may fail.
    boolean isTurnOf(String peer) {
        return !order.isEmpty() && isOpen(before(peer));
    }

    private int before(String peer) {
        int place = order.indexOf(Optional.of(peer));
        List<Integer> starts = Waves.starts(rollout, order.size());
        return place < 0
                ? order.size()
                : starts.stream().filter(start -> start <= place).reduce(0, Math::max);
    }

    /// In words, who failed.
    String failures(NetworkView view) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < standings.size(); i++) {
            String peer = order.get(i).orElse("");
            switch (standings.get(i)) {
                case FAILED -> all.add(reason(view, peer));
                case VANISHED ->
                    all.add("%s became unreachable during its wave"
                            .formatted(view.name().apply(peer)));
                default -> {}
            }
        }
        failedOthers.forEach(peer -> all.add(reason(view, peer)));
        return some(all);
    }

    private String reason(NetworkView view, String peer) {
        return "%s: %s"
                .formatted(
                        view.name().apply(peer),
                        view.living()
                                .get(peer)
                                .says(directive, NodeState.REJECTED)
                                .orElse(""));
    }

    /// In words, for whom a node waits.
    String waitsFor(NetworkView view, String peer) {
        int before = before(peer);
        List<String> all = IntStream.range(0, before)
                .filter(i -> holdsUp(standings.get(i)))
                .mapToObj(i -> view.name().apply(order.get(i).orElse(""))
                        + switch (standings.get(i)) {
                            case UNSEEN, VANISHED -> ", which is unreachable";
                            case FAILED -> ", which rejected it";
                            default -> "";
                        })
                .toList();
        return "waits for " + (all.isEmpty() ? "the first wave, which is unreachable" : some(all));
    }

    private static String some(List<String> all) {
        String named = String.join("; ", all.subList(0, Math.min(NAMED, all.size())));
        return all.size() <= NAMED ? named : "%s; and %d more".formatted(named, all.size() - NAMED);
    }
}
