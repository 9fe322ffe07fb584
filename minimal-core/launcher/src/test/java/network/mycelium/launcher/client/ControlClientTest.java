package network.mycelium.launcher.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.launcher.compat.AbsolutePaths;
import org.junit.jupiter.api.Test;

class ControlClientTest {
    @Test
    void files_of_options_are_where_the_caller_stands() {
        String here = Path.of("").toAbsolutePath().toString();
        assertEquals(
                List.of("deploy", "--file", here + "/app.json", "--recovery-file", "/codes", "--file", "-"),
                AbsolutePaths.in(List.of("deploy", "--file", "app.json", "--recovery-file", "/codes", "--file", "-")));
        assertEquals(
                List.of("node", "config", "a", "--value-file", "key=" + here + "/token", "--value-file", "key=-"),
                AbsolutePaths.in(List.of("node", "config", "a", "--value-file", "key=token", "--value-file", "key=-")));
        assertEquals(
                List.of("node", "backup", here + "/file", "--plain"),
                AbsolutePaths.in(List.of("node", "backup", "file", "--plain")));
        assertEquals(
                List.of("network", "join", "--seed-spore", "https://example.org/seed"),
                AbsolutePaths.in(List.of("network", "join", "--seed-spore", "https://example.org/seed")));
        List<String> program = List.of("exec", "web", "--", "tar", "--file", "x");
        assertEquals(program, AbsolutePaths.in(program));
    }

    @Test
    void what_loads_a_component_stands_before_the_words_of_a_program() {
        assertEquals(
                List.of("exec", "web", "--yes", "--", "ls", "--", "x"),
                ControlClient.loading(List.of("exec", "web", "--", "ls", "--", "x")));
        assertEquals(List.of("services", "--yes"), ControlClient.loading(List.of("services")));
    }
}
