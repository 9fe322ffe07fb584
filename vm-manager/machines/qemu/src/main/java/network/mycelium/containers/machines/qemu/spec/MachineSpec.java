package network.mycelium.containers.machines.qemu.spec;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import network.mycelium.files.Sha256;

/// A virtual machine as it is to be, in words that all nodes understand alike. Checked when it is made; immutable.
///
/// @param name as the id of a container
/// @param image the initial content of its disk, by its name in the image store
/// @param memoryBytes whole MiB
/// @param processors that it sees
/// @param arguments further words on the kernel's command line, if the image brings a kernel; may be empty
/// @param cloudInit what its system makes of itself, if it has cloud-init
public record MachineSpec(
        String name,
        String image,
        long memoryBytes,
        int processors,
        String arguments,
        Optional<CloudInit> cloudInit,
        Hardware hardware) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /// What Linux needs to start.
    private static final long LEAST_MEMORY = 32L << 20;

    private static final long MEBIBYTE = 1 << 20;
    private static final int MOST_PROCESSORS = 255;
    private static final int LONGEST_ARGUMENTS = 2048;

    public MachineSpec {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "Invalid VM name \"" + name + "\": expected 1 to 63 lowercase letters, digits and hyphens");
        }
        if (memoryBytes < LEAST_MEMORY || memoryBytes % MEBIBYTE != 0) {
            throw new IllegalArgumentException(
                    name + " requires memory in whole MiB, at least 32, not " + memoryBytes + " bytes");
        }
        if (processors < 1 || processors > MOST_PROCESSORS) {
            throw new IllegalArgumentException(name + " requires 1 to 255 CPUs, not " + processors);
        }
        if (arguments.length() > LONGEST_ARGUMENTS || arguments.chars().anyMatch(c -> c < ' ')) {
            throw new IllegalArgumentException(
                    name + " requires kernel arguments on one line of at most " + LONGEST_ARGUMENTS + " characters");
        }
    }

    /// A VM with the hardware of older versions.
    public MachineSpec(
            String name,
            String image,
            long memoryBytes,
            int processors,
            String arguments,
            Optional<CloudInit> cloudInit) {
        this(name, image, memoryBytes, processors, arguments, cloudInit, Hardware.LEGACY);
    }

    /// Whether a VM that booted with this specification may resume where another is wanted. The instance ID of
    /// cloud-init may differ, and so may the hardware if an older version booted the VM.
    public boolean resumesAs(MachineSpec wanted) {
        return name.equals(wanted.name)
                && image.equals(wanted.image)
                && memoryBytes == wanted.memoryBytes
                && processors == wanted.processors
                && arguments.equals(wanted.arguments)
                && seedContent().equals(wanted.seedContent())
                && (hardware.equals(wanted.hardware)
                        || hardware.isLegacy() && wanted.hardware.dataDisks().isEmpty());
    }

    private CloudInit seedContent() {
        return cloudInit
                .map(init -> new CloudInit(init.keys(), init.userData()))
                .orElse(new CloudInit(List.of(), ""));
    }

    /// Of its network card: made of its name, so that it is the same wherever the machine runs.
    public String mac() {
        byte[] digest = Sha256.bytes(name.getBytes(StandardCharsets.UTF_8));
        // Locally administered, and of one machine.
        return "02:" + HexFormat.ofDelimiter(":").formatHex(digest, 0, 5);
    }
}
