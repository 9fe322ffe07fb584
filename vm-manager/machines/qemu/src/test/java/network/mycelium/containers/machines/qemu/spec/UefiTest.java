package network.mycelium.containers.machines.qemu.spec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.machines.qemu.program.GuestPlatform;
import network.mycelium.containers.machines.qemu.program.Qemu;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UefiTest {
    @TempDir
    Path temp;

    private Uefi smallBuild() throws IOException {
        Path file = Files.write(temp.resolve("small.fd"), new byte[131_072]);
        return new Uefi(file, file);
    }

    @Test
    void firmware_in_qcow2_files_is_used_like_raw_firmware() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/qemu-img")), "qemu-img is missing; scripts/test-needs installs it");
        byte[] variables = new byte[540_672];
        new Random(1).nextBytes(variables);
        Path raw = Files.write(temp.resolve("raw"), variables);
        Path qcow2 = temp.resolve("OVMF_4M.qcow2");
        var convert = new ProcessBuilder("qemu-img", "convert", "-O", "qcow2", raw.toString(), qcow2.toString());
        assertEquals(0, convert.start().waitFor());

        Uefi found = Uefi.find(GuestPlatform.AMD64, List.of(smallBuild(), new Uefi(qcow2, qcow2)));

        assertArrayEquals(variables, found.firstVariables());
        List<String> words = CommandLine.of(
                new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", Qemu.TRANSLATION),
                new MachineSpec("web", "debian", 64 << 20, 1, "", Optional.empty(), Hardware.LEGACY),
                Boot.of(raw),
                Optional.of(found));
        assertTrue(words.contains("driver=qcow2,node-name=code,read-only=on,file.driver=file,file.filename=" + qcow2));
    }

    @Test
    void a_build_of_another_size_is_named() throws IOException {
        List<Uefi> small = List.of(smallBuild());

        IOException e = assertThrows(IOException.class, () -> Uefi.find(GuestPlatform.AMD64, small));

        assertTrue(e.getMessage().contains("small.fd has 131072 bytes, not 540672"), e.getMessage());
    }
}
