package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.spec.Boot;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.runtime.spec.Builder;

/// What VMs need from the node that runs them. Thread-safe.
public interface Host {
    /// Files that stay while the machine does.
    ///
    /// @throws IOException in one line for people, if this node has no such image
    Boot boot(MachineSpec spec) throws IOException;

    /// Serves its disk and takes its cable, from now on. Called again for a machine that outlived this process.
    Devices devices(Description description, Boot boot, Sockets sockets) throws IOException;

    /// The name of a VM's deployment.
    default String deployment(MachineSpec spec) {
        return spec.name();
    }

    /// A library that each QEMU loads, as to tell which pages of its memory were written. QEMU may use the device
    /// `/dev/userfaultfd` then.
    default Optional<Path> library() {
        return Optional.empty();
    }

    /// Says what else the machine's container should be: its fence, its labels, whether it is started again.
    default void shape(MachineSpec spec, Builder container) {}
}
