package network.mycelium.shell.provider.command;

import static network.mycelium.shell.provider.TestShell.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.LoadableCommands.Loadable;
import network.mycelium.node.command.ValueType;
import network.mycelium.shell.provider.TestShell;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the shell derives from the declaration of a command.
class DeclaredCommandsTest {
    @TempDir
    Path home;

    private TestShell shell;

    @BeforeEach
    void start() {
        shell = new TestShell(home);
        shell.add(new Help(shell.context));
        shell.add(() -> CommandList.of(
                "container",
                Command.named("scale", "Set the number of replicas")
                        .alias("resize")
                        .topic("Deployments")
                        .argument("DEPLOYMENT", "The deployment")
                        .option(
                                "--wait DURATION",
                                ValueType.duration(ChronoUnit.SECONDS).orElse("5m"),
                                "Timeout")
                        .option("--spec|--from PATH", ValueType.PATH, "A specification")
                        .access(Access.STANDARD)
                        .example("web --wait 90s")
                        .runs(a -> a.text("DEPLOYMENT") + " " + a.number("--wait")),
                Command.named("image", "Manage images")
                        .topic("Images")
                        .subcommand(Command.named("remove", "Remove an image")
                                .argument("IMAGE", "The tag")
                                .runs(a -> ""))
                        .build()));
    }

    private TestShell.Answer run(String line) {
        return shell.run(OPERATOR, line.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"container scale --help", "help container scale", "help container:resize"})
    void help_describes_each_argument_and_option(String line) {
        assertThat(run(line).out()).isEqualTo("""
                Set the number of replicas

                Usage: container scale DEPLOYMENT [OPTIONS]
                Aliases: resize

                Arguments:
                  DEPLOYMENT  The deployment

                Options:
                  --wait DURATION      Timeout (such as 90s or 2h; a plain number is seconds; default: 5m)
                  --spec, --from PATH  A specification

                Example:
                  mycelium container scale web --wait 90s

                Requires standard access. Add --json for JSON output.
                """);
    }

    @Test
    void a_subcommand_has_its_own_help() {
        assertThat(run("container image --help").out()).contains("Subcommands:\n  remove  Remove an image");
        assertThat(run("container image remove --help").out()).contains("Usage: container image remove IMAGE");
    }

    @Test
    void a_subcommand_has_its_own_help_before_its_component_is_loaded() {
        Command pin = Command.named("pin", "Manage pins")
                .subcommand(Command.named("add", "Add a pin").runs(a -> ""))
                .subcommand(Command.named("ls", "List pins").runs(a -> ""))
                .build();
        var indexed = new Loadable(
                "ipfs",
                Command.of("pin", pin.usage(), pin.summary(), 0, 9),
                "ipfs",
                CommandHelp.of("ipfs", pin).fullText());
        shell.loadable = (scope, name) -> List.of(indexed);

        assertThat(run("ipfs pin ls --help").out())
                .startsWith("List pins\n\nUsage: ipfs pin ls\n")
                .doesNotContain("Add a pin");
        assertThat(run("ipfs pin --help").out()).contains("Subcommands:", "which is not loaded");
    }

    @Test
    void the_list_is_grouped_by_topic() {
        assertThat(run("help container").out()).startsWith("""
                container / Deployments
                  container:scale  standard    Set the number of replicas

                container / Images
                  container:image  full        Manage images
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            container scale        | Missing argument DEPLOYMENT. See `container scale --help`.
            container image remove | Missing argument IMAGE. See `container image remove --help`.
            container scael web    | There is no command container scael. Did you mean `container scale`?
            contaner scale web     | There is no command contaner scale. Did you mean `container scale`?
            scale web              | There is no command scale web. Did you mean `container scale`?
            stauts                 | There is no command stauts. Did you mean `mycelium status`?
            deplyo web             | There is no command deplyo web. Did you mean `mycelium deploy`?
            help contianer         | There is no scope or command contianer. Did you mean `container`?
            """)
    void errors_say_what_is_wrong_and_what_was_probably_meant(String line, String message) {
        assertThat(run(line).exit()).isEqualTo(64);
        assertThat(run(line).err()).startsWith(message);
    }

    @Test
    void an_alias_has_the_access_and_the_audit_record_of_its_command() {
        assertThat(run("container resize web --wait=2m").out()).isEqualTo("web 120\n");
        assertThat(shell.record).singleElement().asString().contains("container:scale web --wait=2m");
        assertThat(shell.run(TestShell.member(Access.READ_ONLY), "container", "resize", "web")
                        .err())
                .contains("container:scale requires standard");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--spec x", "--spec=x", "--from x", "--from=x"})
    void a_remote_caller_cannot_name_a_file_in_any_spelling(String option) {
        assertThat(shell.run(TestShell.member(Access.FULL), ("container scale web " + option).split(" "))
                        .err())
                .contains("names a file on this host");
    }

    @ParameterizedTest
    @CsvSource({
        "--vm /etc/shadow, 1",
        "--vm=../disk, 1",
        "--vm disks/a.QCOW2, 1",
        "--vm debian, 0",
        "--vm=registry.example/debian:12.4, 0"
    })
    void a_remote_caller_can_name_an_image_but_no_path(String option, int exit) {
        shell.add(() -> CommandList.of(
                "vm",
                Command.named("boot", "Boot a VM")
                        .option("--vm IMAGE_OR_PATH", "The disk")
                        .access(Access.STANDARD)
                        .runs(_ -> "")));
        String[] words = ("vm boot " + option).split(" ");

        assertThat(shell.run(TestShell.member(Access.FULL), words).exit()).isEqualTo(exit);
        assertThat(shell.run(OPERATOR, words).exit()).isZero();
    }
}
