package network.mycelium.containers.machines.qemu.spec;

import java.nio.file.Path;
import java.util.Optional;

/// What a machine starts from, as files of this node.
///
/// @param disk a raw image; only read
/// @param kernel of Linux, started without a boot loader; empty: the disk starts by itself
/// @param initramfs of that kernel
/// @param arguments the kernel's command line
public record Boot(Path disk, Optional<Path> kernel, Optional<Path> initramfs, String arguments) {
    /// A disk that starts by itself.
    public static Boot of(Path disk) {
        return new Boot(disk, Optional.empty(), Optional.empty(), "");
    }
}
