package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import network.mycelium.containers.runtime.spec.Mount;

/// A node as a process of its own, which can be frozen and killed. It starts one container.
final class NodeProcess implements AutoCloseable {
    private final Process process;

    /// @param fence empty for none
    NodeProcess(Lab lab, String id, String script, String fence) throws Exception {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                NodeProcess.class.getName()));
        command.addAll(List.of(lab.folder.toString(), id, script, fence));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader said = process.inputReader();
        assertEquals("runs", said.readLine());
    }

    void signal(String name) throws Exception {
        signal(process.toHandle(), name);
    }

    static void signal(ProcessHandle whom, String name) throws Exception {
        new ProcessBuilder("kill", "-" + name, Long.toString(whom.pid()))
                .start()
                .waitFor();
    }

    @Override
    public void close() throws Exception {
        process.destroyForcibly().waitFor();
    }

    /// @param args folder of the lab, id, script, fence's file
    public static void main(String[] args) throws Exception {
        var lab = new Lab(Path.of(args[0]), true);
        var spec = lab.spec(args[1], args[2]);
        if (!args[3].isEmpty()) {
            spec.fenceFile(Path.of(args[3]))
                    .mounts(List.of(new Mount(lab.folder.resolve("served"), "/served", false, false)));
        }
        lab.runtime().start(spec.build());
        System.out.println("runs");
        // Until it is killed.
        new CountDownLatch(1).await();
    }
}
