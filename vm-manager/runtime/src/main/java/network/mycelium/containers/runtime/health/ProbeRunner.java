package network.mycelium.containers.runtime.health;

import java.util.Optional;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.containers.runtime.spec.Probes;
import network.mycelium.support.thread.Uninterruptible;

/// Runs the health check or the probes of one run of a program, until its thread is interrupted.
public record ProbeRunner(ContainerSpec spec, HealthProbe.Commands commands, Listener listener) implements Runnable {
    /// Called on up to two threads.
    public interface Listener {
        /// The startup probe has passed.
        void started();

        void ready();

        /// The program must get no traffic, and keeps running.
        void unready(String why);

        /// The program must be stopped.
        void dead(String why);
    }

    /// Whether a check must pass before the container is healthy.
    public static boolean isAwaited(ContainerSpec spec) {
        return spec.health().isPresent()
                || spec.probes().startup().isPresent()
                || spec.probes().readiness().isPresent();
    }

    @Override
    public void run() {
        try {
            if (spec.health().isPresent()) {
                watch(spec.health().get(), "health check", spec.restart().again(true));
            } else {
                probe(spec.probes());
            }
        } catch (InterruptedException _) {
            // The run has ended.
            Thread.currentThread().interrupt();
        }
    }

    private void probe(Probes probes) throws InterruptedException {
        if (probes.startup().isPresent()) {
            Optional<String> failure = new HealthMonitor(probes.startup().get(), commands).awaitChange();
            if (failure.isPresent()) {
                listener.dead("the startup probe failed: " + failure.get());
                return;
            }
            listener.started();
            if (probes.readiness().isEmpty()) {
                listener.ready();
            }
        }
        Optional<Thread> liveness = probes.liveness()
                .map(check ->
                        Thread.ofVirtual().name("liveness of " + spec.id()).start(() -> awaitDeath(check)));
        try {
            if (probes.readiness().isPresent()) {
                watch(probes.readiness().get(), "readiness probe", false);
            } else if (liveness.isPresent()) {
                liveness.get().join();
            }
        } finally {
            if (liveness.isPresent()) {
                liveness.get().interrupt();
                Uninterruptible.cleanUp(liveness.get()::join);
            }
        }
    }

    private void watch(Health check, String name, boolean isFatal) throws InterruptedException {
        var monitor = new HealthMonitor(check, commands);
        boolean isSpared = check.sparesStart();
        while (true) {
            Optional<String> why = monitor.awaitChange().map(cause -> "the %s failed: %s".formatted(name, cause));
            isSpared &= why.isPresent();
            if (why.isPresent() && isFatal && !isSpared) {
                listener.dead(why.get());
                return;
            }
            why.ifPresentOrElse(listener::unready, listener::ready);
        }
    }

    private void awaitDeath(Health check) {
        var monitor = new HealthMonitor(check, commands);
        try {
            Optional<String> failure;
            do {
                failure = monitor.awaitChange();
            } while (failure.isEmpty());
            listener.dead("the liveness probe failed: " + failure.get());
        } catch (InterruptedException _) {
            // The run has ended.
            Thread.currentThread().interrupt();
        }
    }
}
