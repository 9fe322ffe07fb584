package network.mycelium.containers.provider.driver;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.InstanceHealth;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.driver.Task;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.provider.WaitingException;

/// The task drivers of other bundles, and their tasks. Thread-safe.
public final class ExternalDrivers {
    private static final Logger LOG = System.getLogger(ExternalDrivers.class.getName());

    /// Compared by identity, because a driver may be registered again.
    private static final class Registered {
        final String name;
        final TaskDriver driver;
        final Set<ExternalContainer> tasks = new HashSet<>();

        Registered(String name, TaskDriver driver) {
            this.name = name;
            this.driver = driver;
        }
    }

    private final Claims claims;
    /// In the order of registration. Guarded by this, as are the tasks.
    private final List<Registered> drivers = new ArrayList<>();

    public ExternalDrivers(Claims claims) {
        this.claims = claims;
    }

    public void add(TaskDriver driver) {
        String name = Objects.requireNonNull(driver.name(), "The name of a task driver");
        synchronized (this) {
            if (Driver.isBuiltIn(name) || find(name).isPresent()) {
                LOG.log(Level.WARNING, "A second task driver is named {0}. The first one stays in use.", name);
            }
            drivers.add(new Registered(name, driver));
        }
    }

    /// Closes the driver's tasks before it returns, because the driver's bundle may be stopping.
    public void remove(TaskDriver driver) {
        List<ExternalContainer> tasks = new ArrayList<>();
        synchronized (this) {
            for (Registered each : List.copyOf(drivers)) {
                if (each.driver.equals(driver)) {
                    drivers.remove(each);
                    tasks.addAll(each.tasks);
                }
            }
        }
        tasks.forEach(ExternalContainer::driverRemoved);
    }

    private synchronized Optional<Registered> find(String name) {
        return drivers.stream().filter(each -> each.name.equals(name)).findFirst();
    }

    /// @throws WaitingException if the driver is absent
    public RuntimeTask start(Deployment deployment, TaskContext context) throws Exception {
        String name = deployment.driver().name();
        Registered registered = find(name).orElseThrow(() -> absent(name));
        var cleanup = new CleanupStack();
        boolean done = false;
        try {
            claims.reserve(deployment, cleanup, context::restart);
            Task task = Objects.requireNonNull(
                    registered.driver.start(context), "The task driver %s returned no task".formatted(name));
            var container = new ExternalContainer(task, deployment, context);
            cleanup.add(() -> untrack(registered, container));
            cleanup.add(container::remove);
            track(registered, container);
            var started = new RuntimeTask(container, deployment, context.replica(), task.address(), cleanup);
            done = true;
            return started;
        } finally {
            if (!done) {
                cleanup.close();
            }
        }
    }

    private synchronized void track(Registered registered, ExternalContainer container) throws WaitingException {
        if (!drivers.contains(registered)) {
            throw absent(registered.name);
        }
        registered.tasks.add(container);
    }

    private synchronized void untrack(Registered registered, ExternalContainer container) {
        registered.tasks.remove(container);
    }

    private static WaitingException absent(String name) {
        return new WaitingException(
                InstanceHealth.State.STARTING,
                "waiting for the task driver %s; load the component that provides it on this node".formatted(name));
    }
}
