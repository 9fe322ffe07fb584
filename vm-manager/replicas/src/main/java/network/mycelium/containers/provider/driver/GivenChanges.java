package network.mycelium.containers.provider.driver;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.secret.Handed;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;

/// Passes changes of secrets and configuration to a container: as its reload signals, or as a restart. Thread-safe.
final class GivenChanges implements Consumer<Handed.Change> {
    private static final Logger LOG = System.getLogger(GivenChanges.class.getName());

    private final Deployment deployment;
    private final Runnable restart;
    /// Null until it has started.
    private volatile Container container;

    GivenChanges(Deployment deployment, Runnable restart) {
        this.deployment = deployment;
        this.restart = restart;
    }

    /// Sets the container that receives the signals.
    void signal(Container started) {
        container = started;
    }

    @Override
    public void accept(Handed.Change change) {
        Container running = container;
        if (change == Handed.Change.TO_RESTART) {
            restart.run();
        } else if (running != null) {
            reload(running);
        }
    }

    private void reload(Container running) {
        try {
            for (String signal : Stream.concat(deployment.config().stream(), deployment.secrets().stream())
                    .map(Deployment.Given::signal)
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .toList()) {
                running.signal(signal);
            }
        } catch (RuntimeFault e) {
            LOG.log(Level.WARNING, "Cannot signal {0} to reload its files: {1}", deployment.instance(), e.getMessage());
        }
    }
}
