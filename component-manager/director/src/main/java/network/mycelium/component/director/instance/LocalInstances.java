package network.mycelium.component.director.instance;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Once;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.GrantSelector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NetworkView;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Placement;
import network.mycelium.component.director.rollout.Rollouts;
import network.mycelium.component.director.rollout.Waves;
import network.mycelium.component.director.state.Pin;
import network.mycelium.component.director.state.StateView;

/// Which instances this node has, and by which settings. One thread at a time.
public final class LocalInstances {
    /// The delay before an instance that is healthy elsewhere starts here, because this node's view may be
    /// incomplete.
    private static final Duration STEADY = Duration.ofSeconds(3);
    /// How long a change may take on a node, in addition to its window, before all nodes count it as over.
    private static final Duration CHANGE = Duration.ofMinutes(5);

    /// What this node does for instances.
    ///
    /// @param terms what each that it has is set to, by its key
    /// @param begun the directives of those that it has because the network is heard, the more important first
    /// @param courses why rollouts do not proceed here, by key
    /// @param fenced those that run under a fence, with whether this node should have it
    public record Part(
            List<Terms> terms, List<Directive> begun, Map<String, String> courses, Map<String, Boolean> fenced) {
        public static final Part NONE = new Part(List.of(), List.of(), Map.of(), Map.of());
    }

    private final Rollouts rollouts;
    private final InstantSource clock;
    /// Since when a move to or from this node has been due, by key.
    private final Map<String, Long> due = new HashMap<>();
    /// The fenced instances on this node, by key, also while one is stopped to restart without a fence. This node
    /// still counts as having it, because it may hold the only copy of its state.
    private final Map<String, Terms> underFence = new HashMap<>();
    /// By the keys of the signed directives.
    private final Map<String, OrdinalRollout> ordinalRollouts = new HashMap<>();

    /// By what the places were worked out last.
    private List<Object> seen = List.of();
    private volatile InstancePlacement placement = new InstancePlacement(List.of(), List.of());

    private final Supplier<StateView> state;

    /// For instances without data.
    public LocalInstances(Rollouts rollouts, InstantSource clock) {
        this(rollouts, clock, () -> StateView.EMPTY);
    }

    /// @param state gives where the data of instances is now
    public LocalInstances(Rollouts rollouts, InstantSource clock, Supplier<StateView> state) {
        this.state = state;
        this.rollouts = rollouts;
        this.clock = clock;
    }

    /// @param directives of instances, with their ordinals expanded
    /// @param unreadable keys about which something is said that this node cannot read: they stay as they are
    /// @param settled whether this node has heard the network: before, it keeps what it had
    /// @param held what it has until now
    /// @param fences keys whose fence this node has
    public Part decide(
            List<Directive> directives,
            Set<String> unreadable,
            NetworkView view,
            boolean settled,
            List<Terms> held,
            Set<String> fences) {
        Map<String, Terms> had = held.stream().collect(Collectors.toMap(Terms::component, Function.identity()));
        var part = new Part(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
        if (!settled) {
            keepAll(directives, held, fences, part);
            return part;
        }
        place(directives, view.living().values());
        due.keySet().retainAll(directives.stream().map(Directive::key).collect(Collectors.toSet()));
        watchOrdinals(directives, view, part);
        directives.stream()
                .sorted((one, other) -> Integer.compare(other.priority(), one.priority()))
                .forEach(one -> decide(one, view, had.get(one.key()), fences, part));
        held.stream().filter(one -> unreadable.contains(one.component())).forEach(part.terms::add);
        underFence.keySet().retainAll(part.terms.stream().map(Terms::component).collect(Collectors.toSet()));
        return part;
    }

    private void watchOrdinals(List<Directive> directives, NetworkView view, Part part) {
        Map<String, List<Directive>> ordinals = directives.stream()
                .filter(LocalInstances::isOrdinal)
                .collect(Collectors.groupingBy(Ordinals::signedKey));
        ordinalRollouts.keySet().retainAll(ordinals.keySet());
        if (ordinals.isEmpty()) {
            return;
        }
        Map<String, Running> reports = new HashMap<>();
        view.living().values().stream()
                .flatMap(one -> one.state().running().stream())
                .filter(one -> NodeState.isPlaced(one.state()))
                // A node that could not run it reports that for a while, beside the node that has it.
                .forEach(one ->
                        reports.merge(one.component(), one, (a, b) -> a.state().equals(NodeState.UNFIT) ? b : a));
        ordinals.forEach((key, all) -> {
            OrdinalRollout rollout = ordinalRollouts.computeIfAbsent(key, _ -> new OrdinalRollout());
            rollout.look(all, reports, view.nowMillis());
            if (!rollout.course().isEmpty() && all.getFirst().rollout().isPresent()) {
                part.courses.put(key, rollout.course());
            }
        });
    }

    private static boolean isOrdinal(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.ONE_ORDINAL;
    }

    /// The directed settings, unless this is an ordinal that runs and has to wait for its turn.
    private Map<String, String> inTurn(Directive directive, Terms had) {
        return had != null
                        && isOrdinal(directive)
                        && !ordinalRollouts.get(Ordinals.signedKey(directive)).isDue(directive.key())
                ? had.settings()
                : directive.settings();
    }

    /// What this node has: what it holds, and what is stopped for a moment because it needs no fence any more.
    List<Terms> having(List<Terms> held) {
        Map<String, Terms> all = new TreeMap<>(underFence);
        held.forEach(one -> all.put(one.component(), one));
        return List.copyOf(all.values());
    }

    /// Where all of them should run, by the last look. From any thread.
    public InstancePlacement placement() {
        return placement;
    }

    /// Most of the time nothing changed.
    private void place(List<Directive> directives, Collection<LiveMember> living) {
        List<Object> now = new ArrayList<>(directives);
        StateView data = state.get();
        now.add(data);
        for (LiveMember one : living) {
            now.add(one.member());
            now.add(one.state());
            now.add(one.roles());
            now.add(one.maintained());
        }
        if (!now.equals(seen)) {
            placement = new InstancePlacement(directives, living, data);
            seen = now;
        }
    }

    private static void keepAll(List<Directive> directives, List<Terms> held, Set<String> fences, Part part) {
        part.terms.addAll(held);
        directives.stream()
                .filter(one -> one.once() == Once.FENCED)
                .forEach(one -> part.fenced.put(one.key(), fences.contains(one.key())));
        part.terms.removeIf(one -> part.fenced.containsKey(one.component()) && !part.fenced.get(one.component()));
    }

    private void decide(Directive directive, NetworkView view, Terms held, Set<String> fences, Part part) {
        String key = directive.key();
        List<String> placed = placement.of(key);
        boolean isMine = placed.contains(view.self());
        Optional<Pin> pin = placement.pin(key);
        boolean isExclusive = pin.filter(Pin::isExclusive).isPresent();
        if (directive.once() == Once.FENCED) {
            boolean has = fences.contains(key);
            LiveMember self = view.living().get(view.self());
            boolean mayStay = directive.count() > 0
                    && !isExclusive
                    && !placement.lacksCopy(view.self(), key)
                    && placement.isFit(view.self(), key)
                    && placement.hasRoomBeside(view.self(), directive)
                    && (self == null || Placement.mayRun(directive, self));
            part.fenced.put(key, isMine || has && mayStay);
            if (has && part.fenced.get(key)) {
                add(directive, inTurn(directive, held), part);
                underFence.put(key, part.terms.getLast());
            }
            return;
        }
        Terms had = withoutFence(directive, held);
        Map<String, String> settings = isOrdinal(directive)
                ? inTurn(directive, had)
                : rolledOut(directive, new HashSet<>(placed), isMine, view, had, part);
        boolean isMaintained = view.living().containsKey(view.self())
                && view.living().get(view.self()).maintained();
        if (isMine && had != null) {
            add(
                    directive,
                    ReplicaCounts.with(isMaintained ? had.settings() : settings, replicas(directive, view, had)),
                    part);
        } else if (isMine) {
            // What is missing begins at once.
            boolean isMove = pin.isEmpty() && placement.isServed(key);
            // No other node can start what has its data here.
            boolean isOwner = pin.flatMap(data -> data.ownedBy(view.self())).isPresent()
                    || (pin.isEmpty() && placement.isTied(directive));
            if ((!isMaintained || isOwner) && isSteady(key, isMove, view.nowMillis())) {
                due.remove(key);
                add(
                        directive,
                        ReplicaCounts.with(settings, placement.replicas(key).get(view.self())),
                        part);
            }
        } else if (had != null && (isExclusive || lacksGrant(directive, view))) {
            // No other node takes over from this one, or it may not run here meanwhile: there is nothing to wait for.
            due.remove(key);
        } else if (had != null) {
            boolean isInTheWay = !placement.hasRoomBeside(view.self(), directive);
            boolean isSpare = placement.isWellPlaced(key);
            // Its replacement may never be ready either, and nothing is lost by stopping it.
            boolean isIdleInDrain = isMaintained
                    && pin.isEmpty()
                    && !placed.isEmpty()
                    && !placement.lacksRoom(key)
                    && !view.living().get(view.self()).mayServe(key);
            if (!isSpare) {
                due.remove(key);
            }
            // Two of which one is too many might each take itself for that one, if they did not wait.
            if (!isInTheWay && !isIdleInDrain && !(isSpare && isSteady(key, true, view.nowMillis()))) {
                int kept = placement.spareReplicas(view.self(), directive, ReplicaCounts.of(had.settings()));
                add(directive, ReplicaCounts.with(had.settings(), kept), part);
            }
        } else {
            due.remove(key);
        }
    }

    private static boolean lacksGrant(Directive directive, NetworkView view) {
        LiveMember self = view.living().get(view.self());
        return self != null && !GrantSelector.selects(directive, self.state().offer());
    }

    /// How many replicas this node runs: those placed here, and any surplus until other nodes have taken it over.
    private int replicas(Directive directive, NetworkView view, Terms had) {
        String key = directive.key();
        int placed = placement.replicas(key).get(view.self());
        int surplus = Math.min(ReplicaCounts.of(had.settings()), directive.count()) - placed;
        boolean isRelieved = surplus > 0 && placement.isRelieved(view.self(), key);
        boolean isOver = isSteady(key, isRelieved, view.nowMillis());
        return surplus <= 0 || (isRelieved && isOver)
                ? placed
                : placed + placement.spareReplicas(view.self(), directive, surplus);
    }

    /// What this node has of an instance that needs no fence; null if nothing.
    private Terms withoutFence(Directive directive, Terms held) {
        if (held != null && !held.once() || directive.count() == 0) {
            underFence.remove(directive.key());
        }
        return underFence.containsKey(directive.key()) ? new Terms(directive.key(), directive.settings(), false) : held;
    }

    /// Whether a move that is due has been for a while. What is no move need not wait.
    private boolean isSteady(String key, boolean isMove, long nowMillis) {
        if (!isMove) {
            due.remove(key);
            return true;
        }
        return nowMillis - due.computeIfAbsent(key, k -> nowMillis) >= STEADY.toMillis();
    }

    private static void add(Directive directive, Map<String, String> settings, Part part) {
        part.terms.add(new Terms(directive.key(), settings, directive.once() == Once.FENCED));
        part.begun.add(directive);
    }

    /// What it is set to here now: as directed, or as before while others go first or since too many failed. A
    /// rollout is watched wherever the instance is, for this node may have to take over from one that is through
    /// with it.
    private Map<String, String> rolledOut(
            Directive directive, Set<String> placed, boolean isMine, NetworkView view, Terms had, Part part) {
        if (directive.rollout().isEmpty()) {
            return directive.settings();
        }
        Rollout rollout = directive.rollout().get();
        Directive versions = Revisions.asVersions(directive);
        NetworkView seen = withOwn(view, directive.key(), had);
        if (!isMine) {
            rollouts.watch(versions, placed, seen);
            return directive.settings();
        }
        if (isLongOver(directive, rollout, view)) {
            return directive.settings();
        }
        Rollouts.Decision decision = rollouts.now(versions, placed, seen);
        if (!decision.course().isEmpty()) {
            part.courses.put(directive.key(), decision.course());
        }
        boolean isTurn = decision.directive().versions().equals(versions.versions());
        return isTurn ? directive.settings() : rollout.before();
    }

    /// What this node was set to when it ended comes up again with it, whatever it has told since.
    private static NetworkView withOwn(NetworkView view, String key, Terms had) {
        LiveMember self = view.living().get(view.self());
        if (had == null
                || self == null
                || self.state().running().stream().anyMatch(r -> r.component().equals(key))) {
            return view;
        }
        List<Running> running = new ArrayList<>(self.state().running());
        running.add(new Running(key, Revisions.of(had.settings()), NodeState.ACTIVE, ""));
        Map<String, LiveMember> living = new HashMap<>(view.living());
        living.put(
                view.self(),
                new LiveMember(
                        self.peer(),
                        self.member(),
                        self.state().running(running),
                        self.roles(),
                        self.maintained(),
                        self.atMillis()));
        return new NetworkView(
                view.nowMillis(), view.settled(), view.self(), living, view.members(), view.newest(), view.name());
    }

    /// Whether the rollout had all the time that it could take, and nobody speaks against it: those who went first
    /// may all have left since.
    private boolean isLongOver(Directive directive, Rollout rollout, NetworkView view) {
        int waves = Waves.starts(rollout, Math.max(1, rollout.order().size())).size();
        Duration longest = CHANGE.plusSeconds(rollout.windowSeconds()).multipliedBy(waves);
        Instant over = directive.issued().plus(longest);
        String revision = Revisions.of(directive.settings());
        return !rollout.paused()
                && clock.instant().isAfter(over)
                && view.living().values().stream()
                        .flatMap(one -> one.state().running().stream())
                        .filter(one -> one.component().equals(directive.key()))
                        .allMatch(one -> one.version().equals(revision));
    }
}
