package network.mycelium.containers.machines.qemu.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.Settings;

/// The QEMU of this node, and how it runs machines.
///
/// @param program its name
/// @param machine the kind of machine that it makes, with a version, so that a later QEMU can make the same
/// @param accelerator `kvm`, or `tcg`, which emulates the CPU and is about ten times slower
public record Qemu(String program, String machine, String accelerator) {
    public static final String PROGRAM = GuestPlatform.HERE.program();

    public static final String TRANSLATION = "tcg";
    /// QEMU 10.2 saves the timers of an emulated riscv64 CPU. So does 10.0 from 10.0.11 on, as Debian 13 has it.
    private static final String RISCV_TIMERS = "riscv-virt-10.2";

    private static final String RISCV_TIMERS_BACKPORT = "riscv-virt-10.0.11";
    /// Translated code, beside the guest's memory; the usual size would be a quarter of the host's.
    private static final int TRANSLATED_MEBIBYTES = 64;

    /// The version of the oldest supported QEMU, whose machine type every node can therefore create.
    private static final String PORTABLE = "7.2";
    /// QEMU removes a machine type after six years.
    private static final String WITHOUT_PORTABLE = "13.0";
    /// In the runtime directory, which does not survive a reboot.
    private static final String KEPT = "qemu";

    /// Probes QEMU by booting a small system, which takes up to some seconds. The result is cached until the host
    /// reboots or QEMU changes.
    ///
    /// @param folder for the trial; removed again
    /// @throws IOException in one line for people, if no machine runs here
    public static Qemu find(Path folder, Settings settings, String program) throws IOException {
        String version = version(program);
        Path kept = settings.state().resolve(KEPT);
        Optional<Qemu> known = read(kept, version);
        if (known.isPresent()) {
            return known.get();
        }
        Qemu found = new KvmProbe(folder, settings).run(program);
        Files.createDirectories(settings.state());
        Path next = Files.createTempFile(settings.state(), KEPT, "");
        Files.write(next, List.of(version, found.program(), found.machine(), found.accelerator()));
        Files.move(next, kept, StandardCopyOption.ATOMIC_MOVE);
        return found;
    }

    public GuestPlatform platform() {
        return GuestPlatform.ofProgram(program);
    }

    /// What all machines of this QEMU have, and its trial.
    ///
    /// @param cpuModel empty for that of older versions
    public List<String> hardware(String cpuModel) {
        boolean translates = accelerator.equals(TRANSLATION);
        return List.of(
                "-nodefaults",
                "-no-user-config",
                "-display",
                "none",
                "-machine",
                switch (platform()) {
                    case AMD64 -> machine;
                    // KVM provides only the host's interrupt controller, which is a GICv2 on a Raspberry Pi.
                    case ARM64 -> machine + (translates ? ",gic-version=3" : ",gic-version=host");
                    case RISCV64 -> "virt";
                },
                "-accel",
                translates ? "tcg,thread=multi,tb-size=" + TRANSLATED_MEBIBYTES : accelerator,
                "-cpu",
                CpuModels.argument(platform(), cpuModel, translates));
    }

    /// The machine type for a VM that should be able to move to a node with an older QEMU.
    public String portableMachine() {
        String prefix = platform().machinePrefix();
        return platform() == GuestPlatform.RISCV64 || makes(prefix + WITHOUT_PORTABLE) ? machine : prefix + PORTABLE;
    }

    /// Boots a small system with a CPU model, unless the model is known to work.
    ///
    /// @param folder for the trial; removed again
    /// @throws IOException if this host cannot provide the model
    public void checkCpu(String model, Path folder, Settings settings) throws IOException {
        boolean isProbed = model.isEmpty() || model.equals(platform().baseCpu());
        boolean isEmulated = platform() == GuestPlatform.AMD64
                && accelerator.equals(TRANSLATION)
                && CpuModels.PORTABLE.contains(model);
        if (!isProbed && !isEmulated) {
            new KvmProbe(folder, settings).checkCpu(this, model);
        }
    }

    /// Whether it is of this kind, and not of a later version than this QEMU.
    public boolean makes(String other) {
        if (other.equals(RISCV_TIMERS_BACKPORT)) {
            return machine.equals(other) || makes(RISCV_TIMERS);
        }
        return other.matches(platform().machinePrefix() + "[0-9]{1,3}\\.[0-9]{1,3}")
                && number(other) <= number(machine);
    }

    /// Whether a VM's saved state includes its timers. Without them, a guest that resumes never wakes up.
    public boolean savesTimers() {
        return platform() != GuestPlatform.RISCV64 || !accelerator.equals(TRANSLATION) || makes(RISCV_TIMERS_BACKPORT);
    }

    private static int number(String machine) {
        String[] version = machine.substring(machine.lastIndexOf('-') + 1).split("\\.");
        return Integer.parseInt(version[0]) * 1000 + Integer.parseInt(version[1]);
    }

    private static Optional<Qemu> read(Path kept, String version) throws IOException {
        if (!Files.exists(kept)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(kept);
        return lines.size() == 4 && lines.getFirst().equals(version)
                ? Optional.of(new Qemu(lines.get(1), lines.get(2), lines.get(3)))
                : Optional.empty();
    }

    /// What changes when another QEMU is installed.
    private static String version(String program) throws IOException {
        Path file = Stream.of("/usr/local/bin", "/usr/bin", "/bin", "/usr/libexec")
                .map(folder -> Path.of(folder).resolve(program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IOException("The program " + program + " is not on this host; install "
                        + GuestPlatform.ofProgram(program).debianPackage()));
        return file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
    }

    /// The kind of machine that a version has.
    ///
    /// @param said to `--version`
    static Qemu of(String program, String said, String accelerator) throws IOException {
        var words = new ArrayList<>(List.of(said.split("[\\s.(]+")));
        int at = words.indexOf("version");
        if (at < 0 || words.size() < at + 3 || !(words.get(at + 1) + words.get(at + 2)).matches("[0-9]{2,6}")) {
            throw new IOException(program + " did not report its version; it printed: " + said);
        }
        int major = Integer.parseInt(words.get(at + 1));
        int minor = Integer.parseInt(words.get(at + 2));
        if (major < 7 || major == 7 && minor < 2) {
            throw new IOException("QEMU " + major + "." + minor + " is too old; VMs require 7.2 or later");
        }
        String machine = GuestPlatform.ofProgram(program).machinePrefix() + major + "." + minor;
        int patch = words.size() > at + 3 && words.get(at + 3).matches("[0-9]{1,3}")
                ? Integer.parseInt(words.get(at + 3))
                : 0;
        return new Qemu(
                program,
                machine.equals("riscv-virt-10.0") && patch >= 11 ? RISCV_TIMERS_BACKPORT : machine,
                accelerator);
    }
}
