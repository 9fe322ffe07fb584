package network.mycelium.node.command;

import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.ACCESS;
import static network.mycelium.node.command.ValueType.HOST_PORT;
import static network.mycelium.node.command.ValueType.KEY_VALUE;
import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.LOCATION;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.decimal;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.keyword;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.node.TestCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandBuilderTest {
    private static final Command SCALE = Command.named("scale", "Set the number of replicas")
            .argument("DEPLOYMENT[/REPLICA]", "The deployment")
            .argument("[N]", integer(0, 1000).or("all").orElse(1), "Number of replicas")
            .option("--memory SIZE", SIZE_MIB, "Memory")
            .option("--cpus|--processors N", decimal(0, 64), "CPUs")
            .option("--wait DURATION", duration(SECONDS).between("0", "1d").orElse("5m"), "Timeout")
            .option("--hours DURATION", duration(HOURS), "Lifetime")
            .option("--update STRATEGY", keyword("rolling", "blue-green"), "Strategy")
            .option("--access LEVEL", ACCESS, "Access")
            .option("--set KEY=VALUE...", KEY_VALUE, "Variable")
            .option("--labels KEY=VALUE,...", KEY_VALUES, "Labels")
            .option("--to HOST:PORT", HOST_PORT, "Address")
            .option("--key FILE", PATH, "Key")
            .option("--follow|-f", "Follow")
            .runs(a -> a.text("N"));

    private static final Command PIN = Command.named("pin", "Manage pins")
            .alias("pins")
            .option("--force", "Force")
            .subcommand(Command.named("add", "Add pins")
                    .argument("SOURCE...", LOCATION, "Sources")
                    .argument("NAME", "Name")
                    .requiredOption("--key KEY", ValueType.TEXT, "Key")
                    .runs(a -> a.all("SOURCE").size() + " as " + a.text("NAME")))
            .subcommand(Command.named("ls", "List pins").alias("list").runs(a -> a.word(0) + a.has("--force")))
            .build();

    private static Arguments parse(Command command, String line) {
        List<String> words = line.isEmpty() ? List.of() : List.of(line.split(" "));
        return Arguments.parse(command, words, InputStream.nullInputStream(), Path.of("/home/ada"));
    }

    @Test
    void types_parse_values_as_people_write_them() {
        Arguments a = parse(
                SCALE,
                "web ALL --memory=1.5g --processors 0.5 --wait 1h30m --update Blue-Green --access READ_ONLY -f"
                        + " --set=a=1,2 --set b= --labels x=1,y=2 --to [::1]:80 --key my.key");

        assertThat(a.words()).containsExactly("web", "all");
        assertThat(a.is("N", "all")).isTrue();
        assertThat(a.size("--memory")).isEqualTo(1536L << 20);
        assertThat(a.number("--memory")).isEqualTo(1536);
        assertThat(a.decimal("--cpus")).isEqualTo(0.5);
        assertThat(a.duration("--wait")).isEqualTo(Duration.ofMinutes(90));
        assertThat(a.number("--wait", 0)).isEqualTo(5400);
        assertThat(a.text("--update")).isEqualTo("blue-green");
        assertThat(a.get("--access", Access.class)).isEqualTo(Access.READ_ONLY);
        assertThat(a.pairs("--set")).isEqualTo(Map.of("a", "1,2", "b", ""));
        assertThat(a.pairs("--labels")).isEqualTo(Map.of("x", "1", "y", "2"));
        assertThat(a.address("--to").getHostString()).isEqualTo("::1");
        assertThat(a.file("--key")).isEqualTo(Path.of("/home/ada/my.key"));
        assertThat(a.has("--follow")).isTrue();
    }

    @Test
    void bare_numbers_keep_their_unit_and_defaults_do_not_count_as_given() {
        Arguments a = parse(SCALE, "--memory 512 --hours 2 --key - -- -f");

        assertThat(a.size("--memory")).isEqualTo(512L << 20);
        assertThat(a.duration("--hours")).isEqualTo(Duration.ofHours(2));
        assertThat(a.text("--key")).isEqualTo("-");
        assertThat(a.text("DEPLOYMENT")).isEqualTo("-f");
        assertThat(a.number("N")).isEqualTo(1);
        assertThat(a.number("--wait")).isEqualTo(300);
        assertThat(a.has("--wait")).isFalse();
        assertThatThrownBy(() -> a.text("--update")).hasMessage("Missing option --update.");
        assertThatThrownBy(() -> parse(SCALE, "web --hours 90m").number("--hours"))
                .hasMessage("Invalid --hours \"90m\": expected a whole number of hours.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | Missing argument DEPLOYMENT.
            web 1 2             | Too many arguments: expected none after N.
            -n web 2            | Unknown option -n.
            web 1001            | Invalid N "1001": expected an integer from 0 to 1000, or all.
            web --memroy=1      | Unknown option --memroy. Did you mean --memory?
            web --follow=1      | Option --follow takes no value.
            web --wait          | Option --wait requires a value.
            web --wait 2d       | Invalid --wait "2d": expected a duration from 0 to 1d.
            web --hours 1h3     | Invalid --hours "1h3": expected a duration such as 90s, 1h30m or 1d.
            web --memory lots   | Invalid --memory "lots": expected a size such as 512M or 1.5G.
            web --processors NaN| Invalid --processors "NaN": expected a number from 0 to 64.
            web --update roling | Invalid --update "roling": expected one of rolling, blue-green. Did you mean rolling?
            web --to host:99999 | Invalid --to "host:99999": expected HOST:PORT.
            web --labels a=1,b  | Invalid --labels "a=1,b": expected KEY=VALUE.
            """)
    void errors_name_the_argument(String line, String message) {
        assertThatThrownBy(() -> parse(SCALE, line))
                .isInstanceOf(UsageException.class)
                .hasMessage(message);
    }

    @Test
    void a_group_runs_the_handler_of_the_subcommand() {
        var shell = new TestCommands(() -> CommandList.of("ipfs", PIN));

        assertThat(shell.run("ipfs", "pins", "LIST", "--force").out()).isEqualTo("lstrue\n");
        assertThat(shell.run("ipfs", "pin", "add", "a", "b", "c", "--key", "k").out())
                .isEqualTo("2 as c\n");
        assertThat(shell.run("ipfs", "pin").err()).isEqualTo("Missing subcommand: expected one of add, ls.");
        assertThat(shell.run("ipfs", "pin", "ad").err()).endsWith("Did you mean add?");
        assertThat(shell.run("ipfs", "pin", "add", "a", "b").err()).isEqualTo("Missing option --key.");
        assertThat(shell.run("ipfs", "pin", "ls", "--key", "k").err()).isEqualTo("Option --key does not apply to ls.");
    }

    @Test
    void a_short_alias_takes_its_value_and_is_not_read_within_one() {
        Command run = Command.named("run", "Run")
                .argument("[NAME]", "Name")
                .option("--env|-e VARIABLE...", "Variable")
                .option("--command ARG...", "Command")
                .runs(_ -> "");

        Arguments given = parse(run, "-e A=1 web --env B=2 -e=C=3 --command -e");

        assertThat(given.all("--env")).containsExactly("A=1", "B=2", "C=3");
        assertThat(given.all("--command")).containsExactly("-e");
        assertThat(given.text("NAME")).isEqualTo("web");
        assertThatThrownBy(() -> parse(run, "web -e")).hasMessage("Option -e requires a value.");
    }

    @Test
    void usage_counts_and_locality_are_derived() {
        assertThat(PIN.usage()).isEqualTo("add SOURCE... NAME --key KEY [--force] | ls [--force]");
        assertThat(PIN.local()).isTrue();
        assertThat(SCALE.local()).isFalse();
        assertThat(SCALE.least()).isEqualTo(1);
        assertThat(SCALE.valued()).contains("--cpus", "--processors");
        assertThat(SCALE.usage()).contains("[N] [--memory SIZE] [--cpus N]", "[--set KEY=VALUE ...]", "[--follow]");
    }
}
