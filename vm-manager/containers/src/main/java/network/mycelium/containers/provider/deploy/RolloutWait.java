package network.mycelium.containers.provider.deploy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.support.deadline.Polling;

/// Waits until a deployment serves, and tells how far it is.
///
/// @param excludes whether a directive rules out the node with a peer id
/// @param progress receives each new state
/// @param nanos a clock, as [System#nanoTime]
public record RolloutWait(
        Director director,
        Function<Deployment, Optional<ServiceView>> services,
        BiPredicate<Directive, String> excludes,
        Consumer<String> progress,
        LongSupplier nanos) {
    private static final Duration FIRST_POLL = Duration.ofMillis(50);
    private static final Duration LAST_POLL = Duration.ofSeconds(1);
    /// Until then only the replicas are polled, because reading all reports would take CPU time from their start.
    private static final long FAST_START = TimeUnit.MILLISECONDS.toNanos(900);

    private static final long TELL = TimeUnit.SECONDS.toNanos(2);
    /// By then reports are about the new directive, and a missing node is no passing state.
    private static final long SETTLED = TimeUnit.SECONDS.toNanos(10);
    /// An unreachable member may only be slow, and then has room or data for the replicas that have no node.
    private static final long UNREACHABLE = TimeUnit.SECONDS.toNanos(60);

    /// @throws IllegalStateException if it does not in time, with what each node says
    public void until(Deployment deployment, Directive directive, int seconds) throws InterruptedException {
        long begun = nanos.getAsLong();
        long placed = begun;
        long settling = SETTLED;
        String said = "";
        var polling = new Polling(FIRST_POLL, LAST_POLL);
        while (true) {
            long serving = serving(deployment, directive);
            int wanted = wanted(deployment);
            if (serving >= wanted && wanted > 0) {
                return;
            }
            long now = nanos.getAsLong();
            if (now - begun < FAST_START && seconds > 0) {
                pause(FIRST_POLL.toNanos() / 10);
                continue;
            }
            throwIfBack(deployment, directive);
            if (now - begun > SETTLED && wanted > 0 && serving + completed(directive) >= wanted) {
                return;
            }
            List<Director.NodeReport> nodes = director.nodes();
            if (!nodes.stream().allMatch(Director.NodeReport::alive)) {
                settling = UNREACHABLE;
            }
            String problems = String.join("; ", ReportedProblems.of(director, directive, nodes));
            if (now - begun > SETTLED
                    // The nodes roll back a failed update, except that of stateful replicas.
                    && (directive.rollout().isEmpty()
                            || deployment.replication().stateful())
                    && problems.contains(LocalDeployments.CRASH_LOOP)) {
                throw new IllegalStateException(
                        "%s is in a crash loop. %s%nThe node keeps restarting it. See `container logs %s`."
                                .formatted(deployment.instance(), problems, deployment.instance()));
            }
            if (director.shortfall(directive).isEmpty() || serving < Math.min(wanted, placed(directive))) {
                placed = now;
            } else if (now - placed > settling) {
                throw new IllegalStateException(
                        "%d of %d replicas are ready. %s%nThe others start when a node can run them."
                                .formatted(serving, wanted, problems));
            }
            if (now - begun > TimeUnit.SECONDS.toNanos(seconds)) {
                throw new IllegalStateException(
                        "Timed out after %d s: %d of %d replicas are ready. %s%nThe rollout continues. See `container services %s`."
                                .formatted(seconds, serving, wanted, problems, deployment.instance()));
            }
            if (now - begun > TELL) {
                said = tell(said, "%d of %d replicas are ready. %s".formatted(serving, wanted, problems));
            }
            pause(polling.interval().toNanos());
        }
    }

    private static void pause(long nanos) throws InterruptedException {
        LockSupport.parkNanos(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException("The wait was interrupted. The rollout continues.");
        }
    }

    /// What is new.
    private String tell(String before, String now) {
        if (!now.equals(before)) {
            progress.accept(now.stripTrailing());
        }
        return now;
    }

    private void throwIfBack(Deployment deployment, Directive directive) {
        DeploymentDirectives.back(director, directive).ifPresent(why -> {
            throw new IllegalStateException(
                    "%s was rolled back, because the update failed: %s%nSee `container logs %s`."
                            .formatted(deployment.instance(), why, deployment.instance()));
        });
    }

    /// Replicas whose program has exited with 0 for good. They never serve.
    private int completed(Directive directive) {
        return director.nodes().stream()
                .flatMap(node -> node.components().stream())
                .filter(running -> running.component().equals(directive.key())
                        && running.problem().equals(LocalDeployments.COMPLETED))
                .mapToInt(Director.Running::replicas)
                .sum();
    }

    private int placed(Directive directive) {
        return director.replicas(directive).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /// A change of placement keeps the revision, so the replicas that are about to move are told by their nodes.
    private long serving(Deployment deployment, Directive directive) {
        boolean isPinned = ReplicaLayouts.isPinned(deployment);
        return ready(
                deployment,
                services.apply(deployment),
                replica -> replica.revision() >= deployment.revision()
                        && (isPinned || !excludes.test(directive, replica.node())));
    }

    /// How many replicas serve, of this revision or a later one. The containers of one replica count once.
    public static long ready(Deployment deployment, Optional<ServiceView> service, long revision) {
        return ready(deployment, service, replica -> replica.revision() >= revision);
    }

    private static long ready(Deployment deployment, Optional<ServiceView> service, Predicate<Replica> counts) {
        return service.stream()
                .flatMap(view -> view.replicas().stream())
                .filter(replica -> replica.serving() && counts.test(replica))
                .map(replica -> identity(deployment, replica))
                .distinct()
                .count();
    }

    private static String identity(Deployment deployment, Replica replica) {
        if (deployment.replication().stateful()) {
            return replica.name();
        }
        return deployment.perNode() == 1
                ? replica.node()
                : replica.node() + "/" + ReplicaLocator.number(replica.name());
    }

    private int wanted(Deployment deployment) {
        return deployment.replicas() == Deployment.EVERYWHERE
                ? director.directives().stream()
                        .filter(each -> each.key().equals("containers/" + deployment.instance()))
                        .findFirst()
                        .map((Directive each) -> director.placement(each).size())
                        .orElse(1)
                : deployment.replicas();
    }
}
