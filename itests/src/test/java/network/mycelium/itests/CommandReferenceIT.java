package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.ValueType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `docs/commands.md` is generated from the declarations of all commands. `-Dapi.record=true` writes it.
/// The script `mycelium` (for completion) and `scripts/packages/manual` read its headings and lists.
@Tag("core")
@Tag("smoke")
class CommandReferenceIT {
    private static final Path PAGE = ForeignPeers.checkout().resolve("docs/commands.md");
    private static final String HEAD = """
            # Command reference

            Run a command as `mycelium SCOPE COMMAND`, or without `mycelium` in the node's shell.
            `mycelium help` lists the commands by topic, and `--help` describes one.
            This page is generated from the declarations of the commands.

            - Every command accepts `--json`. `--yes` loads the component that provides a command.
            - An option takes its value as `--name value` or `--name=value`. Everything after `--` is an argument.
            - A relative path starts in the caller's working directory.
            - A size is written `512M`, `1Gi` or `1.5g`. All units are powers of 1024.
            - A duration is written `500ms`, `90s`, `1h30m` or `1d`.
            - A size or duration without a unit has the unit that its description names.
            - Keywords are accepted in any letter case.

            Each command names the access level that it requires. A local command runs only in the node's own shell.
            A signing command uses the node's key, so it also requires an operator. See [Security](security.md).
            """;

    private static BundledCommands bundled;

    @BeforeAll
    static void read() throws Exception {
        bundled = BundledCommands.read();
    }

    @AfterAll
    static void close() throws IOException {
        bundled.close();
    }

    @Test
    void the_reference_matches_the_declarations() throws Exception {
        Map<String, Map<String, String>> scopes = new TreeMap<>();
        for (BundledCommands.Group group : bundled.groups()) {
            String scope = group.commands().scope();
            String heading = "\n## " + scope + "\n"
                    + (group.component().isEmpty()
                            ? ""
                            : "\nThe component `%s` provides these commands.\n".formatted(group.component()));
            for (Command command : group.commands().commands()) {
                scopes.computeIfAbsent(heading, key -> new TreeMap<>()).put(command.name(), entry(scope, command));
            }
        }
        var page = new StringBuilder(HEAD);
        scopes.forEach((heading, entries) -> page.append(heading).append(String.join("", entries.values())));

        if (Boolean.getBoolean("api.record")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/commands.md is out of date: generate it with -Dapi.record=true")
                .isEqualTo(page.toString());
    }

    @Test
    void each_command_has_a_summary_descriptions_and_an_example_that_parses() {
        List<String> violations = new ArrayList<>();
        bundled.lists()
                .forEach(list -> list.commands()
                        .forEach(command -> violations.addAll(DeclarationRules.violations(list.scope(), command))));

        assertThat(bundled.lists()).flatExtracting(CommandList::commands).hasSizeGreaterThan(200);
        assertThat(violations).isEmpty();
    }

    @Test
    void a_declaration_that_breaks_the_conventions_is_reported() {
        Command careless = Command.named("peers", "Who is connected")
                .option("--limit N", ValueType.integer(1), "")
                .example("--limit many")
                .runs(a -> "");

        assertThat(DeclarationRules.violations("p2p", careless))
                .satisfiesExactly(
                        first -> assertThat(first).contains("does not start with a known verb"),
                        second -> assertThat(second).contains("--limit needs a description"),
                        third -> assertThat(third).contains("the example `mycelium p2p peers --limit many` fails"));
    }

    @Test
    void no_alias_hides_another_command() {
        List<String> names = new ArrayList<>();
        for (CommandList list : bundled.lists()) {
            for (Command command : list.commands()) {
                names.add(list.scope() + " " + command.name());
                command.declaration().aliases().forEach(alias -> names.add(list.scope() + " " + alias));
            }
        }
        assertThat(names).doesNotHaveDuplicates();
    }

    private static String entry(String scope, Command command) {
        String access =
                command.access().text() + (command.local() ? ", local" : "") + (command.usesKey() ? ", signing" : "");
        var text = new StringBuilder();
        for (CommandHelp page : CommandHelp.of(scope, command).pages()) {
            Declaration declaration = page.command().declaration();
            text.append(
                    "\n### %s\n\n%s.\n".formatted(page.path(), page.command().summary()));
            text.append(declaration.details().isEmpty() ? "" : declaration.details() + "\n");
            text.append("\nUsage: `%s`. Access: %s.\n".formatted(page.usage(), access));
            if (!declaration.aliases().isEmpty()) {
                text.append("Also named `%s`.\n".formatted(String.join("`, `", declaration.aliases())));
            }
            text.append(declaration.arguments().isEmpty() && page.options().isEmpty() ? "" : "\n");
            Stream.concat(declaration.arguments().stream(), page.options().stream())
                    .forEach(parameter -> text.append(
                            "- `%s`: %s.\n".formatted(CommandHelp.label(parameter), CommandHelp.describe(parameter))));
            page.examples().forEach(example -> text.append("\nExample: `%s`\n".formatted(example)));
        }
        return text.toString();
    }
}
