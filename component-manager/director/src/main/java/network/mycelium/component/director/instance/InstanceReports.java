package network.mycelium.component.director.instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import network.mycelium.component.DirectedComponents.Terms;
import network.mycelium.component.Director.Running;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.InstanceCodec.Key;
import network.mycelium.component.director.statement.Texts;
import network.mycelium.support.rate.Backoff;

/// What this node says of its instances, and of those that it could not run. One thread at a time.
final class InstanceReports {
    /// By then an instance does what it is for, or has failed.
    private static final Duration START = Duration.ofMinutes(5);
    /// A component that has failed to load for so long will hardly be loaded. A running load does not count.
    private static final Duration LOAD = Duration.ofSeconds(20);
    /// For how long a node says that it cannot run an instance, doubled each time: meanwhile others are tried first.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));

    /// @param ageNanos the time that has counted until then
    private record Start(String revision, long atNanos, long ageNanos) {}

    private record Refusal(String revision, String why, long untilNanos, Duration pause) {}

    private final LongSupplier nanos;
    private final Map<String, Start> starts = new HashMap<>();
    private final Map<String, Refusal> refusals = new TreeMap<>();

    InstanceReports(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// @param held terms of the instances that this node has
    /// @param wanted versions of the settings that are directed, by key
    /// @param healths what components say of their instances
    /// @param components what is said of components here, for one that does not run
    List<Running> of(
            Collection<Terms> held,
            Map<String, String> wanted,
            Collection<InstanceHealth> healths,
            Collection<Running> components) {
        List<Running> all = new ArrayList<>();
        Set<String> here = new HashSet<>();
        for (Terms one : held) {
            here.add(one.component());
            Running running = running(one, healths, components);
            if (running.state().equals(NodeState.UNFIT)) {
                refuse(running);
            }
            all.add(new Running(
                    running.component(),
                    running.version(),
                    running.state(),
                    running.problem(),
                    ReplicaCounts.of(one.settings())));
        }
        starts.keySet().retainAll(here);
        refusals.entrySet().removeIf(one -> !one.getValue().revision.equals(wanted.get(one.getKey())));
        refusals.forEach((key, refusal) -> {
            if (!here.contains(key) && refusal.untilNanos - nanos.getAsLong() > 0) {
                all.add(new Running(key, refusal.revision, NodeState.UNFIT, refusal.why));
            }
        });
        return all;
    }

    private void refuse(Running running) {
        Refusal before = refusals.get(running.component());
        long now = nanos.getAsLong();
        if (before != null && before.untilNanos - now > 0) {
            return;
        }
        Duration pause = BACKOFF.next(before == null ? Duration.ZERO : before.pause);
        refusals.put(
                running.component(), new Refusal(running.version(), running.problem(), now + pause.toNanos(), pause));
    }

    private Running running(Terms terms, Collection<InstanceHealth> healths, Collection<Running> components) {
        Key key = Key.parse(terms.component());
        String revision = Revisions.of(terms.settings());
        Optional<Health> health = healths.stream()
                .filter(one -> one.component().equals(key.component()))
                .flatMap(one -> Optional.ofNullable(one.instances().get(key.instance())).stream())
                .filter(one -> terms.settings().containsValue(one.runs()))
                .findFirst();
        if (health.isPresent() && health.get().state() != InstanceHealth.State.STARTING) {
            starts.remove(terms.component());
            String state = switch (health.get().state()) {
                case HEALTHY -> NodeState.ACTIVE;
                case UNFIT -> NodeState.UNFIT;
                default -> NodeState.FAILED;
            };
            return new Running(
                    terms.component(), revision, state, shown(health.get().problem()));
        }
        Optional<Running> component = components.stream()
                .filter(one -> one.component().equals(key.component()))
                .findFirst();
        boolean isLoaded =
                component.filter(one -> one.state().equals(NodeState.ACTIVE)).isPresent();
        // Replicas on one node change in turn, so their time runs from the last progress.
        String progress = ReplicaCounts.of(terms.settings()) > 1
                ? health.map(Health::problem).orElse("")
                : "";
        // The component manager loads one component after the other, and ends a load that makes no progress.
        if (!isLoaded && components.stream().anyMatch(one -> one.state().equals(NodeState.STARTING))) {
            starts.remove(terms.component());
        }
        boolean isPreparing = healths.stream()
                .anyMatch(one -> one.component().equals(key.component()) && one.isPreparing(key.instance()));
        long age = age(terms.component(), revision + progress, isPreparing);
        String state = !isLoaded && age > LOAD.toNanos()
                ? NodeState.UNFIT
                : age > START.toNanos() ? NodeState.FAILED : NodeState.STARTING;
        String problem = health.map(Health::problem)
                .or(() -> component.map(InstanceReports::problem))
                .orElse("");
        return new Running(terms.component(), revision, state, shown(problem));
    }

    private static String problem(Running component) {
        return component.state().equals(NodeState.STARTING)
                ? "waits for the component %s: %s".formatted(component.component(), component.problem())
                : component.problem();
    }

    /// For how long it has been on its way, in nanoseconds.
    ///
    /// @param isPreparing whether the time since the last call does not count
    private long age(String key, String revision, boolean isPreparing) {
        long now = nanos.getAsLong();
        Start start = starts.get(key);
        long age = start == null || !start.revision.equals(revision)
                ? 0
                : start.ageNanos + (isPreparing ? 0 : now - start.atNanos);
        starts.put(key, new Start(revision, now, age));
        return age;
    }

    private static String shown(String problem) {
        return Texts.reason(problem, NodeState.MAX_REASON);
    }
}
