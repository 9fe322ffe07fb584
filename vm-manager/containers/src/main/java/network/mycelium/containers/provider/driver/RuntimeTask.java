package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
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
public record RuntimeTask(
        Container container, Deployment deployment, int number, InetAddress address, CleanupStack cleanup)
        implements Task {
    @Override
    public TaskStatus status() {
        return TaskReport.status(container);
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
