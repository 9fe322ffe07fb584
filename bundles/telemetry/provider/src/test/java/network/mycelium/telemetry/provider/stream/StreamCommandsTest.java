package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.stream.Streams;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamCommandsTest {
    private StreamCluster cluster;
    private StreamCommands commands;
    private byte[] input = {};

    @BeforeEach
    void open(@TempDir Path temp) throws IOException {
        cluster = new StreamCluster(temp);
        commands = new StreamCommands(cluster.open("elm"));
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private String run(String command, String... words) throws Exception {
        var out = new ByteArrayOutputStream();
        Arguments arguments = Arguments.parse(
                commands.commands().command(command), List.of(words), new ByteArrayInputStream(input), Path.of("/"));
        Object result = commands.run(command, arguments, new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8) + (result == null ? "" : result);
    }

    @Test
    void payloads_stay_text_in_a_terminal_and_intact_in_json() throws Exception {
        String hostile = "a\n9  forged\u001b[2J";
        assertThat(run("publish", "doors", hostile)).isEqualTo("Published 1 message to doors at offset 1.");
        input = new byte[] {-1, 0, '\n'};
        run("publish", "doors", "--whole");
        assertThat(run("follow", "doors", "--no-wait").lines())
                .containsExactly("1  a\\u000a9  forged\\u001b[2J", "2  base64:/wAK");
        List<JSONObject> records = run("follow", "doors", "--limit", "2", "--json")
                .lines()
                .map(JSONObject::new)
                .toList();
        assertThat(records.get(0).getString("text")).isEqualTo(hostile);
        assertThat(records.get(1).getString("base64")).isEqualTo("/wAK");
    }

    @Test
    void follow_starts_at_an_offset_and_reports_a_gap() throws Exception {
        run("publish", "doors", "old");
        run("remove", "doors", "--yes");
        input = "a\r\nb\nc".getBytes(UTF_8);
        assertThat(run("publish", "doors")).isEqualTo("Published 3 messages to doors at offset 2.");
        assertThat(run("follow", "doors", "--from", "3", "--limit", "1")).isEqualTo("3  b\n");
        assertThat(run("follow", "doors", "--from", "end", "--no-wait")).isEmpty();
        assertThat(run("follow", "doors", "--from", "1", "--limit", "1").lines())
                .containsExactly("Missed 1 message from offset 1: deleted or damaged.", "2  a");
        assertThat(run("follow", "doors", "--from", "1", "--no-wait", "--json"))
                .startsWith("{\"missed\":1,\"from\":1,\"to\":1}\n");
    }

    @Test
    void a_failure_says_how_many_lines_were_published() {
        input = ("a\nb\n" + "x".repeat(Streams.MAX_PAYLOAD + 1)).getBytes(UTF_8);
        assertThatThrownBy(() -> run("publish", "doors")).hasMessageContainingAll("Line 3", "2 messages");
    }

    @Test
    void set_keeps_the_other_options_and_asks_before_it_deletes() throws Exception {
        run("set", "doors", "--priority", "critical", "--max-age", "36h");
        run("publish", "doors", "a");
        run("set", "doors", "--max-size", "100");
        assertThatThrownBy(() -> run("set", "doors", "--max-age", "1h")).hasMessageContaining("--yes");
        assertThatThrownBy(() -> run("remove", "doors")).hasMessageContaining("--yes");
        assertThat(run("list")).containsPattern("doors +critical +1 +1-1 .* of 100 MiB +36h");
    }

    @Test
    void invalid_arguments_are_usage_errors() throws Exception {
        for (String[] words : new String[][] {{"Doors", "a"}, {"doors"}, {"doors", "a", "--whole"}}) {
            assertThatThrownBy(() -> run("publish", words)).isInstanceOf(UsageException.class);
        }
        assertThatThrownBy(() -> run("set", "doors", "--max-size", "1M")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> run("follow", "doors", "--from", "0")).isInstanceOf(UsageException.class);
        assertThatThrownBy(() -> run("remove", "doors")).hasMessageContaining("There is no stream doors.");
        assertThat(run("list")).startsWith("There are no streams.");
    }
}
