package network.mycelium.containers.machines.qemu.program;

import java.util.Optional;
import java.util.stream.Stream;

/// The kinds of VM, one for each architecture. A node runs only guests of its own architecture.
public enum GuestPlatform {
    AMD64("amd64", "qemu-system-x86_64", "qemu-system-x86", "pc-i440fx-", ""),
    ARM64("arm64", "qemu-system-aarch64", "qemu-system-arm", "virt-", "armv8-a"),
    /// QEMU has no versions of this machine type. The name still has one, so that no VM moves to an older QEMU.
    RISCV64("riscv64", "qemu-system-riscv64", "qemu-system-misc", "riscv-virt-", "rv64gc");

    /// That of this host; on any other architecture, one whose QEMU is missing or only emulates.
    public static final GuestPlatform HERE =
            of(System.getProperty("os.arch").replace("aarch64", "arm64")).orElse(AMD64);

    private final String architecture;
    private final String program;
    private final String debianPackage;
    private final String machinePrefix;
    private final String baseCpu;

    GuestPlatform(String architecture, String program, String debianPackage, String machinePrefix, String baseCpu) {
        this.architecture = architecture;
        this.program = program;
        this.debianPackage = debianPackage;
        this.machinePrefix = machinePrefix;
        this.baseCpu = baseCpu;
    }

    /// @param architecture such as `arm64`
    public static Optional<GuestPlatform> of(String architecture) {
        return Stream.of(values())
                .filter(each -> each.architecture.equals(architecture))
                .findFirst();
    }

    /// The platform of a machine type, such as `virt-7.2`.
    public static Optional<GuestPlatform> ofMachine(String machine) {
        return Stream.of(values())
                .filter(each -> machine.startsWith(each.machinePrefix))
                .findFirst();
    }

    /// The platform whose [#baseCpu] this is.
    public static Optional<GuestPlatform> ofBaseCpu(String model) {
        return Stream.of(ARM64, RISCV64)
                .filter(each -> each.baseCpu.equals(model))
                .findFirst();
    }

    static GuestPlatform ofProgram(String program) {
        return Stream.of(values())
                .filter(each -> each.program.equals(program))
                .findFirst()
                .orElse(HERE);
    }

    public String architecture() {
        return architecture;
    }

    public String program() {
        return program;
    }

    /// The CPU model that a VM gets by default. Empty for amd64, where the nodes' shared level decides.
    public String baseCpu() {
        return baseCpu;
    }

    String debianPackage() {
        return debianPackage;
    }

    String machinePrefix() {
        return machinePrefix;
    }
}
