package network.mycelium.containers.network.bridge;

import java.net.InetAddress;
import java.nio.file.Path;

/// A container's place in its node's network.
///
/// @param container its id
/// @param namespace a file that stands for its network namespace: runc takes it as a namespace's path
/// @param address where this node reaches it, on the bridge
/// @param own the address that its programs see: that of its replica, or else the same
/// @param gateway the node's address there, where names are resolved too
/// @param removal what [#close] does
public record Attachment(
        String container, Path namespace, InetAddress address, InetAddress own, InetAddress gateway, Runnable removal)
        implements AutoCloseable {
    /// Removes it, once the container has ended. Doing so again does nothing.
    @Override
    public void close() {
        removal.run();
    }
}
