package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `docs/commands.md` has every command as a node tells of it. `-Dapi.record=true` writes the page anew.
@Tag("core")
@Tag("smoke")
class CommandReferenceIT {
    private static final Path PAGE = ForeignPeers.checkout().resolve("docs/commands.md");
    private static final String HEAD = """
            # All commands

            As each tells by `--help`. [Running a node](operators.md#commands) shows how they are given, and what access means. All take `--json` too.
            This page is made from the commands themselves (`CommandReferenceIT`).
            """;

    @TempDir
    Path temp;

    @Test
    void the_page_tells_what_the_commands_tell() throws Exception {
        Map<String, List<String>> scopes = new TreeMap<>();
        try (var network = new TestNetwork(temp)) {
            // All its commands are there once it answers about its network.
            NodeProcess node = network.node("node");
            for (JSONObject command : TestNetwork.rows(node, "help")) {
                String[] name = command.getString("command").split(":", 2);
                // Felix's own have no summary; they and Gogo's are in docs/shell.md.
                if (!command.optString("summary").isEmpty() && !name[0].equals("gogo")) {
                    scopes.computeIfAbsent(section(name[0], command), scope -> new ArrayList<>())
                            .add(entry(node, name, command));
                }
            }
        }
        var page = new StringBuilder(HEAD);
        scopes.forEach((section, commands) -> page.append(section).append(String.join("", commands)));

        if (Boolean.getBoolean("api.record")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.exists(PAGE) ? Files.readString(PAGE) : "")
                .as("docs/commands.md is older than the commands: write it anew with -Dapi.record=true")
                .isEqualTo(page.toString());
    }

    /// How the part of a scope begins.
    private static String section(String scope, JSONObject command) {
        String component = command.optString("loads");
        return "%n## %s%n%n%s"
                .formatted(scope, component.isEmpty() ? "" : "With the component `%s`:%n%n".formatted(component));
    }

    private static String entry(NodeProcess node, String[] name, JSONObject command) throws Exception {
        String usage = node.send(name[0], name[1], "--help")
                .ok()
                .out()
                .lines()
                .filter(line -> line.startsWith("Usage: "))
                .findFirst()
                .orElseThrow()
                .replaceFirst("Usage: [^ ]*", String.join(" ", name))
                .replace(" [--json]", "");
        return "- `%s`: %s. *%s, %s*%n"
                .formatted(usage, command.getString("summary"), command.getString("access"), command.getString("from"));
    }
}
