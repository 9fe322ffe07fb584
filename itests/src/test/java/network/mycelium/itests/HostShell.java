package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeControl;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.Host;

/// A user's shell on a host of a laboratory, in which `mycelium` steers or boots the node in one home.
///
/// @param directory the working directory
record HostShell(Host host, Path home, Path directory) implements PageReader.Shell {
    /// Skips a test on a machine without restic or `qemu-storage-daemon`.
    static void assumePrograms() {
        for (String program : List.of("restic", "qemu-storage-daemon")) {
            assumeTrue(
                    Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.exists(Path.of(bin, program))),
                    program + " is missing; scripts/test-needs installs it");
        }
    }

    @Override
    public int run(String command, List<String> output) throws IOException, InterruptedException {
        Path out = Files.createTempFile(directory, "out", "");
        var builder = new ProcessBuilder(Stream.concat(
                                host.prefix().stream(),
                                Stream.of("bash", "-c", "cd \"$0\"; " + command, directory.toString()))
                        .toList())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PATH", NodeProcess.dist() + ":" + environment.get("PATH"));
        environment.put("MYCELIUM_HOME", home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        int exit = builder.start().waitFor();
        Files.readAllLines(out).forEach(line -> output.add(line.replace(home.toString(), "~/.mycelium/node")));
        return exit;
    }

    /// Runs a command that has to succeed.
    String ok(String command) throws IOException, InterruptedException {
        List<String> output = new ArrayList<>();
        assertThat(run(command, output)).as("%s: %s", command, output).isZero();
        return String.join("\n", output);
    }

    /// Runs a command that has to fail.
    String refused(String command) throws IOException, InterruptedException {
        List<String> output = new ArrayList<>();
        assertThat(run(command, output)).as("%s: %s", command, output).isNotZero();
        return String.join("\n", output);
    }

    /// What the node answers, without starting a process.
    String send(String... words) throws IOException {
        NodeControl.Answer answer = NodeControl.send(home, words);
        return (answer.out() + answer.err()).strip();
    }

    /// Waits until the node's answer has a text. A failure shows its health.
    void awaitAnswer(String text, String... words) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    String answer = send(words);
                    assertThat(answer)
                            .as(answer.contains(text) ? "" : send("node", "health"))
                            .contains(text);
                });
    }
}
