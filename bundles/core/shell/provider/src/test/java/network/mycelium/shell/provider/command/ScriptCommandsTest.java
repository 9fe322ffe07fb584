package network.mycelium.shell.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptCommandsTest {
    @Test
    void the_names_are_those_in_the_usage_of_the_script() throws IOException {
        List<String> listed = Files.readAllLines(Path.of("../../../../mycelium")).stream()
                .dropWhile(line -> !line.startsWith("Usage: mycelium"))
                .takeWhile(line -> !line.equals("USAGE"))
                .filter(line -> line.matches("  [a-z].*"))
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
        assertThat(ScriptCommands.NAMES).containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void a_scope_that_is_as_close_wins() {
        assertThat(ScriptCommands.closest("lock", List.of("locks"))).isEmpty();
        assertThat(ScriptCommands.closest("loks", List.of("locks"))).isEmpty();
        assertThat(ScriptCommands.closest("loks", List.of("node"))).containsExactly("mycelium logs");
    }
}
