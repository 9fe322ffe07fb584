package network.mycelium.containers.provider.run;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.provider.run.ReplicaUpdate.Stage;

/// The replicas of one instance on this node, each with its own reconciler. Thread-safe.
final class ReplicaGroup {
    private static final Logger LOG = System.getLogger(ReplicaGroup.class.getName());

    /// The state that stands for the group is the first of these that a replica has.
    private static final List<State> WORST_FIRST = List.of(State.FAILED, State.UNFIT, State.STARTING, State.HEALTHY);

    /// @param directed the document of the directive
    /// @param document what the replicas run: for a stateful one, that with its ordinal
    /// @param deployment empty if the document is invalid, which its reconciler reports
    private record Target(String directed, String document, Optional<Deployment> deployment) {
        static Target of(String instance, String directed) {
            try {
                Document document = Directed.ofInstance(instance, Document.parse(directed));
                boolean isOrdinal =
                        document.deployment().replication().ordinal().isPresent();
                return new Target(directed, isOrdinal ? document.text() : directed, Optional.of(document.deployment()));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "The document of {0} is invalid: {1}", instance, e.getMessage());
                return new Target(directed, directed, Optional.empty());
            }
        }

        boolean hasContainersOf(Target other) {
            return deployment.map(Deployment::container).equals(other.deployment.map(Deployment::container));
        }
    }

    private final String instance;
    private final TaskLauncher launcher;
    private final PeerReplicas peers;
    private final Runnable changed;
    private final Siblings siblings = new Siblings();

    /// What each replica that should run was given. Changed under the lock.
    private final Map<DeploymentReconciler, Target> wanted = new ConcurrentHashMap<>();

    private volatile Target target;
    private volatile boolean ended;

    /// @param changed called after each change to what others see
    ReplicaGroup(String instance, TaskLauncher launcher, PeerReplicas peers, Runnable changed) {
        this.instance = instance;
        this.launcher = launcher;
        this.peers = peers;
        this.changed = changed;
    }

    /// @param count how many replicas this node should run; 1 or more
    /// @return false if the group has ended: then another one is needed
    synchronized boolean want(String document, int count) {
        if (ended) {
            return false;
        }
        if (target == null || !target.directed.equals(document)) {
            target = Target.of(instance, document);
        }
        // After a rollback the count may be that of another document, which allowed more replicas on a node.
        int replicas =
                Math.min(count, target.deployment.map(Deployment::perNode).orElse(1));
        shrink(replicas);
        Deque<DeploymentReconciler> leaving = new ArrayDeque<>(siblings.all());
        leaving.removeIf(wanted::containsKey);
        while (wanted.size() < replicas) {
            wanted.put(revivedOrNew(leaving.pollLast()), target);
        }
        advance();
        return true;
    }

    /// @param leaving null if there is none
    private DeploymentReconciler revivedOrNew(DeploymentReconciler leaving) {
        if (leaving != null && leaving.want(target.document)) {
            return leaving;
        }
        var next = new DeploymentReconciler(instance, target.document, leaving, launcher, peers, siblings, this::look);
        siblings.all().add(next);
        next.start();
        return next;
    }

    /// Stops all replicas, once others have had a moment to learn of that.
    synchronized void drop() {
        shrink(0);
    }

    /// Those that have no number yet stop first, then those with the highest.
    private void shrink(int replicas) {
        active().stream().skip(replicas).forEach(surplus -> {
            wanted.remove(surplus);
            surplus.want(null);
        });
    }

    /// The replicas that should run, by their numbers.
    private List<DeploymentReconciler> active() {
        Map<DeploymentReconciler, Integer> numbers = new LinkedHashMap<>();
        siblings.all().stream().filter(wanted::containsKey).forEach(one -> numbers.put(one, siblings.number(one)));
        return numbers.keySet().stream()
                .sorted(Comparator.comparingInt(one -> numbers.get(one) == 0 ? Integer.MAX_VALUE : numbers.get(one)))
                .toList();
    }

    private void look() {
        synchronized (this) {
            siblings.prune();
            wanted.keySet().retainAll(Set.copyOf(siblings.all()));
            ended = siblings.all().isEmpty();
            advance();
        }
        changed.run();
    }

    /// Hands the document to the replicas whose turn it is. One that is not healthy has nothing to lose.
    private void advance() {
        if (wanted.values().stream().allMatch(given -> given == target)) {
            return;
        }
        List<DeploymentReconciler> active = active();
        active.stream()
                .filter(one -> wanted.get(one) != target)
                .filter(one -> one.health().state() != State.HEALTHY || target.hasContainersOf(wanted.get(one)))
                .forEach(this::update);
        int due = target.deployment
                .map(deployment ->
                        ReplicaUpdate.due(active.stream().map(this::stage).toList(), deployment.update()))
                .orElse(active.size());
        active.stream().filter(one -> wanted.get(one) != target).limit(due).forEach(this::update);
    }

    private void update(DeploymentReconciler replica) {
        wanted.put(replica, target);
        replica.want(target.document);
    }

    private Stage stage(DeploymentReconciler replica) {
        if (wanted.get(replica) != target) {
            return Stage.OUTDATED;
        }
        return health(replica, target).state() == State.HEALTHY ? Stage.UPDATED : Stage.CHANGING;
    }

    private static Health health(DeploymentReconciler replica, Target target) {
        Health own = replica.health();
        return own.runs().equals(target.document)
                ? new Health(own.state(), own.problem(), target.directed)
                : new Health(State.STARTING, "", target.directed);
    }

    /// That of the worst replica.
    Health health() {
        Target now = target;
        List<DeploymentReconciler> active = active();
        Map<DeploymentReconciler, Health> all = new LinkedHashMap<>();
        (active.isEmpty() ? siblings.all() : active).forEach(one -> all.put(one, health(one, now)));
        if (all.size() <= 1) {
            return all.values().stream().findFirst().orElse(new Health(State.STARTING, "", now.directed));
        }
        DeploymentReconciler replica = Collections.min(
                all.keySet(),
                Comparator.<DeploymentReconciler>comparingInt(
                                one -> WORST_FIRST.indexOf(all.get(one).state()))
                        .thenComparing(one -> all.get(one).problem().isEmpty()));
        Health worst = all.get(replica);
        if (worst.state() == State.HEALTHY) {
            return worst;
        }
        long ready = all.values().stream()
                .filter(one -> one.state() == State.HEALTHY)
                .count();
        String problem = "%d of its %d replicas are ready".formatted(ready, all.size())
                + (worst.problem().isEmpty() ? "" : "; " + worst.problem());
        // The node keeps the replicas that it can run.
        return new Health(
                worst.state() == State.UNFIT && ready > 0 ? State.FAILED : worst.state(), problem, now.directed);
    }

    /// The health of each replica that should run, by the name that [#select] takes; empty if there is only one.
    Map<String, Health> healthOfEach() {
        List<DeploymentReconciler> active = active();
        Map<String, Health> all = new LinkedHashMap<>();
        if (active.size() > 1) {
            active.forEach(one -> all.put(instance + "/" + siblings.number(one), one.health()));
        }
        return all;
    }

    /// The replicas that a name means, the lowest number first.
    ///
    /// @param name `INSTANCE`, `INSTANCE/NUMBER`, the deployment of a stateful replica, or a container's ID
    List<DeploymentReconciler> select(String name) {
        boolean isWhole = name.equals(instance)
                || target.deployment
                        .filter(one -> name.equals(Deployment.instance(one.name(), one.namespace())))
                        .isPresent();
        if (isWhole) {
            return Stream.concat(active().stream(), siblings.all().stream())
                    .distinct()
                    .toList();
        }
        return siblings.all().stream()
                .filter(one -> name.equals(instance + "/" + siblings.number(one))
                        || one.running().stream()
                                .anyMatch(running -> running.container().id().equals(name)))
                .toList();
    }

    /// Also those that are stopping.
    List<DeploymentReconciler> reconcilers() {
        return siblings.all();
    }

    boolean isThere() {
        return !ended;
    }
}
