package network.mycelium.containers.machines.qemu.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.machines.qemu.Lab;
import network.mycelium.containers.runtime.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whether machines run here is tried, and kept.
class QemuTest {
    @TempDir
    Path folder;

    @Test
    void how_machines_run_here_is_tried_once() throws Exception {
        Settings settings = Lab.settings(folder);
        Qemu found = Qemu.find(folder.resolve("trial"), settings, Qemu.PROGRAM);
        assertTrue(List.of("kvm", "tcg").contains(found.accelerator()), found.toString());
        assertTrue(found.machine().matches("pc-i440fx-[0-9]+\\.[0-9]+"), found.toString());
        assertTrue(Files.notExists(folder.resolve("trial")));

        Path kept = folder.resolve("run/qemu");
        Files.writeString(kept, Files.readString(kept).replace(found.accelerator(), "kept"));
        assertEquals(
                "kept",
                Qemu.find(folder.resolve("trial"), settings, Qemu.PROGRAM).accelerator());
    }

    @Test
    void without_qemu_one_line_says_so() {
        String why = assertThrows(IOException.class, () -> Qemu.find(folder, null, "qemu-that-is-not-there"))
                .getMessage();
        assertEquals("The program qemu-that-is-not-there is not on this host; install qemu-system-x86", why);
    }

    @Test
    void the_version_names_the_machine() throws Exception {
        String debian = "QEMU emulator version 7.2.22 (Debian 1:7.2+dfsg-7+deb12u18+b3)\nCopyright (c) 2003";
        assertEquals(new Qemu("qemu", "pc-i440fx-7.2", "tcg"), Qemu.of("qemu", debian, "tcg"));
        assertEquals(
                "pc-i440fx-10.1",
                Qemu.of("qemu", "QEMU emulator version 10.1.0", "tcg").machine());
        String why = assertThrows(IOException.class, () -> Qemu.of("qemu", "QEMU emulator version 5.2.0", "tcg"))
                .getMessage();
        assertEquals("QEMU 5.2 is too old; VMs require 7.2 or later", why);
        assertThrows(IOException.class, () -> Qemu.of("qemu", "no version", "tcg"));
    }

    @ParameterizedTest
    @CsvSource({
        "7.2.19, false",
        "10.0.10, false",
        "10.0.11, true",
        "10.0.13, true",
        "10.1.3, false",
        "10.2.0, true",
        "11.1.2, true"
    })
    void a_riscv64_vm_of_debian_13_moves_to_each_qemu_that_saves_timers(String version, boolean saves)
            throws IOException {
        String program = GuestPlatform.RISCV64.program();
        Qemu debian = Qemu.of(program, "QEMU emulator version 10.0.13 (Debian 1:10.0.13+ds-0+deb13u1)", "tcg");
        Qemu other = Qemu.of(program, "QEMU emulator version %s\nCopyright (c) 2003-2025".formatted(version), "tcg");

        assertEquals(saves, other.savesTimers());
        assertEquals(saves, other.makes(debian.machine()));
        assertTrue(debian.makes("riscv-virt-10.0"));
    }
}
