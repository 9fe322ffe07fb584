package network.mycelium.containers.machines.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.Hardware;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// VMs as a node of another architecture runs them. Their CPU is emulated, so nothing here shows that KVM works.
class GuestPlatformsTest {
    private static final String MISSING = " is missing: run scripts/test-needs --edge";

    @TempDir
    Path folder;

    private static MachineSpec spec(GuestPlatform platform, String firmware) {
        var hardware = new Hardware(platform.baseCpu(), firmware, "auto", List.of(), "web");
        return new MachineSpec("web", "guest", 256 << 20, 1, "console=ttyAMA0", Optional.empty(), hardware);
    }

    @Test
    void a_vm_does_not_resume_on_another_architecture() throws IOException {
        var arm = new Qemu(GuestPlatform.ARM64.program(), "virt-10.0", Qemu.TRANSLATION);
        var riscv = new Qemu(GuestPlatform.RISCV64.program(), "riscv-virt-10.0", Qemu.TRANSLATION);
        Description running = Description.of(spec(GuestPlatform.ARM64, "auto"), arm);

        assertEquals("virt-7.2", running.with(arm).machine());
        for (Qemu other : List.of(Lab.QEMU, riscv)) {
            assertEquals(
                    "web has the architecture arm64, and cannot move to a node with "
                            + other.platform().architecture(),
                    assertThrows(IOException.class, () -> running.with(other)).getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "riscv-virt-7.2, tcg, false",
        "riscv-virt-10.0, tcg, false",
        "riscv-virt-10.0.11, tcg, true",
        "riscv-virt-10.1, tcg, false",
        "riscv-virt-10.2, tcg, true",
        "riscv-virt-7.2, kvm, true",
        "virt-7.2, tcg, true"
    })
    void only_an_emulated_riscv64_vm_of_an_older_qemu_cannot_resume(
            String machine, String accelerator, boolean resumes) {
        var description = new Description(spec(GuestPlatform.RISCV64, "auto"), machine, accelerator, "");
        if (resumes) {
            assertDoesNotThrow(description::requireResumable);
        } else {
            assertThrows(IOException.class, description::requireResumable);
        }
    }

    @Test
    @Tag("slow")
    void a_riscv64_guest_boots_and_keeps_running_when_its_state_cannot_be_saved() throws Exception {
        Path guest = guest("riscv64");
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            String program = probed(GuestPlatform.RISCV64).program();
            var older = new Qemu(program, "riscv-virt-7.2", Qemu.TRANSLATION);
            Machines machines = lab.machines(runtime, "one", older, guest);
            Hardware hardware = spec(GuestPlatform.RISCV64, "auto").hardware();
            VirtualMachine machine =
                    machines.start(new MachineSpec("web", "guest", 256 << 20, 1, "", Optional.empty(), hardware));
            try {
                Lab.awaitSaid(machine, "guest: riscv64 with %d bytes on eth0".formatted(4 << 20));
                for (Executable save : List.<Executable>of(
                        () -> machine.snapshot(folder.resolve("kept")),
                        () -> machines.standby("web", machine.description()))) {
                    String why = assertThrows(IOException.class, save).getMessage();
                    assertTrue(why.endsWith("or with 10.2 or later"), why);
                }
                Lab.awaitSaid(machine, "guest: round 3");
            } finally {
                machine.remove();
            }
        }
    }

    @Test
    @Tag("slow")
    void an_arm64_guest_boots_and_resumes_from_a_snapshot() throws Exception {
        Path guest = guest("aarch64");
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one");
                var other = lab.runtime("two")) {
            Qemu qemu = probed(GuestPlatform.ARM64);
            Machines machines = lab.machines(runtime, "one", qemu, guest);
            VirtualMachine machine = machines.start(spec(GuestPlatform.ARM64, "auto"));
            Snapshot snapshot;
            try {
                Lab.awaitSaid(machine, "guest: aarch64 with %d bytes on eth0".formatted(4 << 20));
                // The guest then sleeps, so that only its timer can start another round.
                Lab.awaitSaid(machine, "guest: round 2");
                snapshot = machine.snapshot(folder.resolve("kept"));
            } finally {
                machine.remove();
            }

            Machines elsewhere = lab.machines(other, "two", qemu, guest);
            lab.give(snapshot);
            VirtualMachine again = elsewhere.restore(snapshot);
            try {
                Lab.awaitSaid(again, "guest: round");
                assertFalse(Lab.said(again).contains("bytes on"), "It did not boot again");
            } finally {
                again.remove();
            }
            assertThrows(
                    IOException.class,
                    () -> lab.machines(runtime, "pc", container -> {}).check(snapshot));
        }
    }

    @Test
    @Tag("slow")
    void an_arm64_disk_boots_by_uefi() throws Exception {
        Path guest = guest("aarch64");
        assumeTrue(Files.exists(Path.of("/usr/share/AAVMF")), "qemu-efi-aarch64" + MISSING);
        try (var lab = new Lab(folder);
                var runtime = lab.runtime("one")) {
            Machines machines = lab.machines(runtime, "one", probed(GuestPlatform.ARM64), guest);
            lab.give("web", guest.resolve("disk.raw"));
            VirtualMachine machine = machines.start(spec(GuestPlatform.ARM64, "uefi"));
            try {
                Lab.awaitSaid(machine, "Linux version");
            } finally {
                machine.remove();
            }
        }
    }

    private Qemu probed(GuestPlatform platform) throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin", platform.program())), platform.program() + MISSING);
        Qemu qemu = Qemu.find(folder.resolve("trial"), Lab.settings(folder), platform.program());
        assertTrue(qemu.machine().contains("virt-"), qemu.machine());
        return qemu;
    }

    private static Path guest(String uname) throws Exception {
        Process process = new ProcessBuilder("../../../scripts/foreign", "--cached", uname, "guest")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assumeTrue(process.waitFor() != 69, "The kernel for " + uname + MISSING);
        assertEquals(0, process.exitValue(), output);
        return Path.of(output.lines().toList().getLast());
    }
}
