package network.mycelium.bft.provider.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.load.LoadBench.Contender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Four validators, each a process, of which the last one lies.
@Timeout(300)
@Tag("slow")
class LyingProcessTest {
    private static final int VALIDATORS = 4;

    @TempDir
    private Path folder;

    private final List<Process> processes = new ArrayList<>();
    private final FreePorts free = new FreePorts(VALIDATORS);

    LyingProcessTest() throws IOException {}

    @AfterEach
    void end() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        free.close();
    }

    private Process start(String... words) throws IOException {
        List<String> command = new ArrayList<>(
                Contender.of("", BftProcess.class, "-Dliar=" + (VALIDATORS - 1)).command());
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .redirectError(folder.resolve("said" + processes.size()).toFile())
                .start();
        processes.add(process);
        return process;
    }

    @Test
    void the_others_go_on_and_prove_its_lies() throws Exception {
        String ports = free.numbers().stream().map(String::valueOf).collect(Collectors.joining(","));
        for (int number = 0; number < VALIDATORS; number++) {
            Process validator =
                    start("server", "" + number, folder.resolve("" + number).toString(), ports);
            assertThat(validator.inputReader().readLine()).isEqualTo("ready");
        }
        Process clients = start("client", ports);
        BufferedReader answers = clients.inputReader();
        assertThat(answers.readLine()).isEqualTo("ready");
        var requests = new PrintStream(clients.getOutputStream(), true);
        // Three seconds may pass without one where the machine stands still.
        await().until(() -> {
            requests.println("writes 5 3");
            return Integer.parseInt(answers.readLine().split(" ")[0]) > 0;
        });
        await().untilAsserted(() -> assertThat(Files.readString(folder.resolve("said0")))
                .contains("validator 3 lied")
                .doesNotContain("validator 0 lied", "validator 1 lied", "validator 2 lied"));
    }
}
