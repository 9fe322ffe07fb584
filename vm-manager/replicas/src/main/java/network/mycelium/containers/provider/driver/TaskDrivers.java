package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.InstanceHealth;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.secret.GivenValues;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The whiteboard of task drivers. The references to the built-in ones are static, so that containers and VMs stop in
/// order before their drivers do. Thread-safe.
@Component(service = TaskLauncher.class)
public final class TaskDrivers implements TaskLauncher {
    private static final Logger LOG = System.getLogger(TaskDrivers.class.getName());

    private final Engine engine;
    private final GivenValues values;
    private final Map<String, RuntimeDriver> builtIn;
    private final ExternalDrivers external;
    private final StartGuard guard;
    /// The instance of each replica that is being started.
    private final List<String> starting = new CopyOnWriteArrayList<>();
    /// Guarded by this.
    private boolean forgot;

    @Activate
    public TaskDrivers(
            @Reference Engine engine,
            @Reference GivenValues values,
            @Reference Claims claims,
            @Reference StartGuard guard,
            @Reference ContainerDriver containers,
            @Reference VmDriver vms) {
        this.engine = engine;
        this.values = values;
        this.guard = guard;
        this.builtIn = Map.of(containers.name(), containers, vms.name(), vms);
        this.external = new ExternalDrivers(claims);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addDriver(TaskDriver driver) {
        if (!(driver instanceof RuntimeDriver)) {
            external.add(driver);
        }
    }

    void removeDriver(TaskDriver driver) {
        external.remove(driver);
    }

    @Override
    public RuntimeTask start(Deployment deployment, TaskContext context) throws Exception {
        if (engine.isRestoring()) {
            throw new WaitingException(InstanceHealth.State.STARTING, "waits until the network's data is restored");
        }
        StartGuard.Permit permit = guard.permit(deployment);
        if (context.replica() > permit.replicas()) {
            throw new WaitingException(InstanceHealth.State.STARTING, permit.reason());
        }
        RuntimeDriver driver = builtIn.get(deployment.driver().name());
        starting.add(deployment.instance());
        try {
            RuntimeTask task = driver == null ? external.start(deployment, context) : driver.start(context);
            guard.watch(task, context::restart);
            return task;
        } finally {
            starting.remove(deployment.instance());
        }
    }

    @Override
    public boolean isStarting(String instance) {
        return starting.contains(instance);
    }

    @Override
    public List<Container> found(String instance) throws UnfitException, InterruptedException {
        Engine.Parts parts = engine.parts();
        forget(parts);
        List<String> left = engine.orphans();
        return parts.runtime().found().stream()
                .filter(container -> left.contains(container.id())
                        && instance.equals(container.labels().get(Specs.INSTANCE)))
                .toList();
    }

    /// Removes what remains of replicas that exited while the node was down. Each deployment calls [#found] before it
    /// starts anything, so no new container has secrets yet.
    private synchronized void forget(Engine.Parts parts) {
        if (!forgot) {
            forgot = true;
            try {
                List<String> ids =
                        parts.runtime().found().stream().map(Container::id).toList();
                for (Container each : parts.runtime().found()) {
                    // The node died before the main container started, so the pod starts again from the beginning.
                    if (!ids.contains(each.labels().getOrDefault(PodContainer.POD, each.id()))) {
                        each.remove();
                        engine.adopted(each.id()).ifPresent(Unpacked::close);
                    }
                }
                values.keepOnly(ids);
                ReplicaFiles.keepOnly(engine.home(), ids);
            } catch (IOException | RuntimeFault e) {
                LOG.log(Level.WARNING, "Secrets or files of earlier containers remain: {0}", e.getMessage());
            }
        }
    }

    @Override
    public RuntimeTask adopt(Container container, Deployment deployment, Runnable restart) throws Exception {
        RuntimeDriver driver = builtIn.get(deployment.driver().name());
        if (driver == null) {
            // An older version ignores the field `driver`, and starts a container.
            throw new IOException(
                    "it requires the task driver " + deployment.driver().name());
        }
        RuntimeTask task = driver.adopt(container, deployment, restart);
        guard.watch(task, restart);
        return task;
    }

    @Override
    public void left(String instance) {
        builtIn.values().forEach(driver -> driver.left(instance));
    }
}
