package network.mycelium.containers.provider.remote;

import java.io.OutputStream;
import java.util.List;
import network.mycelium.containers.runtime.RuntimeFault;

/// The virtual machines of this node, for what containers cannot do. A service; thread-safe.
public interface LocalMachines {
    /// Runs an operation, which continues if the caller disconnects.
    ///
    /// @param deployment empty: all of them
    /// @param order its words, as [ContainerRequest#machine] has them
    /// @return the answer, in JSON
    /// @throws RuntimeFault with what was wrong, for people
    String run(String deployment, List<String> order) throws RuntimeFault, InterruptedException;

    /// Sends a disk of this node, in the format of `DiskExport`.
    default void export(String deployment, String disk, OutputStream out) throws RuntimeFault {
        throw new RuntimeFault("This node exports no disks");
    }
}
