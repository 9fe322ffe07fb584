package network.mycelium.containers.machines.qemu.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.files.FileTrees;

/// Starts the smallest system, as machines are started. KVM may be there, and yet fail at the first page table or
/// interrupt, as in some virtual machines.
///
/// @param folder for what runs; removed again
record KvmProbe(Path folder, Settings settings) {
    private static final String KVM = "/dev/kvm";
    private static final int SECTOR = 512;
    /// QEMU's BIOS starts from no smaller disk.
    private static final int DISK = 1 << 20;

    /// What the system tells the device that ends QEMU, which makes this exit code of it.
    private static final int WORKS = 65;

    /// It takes 0.2 s; more on a busy host.
    private static final int LONGEST = 20;

    /// KVM that works does it at once, and one that does not hangs.
    private static final int LONGEST_KVM = 5;

    Qemu run(String program) throws IOException {
        try {
            String said = cell(LONGEST, List.of(program, "--version"), List.of(), List.of())
                    .said();
            Qemu accelerated = Qemu.of(program, said, "kvm");
            boolean hasKvm = Files.exists(Path.of(KVM));
            if (hasKvm && works(accelerated, boot(accelerated, "", LONGEST_KVM))) {
                return accelerated;
            }
            Qemu translating = Qemu.of(program, said, Qemu.TRANSLATION);
            long begun = System.nanoTime();
            QemuSandbox.Result result = boot(translating, "", LONGEST);
            if (!works(translating, result)) {
                throw new IOException("QEMU cannot start a VM on this host: " + result.lastLine());
            }
            // The result is cached until the host reboots, so a busy host must not be taken for one without KVM.
            int seconds =
                    (int) Duration.ofNanos(2 * (System.nanoTime() - begun)).toSeconds();
            return hasKvm && seconds > LONGEST_KVM && works(accelerated, boot(accelerated, "", seconds))
                    ? accelerated
                    : translating;
        } finally {
            FileTrees.delete(folder);
        }
    }

    void checkCpu(Qemu qemu, String model) throws IOException {
        try {
            QemuSandbox.Result result = boot(qemu, model, LONGEST);
            if (!works(qemu, result)) {
                throw new IOException("This node cannot provide the CPU model %s with %s: %s"
                        .formatted(model, qemu.accelerator(), result.lastLine()));
            }
        } finally {
            FileTrees.delete(folder);
        }
    }

    private QemuSandbox.Result boot(Qemu qemu, String cpuModel, int seconds) throws IOException {
        List<String> devices = qemu.accelerator().equals(Qemu.TRANSLATION) ? List.of() : List.of(KVM);
        Path disk = Files.write(Files.createDirectories(folder).resolve("disk"), system(qemu.platform()));
        var command = new ArrayList<>(List.of(qemu.program()));
        command.addAll(qemu.hardware(cpuModel));
        command.addAll(List.of("-m", "16M"));
        command.addAll(
                switch (qemu.platform()) {
                    case AMD64 ->
                        List.of(
                                "-device", "isa-debug-exit,iobase=0xf4,iosize=4",
                                "-drive", "if=virtio,format=raw,read-only=on,file=/disk");
                    case ARM64 -> List.of("-kernel", "/disk");
                    case RISCV64 -> List.of("-bios", "none", "-kernel", "/disk");
                });
        return cell(seconds, command, List.of(new Mount(disk, "/disk", true, false)), devices);
    }

    private QemuSandbox.Result cell(int seconds, List<String> command, List<Mount> given, List<String> devices)
            throws IOException {
        return QemuSandbox.run(
                folder.resolve("cell"), settings, seconds, command, given, new Limits(256 << 20, 0, 64, devices));
    }

    /// Only a PC has a device that sets the exit code. The other systems power off.
    private static boolean works(Qemu qemu, QemuSandbox.Result result) {
        return result.exitCode() == (qemu.platform() == GuestPlatform.AMD64 ? WORKS : 0);
    }

    private static byte[] system(GuestPlatform platform) throws IOException {
        if (platform != GuestPlatform.AMD64) {
            return code(platform == GuestPlatform.ARM64 ? "trial-arm64.hex" : "trial-riscv64.hex");
        }
        byte[] disk = Arrays.copyOf(code("trial.hex"), DISK);
        disk[SECTOR - 2] = 0x55;
        disk[SECTOR - 1] = (byte) 0xaa;
        return disk;
    }

    private static byte[] code(String resource) throws IOException {
        try (var in = KvmProbe.class.getResourceAsStream(resource)) {
            var digits = new StringBuilder();
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split(";", 2)[0].replace(" ", ""))
                    .forEach(digits::append);
            return HexFormat.of().parseHex(digits);
        }
    }
}
