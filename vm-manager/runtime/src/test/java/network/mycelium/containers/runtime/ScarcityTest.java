package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A full disk, and a node without rights.
class ScarcityTest {
    @TempDir
    Path folder;

    @Test
    void programs_go_on_while_the_disk_is_full() throws Exception {
        var lab = new Lab(folder);
        String home = Files.createDirectory(folder.resolve("home")).toString();
        run("mount", "-t", "tmpfs", "-o", "size=512k", "tmpfs", home);
        try (var runtime = lab.runtime()) {
            Container full = runtime.start(lab.spec("full", """
                            echo up
                            dd if=/dev/zero of=/fill bs=4k count=1000
                            i=0; while [ $i -lt 30000 ]; do i=$((i+1)); echo line $i; done
                            echo x >/dev/shm/done
                            sleep 100""").build());
            Path done = Path.of("/proc", Long.toString(full.pid()), "root/dev/shm/done");
            Lab.await("it goes on though nothing can be written", () -> Files.exists(done));
            Container next = runtime.start(lab.spec("next", "dd if=/dev/zero of=/fill bs=4k count=1 || exit 9")
                    .build());
            next.await();
            assertEquals(9, next.exitCode());
            next.remove();
            full.remove();
            assertEquals(
                    "again\n", Lab.said(runtime, lab.spec("next", "echo again").build()));
        } finally {
            run("umount", home);
        }
        Lab.await("nothing is left of it", () -> lab.remains().isEmpty());
    }

    @Test
    void without_rights_one_line_says_so() throws Exception {
        new Lab(folder);
        // Where anybody can read them.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path classes = Path.of(Runtime.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path tests = Path.of(
                getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        copy(classes, folder.resolve("classes"));
        copy(tests, folder.resolve("classes"));
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        String said = run(
                "setpriv",
                "--reuid=65534",
                "--regid=65534",
                "--clear-groups",
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folder.resolve("classes").toString(),
                getClass().getName(),
                folder.toString());
        assertEquals(
                "containers need root, and this node runs as nobody; for the system service, install the package"
                        + " mycelium-containers\n",
                said);
    }

    /// @param args a folder that this user can read
    public static void main(String[] args) {
        System.out.println(Runtime.probe(Path.of(args[0])).reason());
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                if (Files.notExists(target)) {
                    Files.copy(file, target);
                }
            }
        }
    }

    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }
}
