package network.mycelium.containers.runtime;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import network.mycelium.containers.runtime.health.HealthProbe;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.supervise.Supervised;

/// Runs a container's `preStop` command, then ends its program in what is left of the grace period.
final class GracefulStop {
    private static final Logger LOG = System.getLogger(GracefulStop.class.getName());
    /// The least grace period after the command, as in Kubernetes.
    private static final Duration AFTER_HOOK = Duration.ofSeconds(2);

    private GracefulStop() {}

    static void run(Supervised started, HealthProbe.Commands commands) throws RuntimeFault {
        ContainerSpec spec = started.spec();
        List<String> hook = spec.options().preStop();
        if (hook.isEmpty()) {
            started.end(spec.stopTimeout());
            return;
        }
        long began = System.nanoTime();
        try {
            OptionalInt code = commands.run(hook, spec.stopTimeout());
            if (code.orElse(-1) != 0) {
                String why = code.isEmpty() ? "timed out" : "exited with code " + code.getAsInt();
                LOG.log(Level.WARNING, "The preStop command of {0} {1}", spec.id(), why);
            }
        } catch (RuntimeFault e) {
            LOG.log(Level.WARNING, "The preStop command of {0} did not run: {1}", spec.id(), e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Duration left = spec.stopTimeout().minusNanos(System.nanoTime() - began);
        started.end(Collections.max(List.of(left, AFTER_HOOK)));
    }
}
