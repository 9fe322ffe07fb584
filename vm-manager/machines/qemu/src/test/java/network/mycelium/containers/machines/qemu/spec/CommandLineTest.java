package network.mycelium.containers.machines.qemu.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.machines.qemu.seed.CloudInit;
import org.junit.jupiter.api.Test;

class CommandLineTest {
    private static final Qemu QEMU = new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", Qemu.TRANSLATION);
    private static final MachineSpec PLAIN = new MachineSpec("web", "debian", 512 << 20, 2, "", Optional.empty());

    private static MachineSpec spec(String name, long memory, int processors, String arguments) {
        return new MachineSpec(name, "debian", memory, processors, arguments, Optional.empty());
    }

    private static String refusal(String name, long memory, int processors, String arguments) {
        return assertThrows(IllegalArgumentException.class, () -> spec(name, memory, processors, arguments))
                .getMessage();
    }

    @Test
    void qemu_is_told_all_of_a_machine_and_opens_no_port() {
        String words = String.join(" ", CommandLine.of(QEMU, PLAIN, Boot.of(Path.of("disk")), Optional.empty()));
        for (String part : List.of(
                "-machine pc-i440fx-7.2 -accel tcg",
                "-name web -m 512M -smp 2",
                "share=on,size=512M,mem-path=/ram/memory",
                "server.type=unix,server.path=/machine/disk",
                "addr.type=unix,addr.path=/machine/network",
                "mac=" + PLAIN.mac())) {
            assertTrue(words.contains(part), part + " is not in " + words);
        }
        assertFalse(words.contains("-kernel") || words.contains("seed") || words.contains("tcp"), words);
    }

    @Test
    void an_image_may_bring_a_kernel_and_a_machine_words_for_it() {
        var boot = new Boot(Path.of("disk"), Optional.of(Path.of("k")), Optional.of(Path.of("i")), "console=ttyS0");
        List<String> words = CommandLine.of(QEMU, spec("web", 64 << 20, 1, "quiet, please"), boot, Optional.empty());
        assertEquals("console=ttyS0 quiet, please", words.get(words.indexOf("-append") + 1));
        assertEquals("/boot/initramfs", words.get(words.indexOf("-initrd") + 1));
    }

    @Test
    void what_cannot_be_is_refused_in_words() {
        assertEquals(
                "Invalid VM name \"../web\": expected 1 to 63 lowercase letters, digits and hyphens",
                refusal("../web", 64 << 20, 1, ""));
        assertEquals("web requires memory in whole MiB, at least 32, not 1000 bytes", refusal("web", 1000, 1, ""));
        assertEquals("web requires 1 to 255 CPUs, not 0", refusal("web", 64 << 20, 0, ""));
        assertTrue(refusal("web", 64 << 20, 1, "two\nlines").contains("one line"));
    }

    @Test
    void another_node_reads_what_a_machine_is() throws Exception {
        var init = new CloudInit(List.of("ssh-ed25519 A", "ssh-rsa B"), "#!/bin/sh\necho \"hello\"\n", "1f0c");
        var spec = new MachineSpec("web", "debian", 64 << 20, 1, "quiet", Optional.of(init));
        for (Description one : List.of(Description.of(spec, QEMU), Description.of(PLAIN, QEMU))) {
            assertEquals(one, Description.read(one.bytes()));
            assertEquals(QEMU, one.with(QEMU));
            assertEquals(one, Description.read(one.bytes(Map.of("run", "a"))));
            assertEquals(Map.of("run", "a"), Description.disk(one.bytes(Map.of("run", "a"))));
            assertEquals(Map.of(), Description.disk(one.bytes()));
        }
        assertTrue(new String(init.disk("web"), StandardCharsets.UTF_8).contains("\"web-1f0c\""), "instance ID");
        for (String bad : List.of("", "[]", "{}", "{\"name\":1}")) {
            String why = assertThrows(IOException.class, () -> Description.read(bad.getBytes(StandardCharsets.UTF_8)))
                    .getMessage();
            assertTrue(why.startsWith("Invalid VM description: "), why);
        }
    }

    @Test
    void a_node_takes_only_machines_that_its_qemu_makes() {
        assertEquals(
                "web has the machine type pc-i440fx-8.1, but this node's QEMU supports pc-i440fx-7.2 at most;"
                        + " update QEMU",
                refusal("pc-i440fx-8.1", Qemu.TRANSLATION));
        assertTrue(refusal("pc,firmware=/etc/passwd", Qemu.TRANSLATION).contains("at most"));
        assertEquals("web runs with kvm, which does not work on this node", refusal("pc-i440fx-7.2", "kvm"));
    }

    private static String refusal(String machine, String accelerator) {
        return assertThrows(IOException.class, () -> new Description(PLAIN, machine, accelerator, "").with(QEMU))
                .getMessage();
    }
}
