package network.mycelium.containers.driver;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import org.osgi.annotation.versioning.ConsumerType;

/// One replica that a [TaskDriver] started. Thread-safe.
@ConsumerType
public interface Task extends AutoCloseable {
    /// Its current state. It must not block.
    TaskStatus status();

    /// The address at which this node reaches the target ports. It is read once.
    default InetAddress address() {
        return InetAddress.getLoopbackAddress();
    }

    /// The resources that it uses now.
    default ResourceUsage usage() {
        return ResourceUsage.NONE;
    }

    /// Opens its log. A stream that follows the log ends when the task exits or is closed, and a read from it must be
    /// interruptible.
    default InputStream logs(LogOptions options) throws IOException {
        throw new IOException("The task driver does not provide logs");
    }

    /// Stops the task and releases its resources, within a few seconds. The node calls it once, also after an exit.
    @Override
    void close();
}
