package network.mycelium.containers.provider.run;

import java.time.Duration;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Deployment.Restart;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Container.Condition;

/// What a container's state means for its deployment.
final class Verdict {
    /// So many restarts without ever being healthy are no bad luck any more.
    private static final int RESTARTS = 3;

    private static final Duration STEADY = Duration.ofSeconds(1);

    private Verdict() {}

    /// @param document by which it runs now
    static Health of(Running running, String document) {
        Container container = running.container();
        if (isReady(running)) {
            return new Health(State.HEALTHY, "", document);
        }
        if (container.state() == Container.State.RUNNING
                && container.condition() == Condition.HEALTHY
                && container.restarts() < RESTARTS
                && running.deployment().machine().isPresent()) {
            return new Health(State.STARTING, running.bootProblem(), document);
        }
        boolean ended = container.state() == Container.State.ENDED;
        if (container.exitCode() == 0 && isDone(running)) {
            return new Health(State.HEALTHY, LocalDeployments.COMPLETED, document);
        }
        // One that ended waits for its restart, which may help.
        boolean failing = container.state() == Container.State.RUNNING && container.condition() == Condition.UNHEALTHY;
        boolean failed = ended || failing || container.restarts() >= RESTARTS;
        String problem =
                container.restarts() >= RESTARTS ? LocalDeployments.CRASH_LOOP + container.fault() : container.fault();
        return new Health(failed ? State.FAILED : State.STARTING, problem, document);
    }

    /// Whether it may take requests. Without a health check, a program that is restarted must have run a moment.
    static boolean isReady(Running running) {
        Deployment deployment = running.deployment();
        boolean isUnchecked = deployment.health().isEmpty()
                && !deployment.pod().probes().provesReadiness()
                && deployment.machine().isEmpty()
                && deployment.restart() != Restart.NEVER;
        return running.container().condition() == Condition.HEALTHY
                && running.bootProblem().isEmpty()
                && (!isUnchecked || running.uptime().compareTo(STEADY) >= 0);
    }

    /// Whether it ended for good, as its deployment has it.
    static boolean isDone(Running running) {
        return running.container().state() == Container.State.ENDED && !isOver(running);
    }

    /// Whether it has exited and the node must start it again. The runtime restarts a failed container itself.
    static boolean isOver(Running running) {
        Deployment deployment = running.deployment();
        boolean retries = deployment.restart() == Restart.ON_FAILURE
                && !deployment.driver().isBuiltIn();
        return running.container().state() == Container.State.ENDED
                && (deployment.restart() == Restart.ALWAYS
                        || (retries && running.container().exitCode() != 0));
    }
}
