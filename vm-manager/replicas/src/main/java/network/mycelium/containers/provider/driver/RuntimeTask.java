package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.function.Supplier;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.Task;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;

/// A started replica with the resources that it holds.
///
/// @param deployment the revision that it runs
/// @param number of the replica, from 1
/// @param address where this node reaches it
/// @param cleanup stops it and releases its resources
/// @param bootProblem why the guest of a running VM is not ready; supplies an empty text if it is
public record RuntimeTask(
        Container container,
        Deployment deployment,
        int number,
        InetAddress address,
        CleanupStack cleanup,
        Supplier<String> bootProblem)
        implements Task {
    public RuntimeTask(
            Container container, Deployment deployment, int number, InetAddress address, CleanupStack cleanup) {
        this(container, deployment, number, address, cleanup, () -> "");
    }

    @Override
    public TaskStatus status() {
        TaskStatus status = TaskReport.status(container);
        String problem = status.state() == TaskStatus.State.READY ? bootProblem.get() : "";
        return problem.isEmpty()
                ? status
                : new TaskStatus(TaskStatus.State.STARTING, status.exitCode(), status.restarts(), problem);
    }

    @Override
    public ResourceUsage usage() {
        return TaskReport.usage(container);
    }

    @Override
    public InputStream logs(LogOptions options) throws IOException {
        try {
            return container.logs(new LogQuery(options.since(), options.tail(), options.follow()));
        } catch (RuntimeFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        cleanup.close();
    }
}
