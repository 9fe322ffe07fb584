package network.mycelium.mycorrhiza.provider.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulateCommandsTest {
    private final SimulateCommands commands = new SimulateCommands();

    @TempDir
    Path temp;

    @BeforeEach
    void configure() {
        commands.configure((SimulateConfig) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SimulateConfig.class},
                (_, method, _) -> method.getDefaultValue()));
    }

    private Answer run(String line, String... more) {
        List<String> words = new ArrayList<>(List.of(("simulate " + line).split(" ", -1)));
        words.addAll(List.of(more));
        return new TestCommands(commands).run(words.toArray(String[]::new));
    }

    @Test
    void the_same_seed_gives_the_same_json_and_the_same_plot() throws Exception {
        for (String line : List.of("growth --steps 10 --json", "stress --nodes 10 --network internet --json")) {
            Path first = temp.resolve("first.svg");
            Path second = temp.resolve("second.svg");
            Answer answer = run(line, "--plot", first.toString());
            assertThat(answer.out()).as(answer.err()).startsWith("{\"simulated\":true");
            assertThat(run(line, "--plot", second.toString())).isEqualTo(answer);
            assertThat(second).hasSameBinaryContentAs(first);
            assertThat(run(line, "--seed", "2", "--plot", second.toString()).exit())
                    .isZero();
            assertThat(Files.readString(second).replace("seed 2", "seed 1")).isNotEqualTo(Files.readString(first));
        }
    }

    @Test
    void the_smallest_networks_give_valid_plots() throws Exception {
        for (String line : List.of(
                "growth --initial-nodes 2 --steps 1 --links 1",
                "stress --nodes 2 --fail 0.5 --load 0.1 --fail-broker")) {
            Path plot = temp.resolve("plot.svg");
            Answer answer = run(line, "--plot", plot.toString());
            assertThat(answer.out()).as(answer.err()).startsWith("Simulated ");
            assertThat(Files.readString(plot)).doesNotContain("NaN", "Infinity");
            var document =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(plot.toFile());
            assertThat(document.getElementsByTagName("title").item(0).getTextContent())
                    .startsWith("Simulated ");
        }
        assertThat(run("list").out()).contains("growth", "stress", "completed");
        assertThat(commands.look().problems()).isEmpty();
    }

    @Test
    void invalid_arguments_are_refused_before_a_run() {
        for (String line : List.of(
                "growth --steps 0",
                "growth --steps 19995",
                "growth --max-connections 3",
                "growth --seed x",
                "growth --plot -",
                "stress --nodes 251",
                "stress --nodes 101 --load 5",
                "stress --fail NaN",
                "stress --fail 0.9 --nodes 2",
                "stress --fail-broker --fail 0",
                "stress --load -1",
                "stress --network moon",
                "stress --suspect-after 1h")) {
            Answer answer = run(line);
            assertThat(answer.exit()).as(line).isEqualTo(UsageException.EXIT);
            assertThat(answer.err()).as(line).contains(line.split(" ", -1)[1]);
        }
        assertThat(run("growth --plot", temp.toString()).err()).contains("not a regular file");
        assertThat(run("growth --plot", temp.resolve("missing/plot.svg").toString())
                        .err())
                .contains("not a directory");
        assertThat(run("list --json").out()).isEqualToIgnoringWhitespace("[]");
        assertThat(run("stop").out()).contains("No simulation");
    }

    @Test
    void a_plot_is_not_written_under_the_suffix_of_another_image_format() {
        for (String name : List.of("x.png", "x.JPG", "x.svg.pdf", "x.svgz")) {
            for (String kind : List.of("growth", "stress")) {
                Answer answer = run(kind + " --plot", temp.resolve(name).toString());
                assertThat(answer.exit()).isEqualTo(UsageException.EXIT);
                assertThat(answer.err()).contains(name, "only as SVG");
            }
        }
        assertThat(temp).isEmptyDirectory();
        assertThat(run("growth --steps 1 --plot", temp.resolve("png").toString())
                        .exit())
                .isZero();
    }
}
