package network.mycelium.containers.runtime.supervise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.Lab;
import network.mycelium.containers.runtime.cgroup.Cgroups;
import network.mycelium.containers.runtime.device.HostDevices;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.Limits;
import network.mycelium.files.FileTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Containers on a machine that has control groups of version 2 alone: a guest of QEMU with Debian's kernel.
///
/// It takes `-Dguest=/`, or another folder with `boot/vmlinuz-*` and `lib/modules`, and about a minute.
class SecondVersionTest {
    private static final String ROOT = System.getProperty("guest", "");
    private static final String MOUNT = "30 24 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw";

    @TempDir
    Path folder;

    @Test
    void limits_and_fences_hold_on_version_2() throws Exception {
        assumeTrue(!ROOT.isEmpty(), "It takes -Dguest=/ with a kernel there, and QEMU");
        var lab = new Lab(folder);
        ContainerHost host = ContainerHost.at(folder.resolve("home"), lab.settings());
        var machine = new ContainerHost(
                host.home(),
                host.state(),
                host.settings(),
                host.runc(),
                Cgroups.of(List.of(MOUNT)),
                Optional.empty(),
                new SecurityModules(folder),
                new HostDevices());
        var limits = new Limits(16 << 20, 0.5, 20, List.of());
        prepare(
                machine,
                lab.spec("few", "cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max /sys/fs/cgroup/pids.max")
                        .limits(limits));
        prepare(
                machine,
                lab.spec("greedy", "dd if=/dev/zero of=/dev/null bs=64M count=1")
                        .limits(limits));
        prepare(
                machine,
                lab.spec("once", "while :; do echo serving; sleep 1; done").fenceFile(folder.resolve("fence")));

        String said = boot(pack());
        assertTrue(said.contains("few: 16777216\n") && said.contains("few: 50000 100000\n"), said);
        assertTrue(said.contains("few: 20\n") && said.contains("few: ended 0 0"), said);
        assertTrue(said.contains("greedy: ended 137 1"), said);
        assertTrue(said.contains("once: serving") && said.contains("once: ended 137 0"), said);
        assertTrue(said.lines().anyMatch(line -> line.startsWith("once: ended") && line.contains("/fenced")), said);
        assertTrue(said.contains("left: \n"), said);
    }

    private static void prepare(ContainerHost machine, Builder spec) throws Exception {
        machine.place(spec.build().id()).prepare(spec.build(), machine);
    }

    /// The lab as it is, at the same place in a system of busybox and runc.
    private Path pack() throws Exception {
        Path tree = Files.createTempDirectory("guest");
        try {
            Path kernel = find("lib/modules", "overlay.ko");
            String copy = """
                    set -e
                    mkdir -p bin lib lib64 tmp
                    cp /bin/busybox bin/; cp "$(command -v runc)" bin/runc; cp "$KERNEL" overlay.ko; cp -a "$LAB" tmp/
                    for file in $(ldd bin/runc | grep -o '/[^ ]*'); do mkdir -p ".${file%/*}"; cp -L "$file" ".$file"; done
                    find . | busybox cpio -o -H newc | gzip -1 >"$LAB/guest.gz"
                    """;
            Files.write(
                    tree.resolve("init"),
                    getClass().getResourceAsStream("guest.sh").readAllBytes());
            assertTrue(tree.resolve("init").toFile().setExecutable(true));
            var builder = new ProcessBuilder("sh", "-c", copy)
                    .directory(tree.toFile())
                    .redirectErrorStream(true);
            builder.environment().put("KERNEL", kernel.toString());
            builder.environment().put("LAB", folder.toString());
            Process process = builder.start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), said);
            return folder.resolve("guest.gz");
        } finally {
            FileTrees.delete(tree);
        }
    }

    private static String boot(Path files) throws Exception {
        List<String> command = List.of(
                "qemu-system-x86_64",
                "-accel",
                "tcg",
                "-m",
                "512",
                "-nographic",
                "-no-reboot",
                "-kernel",
                find("boot", "vmlinuz").toString(),
                "-initrd",
                files.toString(),
                "-append",
                "console=ttyS0 quiet panic=-1");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said.replace("\r", "");
    }

    private static Path find(String below, String name) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(ROOT, below))) {
            return files.filter(file -> file.getFileName().toString().startsWith(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException("There is no " + name + " in " + ROOT + below));
        }
    }
}
