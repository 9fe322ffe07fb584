package network.mycelium.containers.machines.qemu.spec;

import java.nio.file.Path;

/// The Unix sockets between a VM and its node, in one directory, which the VM's container sees at [#INSIDE].
///
/// @param folder short, for a socket's path has 107 bytes at most
public record Sockets(Path folder) {
    public static final Sockets INSIDE = new Sockets(Path.of("/machine"));

    private static final int LONGEST = 107;

    public Sockets {
        int length = folder.resolve("monitor").toString().length();
        if (length > LONGEST) {
            throw new IllegalArgumentException(
                    "Cannot create sockets in " + folder + ": their paths would have more than 107 characters");
        }
    }

    /// The node serves the machine's disk there, by NBD under the empty name. It may come back after a while.
    public Path disk() {
        return folder.resolve("disk");
    }

    /// The same for a data disk, by its position in [Hardware#dataDisks].
    public Path dataDisk(int index) {
        return folder.resolve("data" + index);
    }

    /// The same for the UEFI variables.
    public Path uefiVariables() {
        return folder.resolve("uefi");
    }

    /// The machine listens there for the other end of its network cable: frames, each after its length in four bytes.
    public Path network() {
        return folder.resolve("network");
    }

    public Path monitor() {
        return folder.resolve("monitor");
    }

    /// The state of devices goes through there.
    public Path devices() {
        return folder.resolve("devices");
    }

    /// The disk with [MachineSpec#cloudInit].
    public Path seed() {
        return folder.resolve("seed");
    }

    /// Is there as long as QEMU is to wait for such a state, instead of starting the machine.
    public Path waiting() {
        return folder.resolve("waiting");
    }
}
