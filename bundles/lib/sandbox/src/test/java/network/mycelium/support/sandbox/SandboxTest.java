package network.mycelium.support.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import network.mycelium.support.process.ChildJvm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tries the sandbox from inside a real worker.
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class SandboxTest {
    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final String ALL_ACTS = "before: [read the key, see the key, change the key, write beside the key,"
            + " read a public file, connect, open a UDP socket, signal the node, signal a thread of the node,"
            + " renice the node, start a program]";
    private static final List<String> NO_ACTS = List.of("main thread: []", "earlier thread: []", "new thread: []");

    @TempDir
    Path home;

    private Path jar;
    private long nodePid;

    /// The home is private, as in a real node, and contains the worker's classes.
    @BeforeEach
    void pack() throws Exception {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        jar = home.resolve("probe.jar");
        Set<Class<?>> classes = new HashSet<>();
        Stream.of(ProbeNode.class, ProbeWorker.class, ChildJvm.class, Sandbox.class, SandboxedJvm.class)
                .forEach(type -> classes.addAll(List.of(type.getNestMembers())));
        Stream.of(CgroupTrees.class, WorkerCgroup.class, Protection.class)
                .forEach(type -> classes.addAll(List.of(type.getNestMembers())));
        List<String> names = new ArrayList<>(Sandbox.childClasses());
        classes.forEach(type -> names.add(type.getName().replace('.', '/') + ".class"));
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                try (var in = ClassLoader.getSystemResourceAsStream(name)) {
                    in.transferTo(zip);
                }
            }
        }
    }

    private List<String> probe(List<String> prefix, String... workerOptions) throws Exception {
        List<String> command = new ArrayList<>(prefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("-cp", jar.toString(), ProbeNode.class.getName(), home.toString()));
        command.addAll(List.of(workerOptions));
        Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
        nodePid = node.pid();
        String output = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    @Test
    void a_worker_of_root_is_nobody_reaches_nothing_and_keeps_its_limits() throws Exception {
        assumeTrue(ROOT, "needs root");
        assertThat(probe(List.of()))
                .contains("Sandbox: system call filter, separate user, memory limit, CPU limit, thread limit", ALL_ACTS)
                .containsAll(NO_ACTS)
                .contains("users: [65534]", "threads: limited", "memory: limited");
        for (String controller : List.of("memory", "cpu", "pids")) {
            assertThat(CgroupTrees.ofThisProcess()
                            .parent(controller)
                            .directory()
                            .toFile()
                            .list())
                    .noneMatch(name -> name.startsWith("mycelium-worker-" + nodePid + "-"));
        }
    }

    @Test
    void a_worker_of_another_user_reaches_nothing_and_the_node_says_what_is_missing() throws Exception {
        List<String> output = probe(ROOT ? asAnotherUser() : List.of());
        assertThat(output)
                .contains("Not applied: separate user: the node does not run as root", ALL_ACTS)
                .containsAll(NO_ACTS)
                .anyMatch(line -> line.contains("The sandbox of Probe workers lacks: separate user"));
    }

    private List<String> asAnotherUser() throws IOException {
        Files.setAttribute(home, "unix:uid", 54321);
        Files.setAttribute(jar, "unix:uid", 54321);
        return List.of("setpriv", "--reuid=54321", "--regid=54321", "--clear-groups");
    }

    @Test
    void a_worker_runs_on_a_system_without_a_sandbox_and_the_node_warns() throws Exception {
        String lacking = "system call filter, separate user: it requires Linux on amd64, aarch64 or riscv64";
        assertThat(probe(List.of(), "-Dos.name=Other"))
                .contains("Not applied: " + lacking, ALL_ACTS)
                .anyMatch(line -> line.contains("The sandbox of Probe workers lacks: " + lacking));
    }
}
