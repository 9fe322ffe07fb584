package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.Task;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// Presents the task of another bundle's driver as a container, so that the reconciler, `logs` and `list` treat all
/// replicas alike. Thread-safe.
public final class ExternalContainer implements Container {
    private static final Logger LOG = System.getLogger(ExternalContainer.class.getName());

    private final Task task;
    private final Deployment deployment;
    private final TaskContext context;
    private final String id;
    /// Null until the task is closed; then its final status.
    private volatile TaskStatus closed;

    ExternalContainer(Task task, Deployment deployment, TaskContext context) {
        this.task = task;
        this.deployment = deployment;
        this.context = context;
        this.id = Specs.id(deployment, context.replica());
    }

    /// A driver that throws must not end the reconciler's thread.
    private TaskStatus status() {
        TaskStatus last = closed;
        try {
            return last == null ? Objects.requireNonNull(task.status(), "no status") : last;
        } catch (RuntimeException | LinkageError e) {
            return TaskStatus.of(TaskStatus.State.EXITED, "%s failed: %s".formatted(driver(), e));
        }
    }

    private String driver() {
        return "the task driver " + deployment.driver().name();
    }

    /// In bytes.
    public long memoryLimit() {
        return deployment.resources().memoryMiB() << 20;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public State state() {
        return switch (status().state()) {
            case STARTING, READY, UNHEALTHY -> State.RUNNING;
            case RESTARTING -> State.WAITING;
            case EXITED -> State.ENDED;
        };
    }

    @Override
    public Condition condition() {
        return switch (status().state()) {
            case STARTING -> Condition.STARTING;
            case READY -> Condition.HEALTHY;
            case UNHEALTHY, RESTARTING, EXITED -> Condition.UNHEALTHY;
        };
    }

    @Override
    public int exitCode() {
        return status().exitCode().orElse(-1);
    }

    @Override
    public String fault() {
        return status().message();
    }

    @Override
    public int restarts() {
        return status().restarts();
    }

    @Override
    public long pid() {
        return 0;
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(Specs.INSTANCE, deployment.instance(), Specs.DOCUMENT, context.document());
    }

    @Override
    public Usage usage() {
        ResourceUsage usage = closed == null ? task.usage() : ResourceUsage.NONE;
        return new Usage(usage.memoryBytes(), usage.cpuTime(), usage.processes(), 0);
    }

    @Override
    public InputStream logs(LogQuery query) throws RuntimeFault {
        if (closed != null) {
            return InputStream.nullInputStream();
        }
        try {
            return task.logs(new LogOptions(query.tail(), query.since(), query.follow()));
        } catch (IOException e) {
            throw new RuntimeFault(e.getMessage(), e);
        }
    }

    void driverRemoved() {
        close(driver() + " was unloaded");
        context.statusChanged();
    }

    /// A task that has exited keeps its exit code, so that a completed one does not run again.
    private synchronized void close(String reason) {
        if (closed != null) {
            return;
        }
        TaskStatus last = status();
        closed = last.state() == TaskStatus.State.EXITED ? last : TaskStatus.of(TaskStatus.State.EXITED, reason);
        try {
            task.close();
        } catch (RuntimeException | LinkageError e) {
            LOG.log(Level.WARNING, "%s may still run, because %s failed to stop it".formatted(id, driver()), e);
        }
    }

    @Override
    public void stop() {
        close("stopped");
    }

    @Override
    public void remove() {
        stop();
    }

    private RuntimeFault unsupported(String operation) {
        return new RuntimeFault(
                "%s runs under %s, which does not support %s".formatted(deployment.instance(), driver(), operation));
    }

    @Override
    public ContainerSpec spec() {
        throw new IllegalStateException(unsupported("inspect").getMessage());
    }

    @Override
    public Exec exec(ExecSpec what) throws RuntimeFault {
        throw unsupported("exec");
    }

    @Override
    public Attached attach() throws RuntimeFault {
        throw unsupported("attach");
    }

    @Override
    public void copyIn(Path source, String target) throws RuntimeFault {
        throw unsupported("copy");
    }

    @Override
    public void copyOut(String source, Path target) throws RuntimeFault {
        throw unsupported("copy");
    }

    @Override
    public void signal(String name) throws RuntimeFault {
        throw unsupported("signals");
    }

    @Override
    public void await() throws RuntimeFault {
        throw unsupported("waiting for an exit");
    }
}
