package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.mycelium.node.command.TerminalText;
import network.mycelium.testkit.NodeProcess;

/// A terminal on which `vm console` runs.
record MachineConsole(NodeProcess node, Path temp) {
    /// Types a line until the answer is seen, because a guest that boots does not read yet.
    ///
    /// @return all that the terminal showed, without the escaped carriage returns of the guest
    String type(String machine, String line, String answer) throws IOException {
        Path seen = Files.createTempFile(temp, "console", "");
        String command = "%s/mycelium --home %s vm console %s".formatted(NodeProcess.dist(), node.home, machine);
        var builder = new ProcessBuilder("script", "--quiet", "--flush", "--command", command, "/dev/null")
                .redirectErrorStream(true)
                .redirectOutput(seen.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process terminal = builder.start();
        try {
            await().atMost(SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                terminal.getOutputStream().write((line + "\r").getBytes(US_ASCII));
                terminal.getOutputStream().flush();
                assertThat(seen).content().contains(answer);
            });
            return Files.readString(seen, ISO_8859_1).replace(TerminalText.line("\r"), "");
        } finally {
            terminal.descendants().forEach(ProcessHandle::destroyForcibly);
            terminal.destroyForcibly();
        }
    }
}
