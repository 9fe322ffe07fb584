package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Command lines become requests. No test submits one, so all share a node.
class RunOptionsTest {
    private static TestJobNetwork network;
    private static TestJobNetwork.Node node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        network = new TestJobNetwork(directory);
        node = network.start("oak");
        for (String file : List.of("books/a", "year=2026/a", "runs/seed=1", "job:notes")) {
            network.write(file, "text");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        network.close();
    }

    private static JobRequest read(String line) throws JobException, InterruptedException {
        return read("run", line);
    }

    private static JobRequest read(String command, String line) throws JobException, InterruptedException {
        Arguments given = Arguments.parse(
                        new RunCommands(node.jobs).commands().command(command),
                        TestJobs.words(line),
                        InputStream.nullInputStream(),
                        network.files)
                .givenWith(Access.FULL);
        // The holding stays open, so that each file is added only once.
        return new RunOptions(node.jobs, given, node.jobs.pins.holding(), command.equals("run")).read();
    }

    private static Cid key(String options) throws JobException, InterruptedException {
        return TaskSpec.of("", read("program.wasm " + options).body().action()).actionId();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --verify 1       | 268435456  | 1000 | 1000000000000 | 16777216 | 1073741824 | PT1H
            --memory 1024    | 1073741824 | 1000 | 1000000000000 | 16777216 | 1073741824 | PT1H
            --memory 2G      | 2147483648 | 1000 | 1000000000000 | 16777216 | 1073741824 | PT1H
            --cpus 1.005     | 268435456  | 1005 | 1000000000000 | 16777216 | 1073741824 | PT1H
            --fuel 7         | 268435456  | 1000 | 7             | 16777216 | 1073741824 | PT1H
            --max-output 4K  | 268435456  | 1000 | 1000000000000 | 4096     | 4096       | PT1H
            --timeout 90     | 268435456  | 1000 | 1000000000000 | 16777216 | 1073741824 | PT90S
            --timeout 30d    | 268435456  | 1000 | 1000000000000 | 16777216 | 1073741824 | P30D
            """)
    void each_option_changes_its_limit_and_the_others_keep_their_defaults(
            String option, long memory, long milliCpus, long fuel, long printed, long files, Duration time)
            throws Exception {
        assertThat(Actions.limits(read("program.wasm " + option).body().action()))
                .isEqualTo(new RunLimits(memory, milliCpus, fuel, printed, files, time));
    }

    /// Zero would select the default in silence.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--memory 0",
                "--cpus 0",
                "--cpus 0.0001",
                "--cpus NaN",
                "--fuel 0",
                "--max-output 0",
                "--timeout 0",
                "--verify 0"
            })
    void a_limit_of_zero_is_refused(String option) {
        assertThatThrownBy(() -> read("program.wasm " + option))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(TestJobs.words(option).getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            program.wasm -v a                | -v a
            program.wasm a --verify 2 b      | a b
            program.wasm a -- --verify 2 --  | a --verify 2 --
            -- program.wasm --help           | --help
            --image alpine uname -a          | uname -a
            --image alpine                   |
            """)
    void other_words_and_all_after_two_dashes_are_arguments(String line, String arguments) throws Exception {
        assertThat(read(line).body().action().arguments()).isEqualTo(TestJobs.words(arguments));
    }

    @Test
    void the_value_of_a_variable_may_be_empty_or_contain_equals_signs() throws Exception {
        assertThat(read("program.wasm --env A= --env B=x=y").body().action().environment())
                .isEqualTo(Map.of("A", "", "B", "x=y"));
    }

    @ParameterizedTest
    @CsvSource({
        "books/, books, books",
        "./books/., books, books",
        "books/a, a, books/a",
        "data=books, data, books",
        "year=2026, year=2026, year=2026",
        "runs/seed=1, seed=1, runs/seed=1",
        "data=year=2026, data, year=2026",
        "job:notes, job:notes, job:notes"
    })
    void an_input_has_the_given_name_or_that_of_its_file(String input, String name, String file) throws Exception {
        assertThat(read("program.wasm --input " + input).body().action().inputs())
                .isEqualTo(Map.of(name, node.content.cidOf(network.files.resolve(file))));
    }

    @Test
    void a_remote_caller_can_name_a_file_inside_a_cid() throws Exception {
        Cid books = read("program.wasm --input books").body().action().inputs().get("books");
        assertThat(read("submit", "--image alpine --input data=/ipfs/%s/a".formatted(books))
                        .body()
                        .action()
                        .inputs())
                .isEqualTo(Map.of("data", node.content.cidOf(network.files.resolve("books/a"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -v program.wasm                 | Options have two dashes
            program.wasm --cache --no-cache | exclude each other
            --image alpine --fuel 5         | --fuel does not apply
            --image alpine --salt x         | --salt only with --cache
            """)
    void options_that_would_have_no_effect_are_refused(String line, String message) {
        assertThatThrownBy(() -> read(line)).isInstanceOf(UsageException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --input books         | --input books --verify 3 --priority 9 --deadline 1h | true
            --input books         | --input books=./books/                              | true
            --env A=1 --env B=2   | --env B=2 --env A=1                                 | true
            --input books         | --input other=books                                 | false
            --env A=1             | --env A=2                                           | false
            a b                   | b a                                                 | false
            a b                   | ab                                                  | false
            """)
    void the_cache_key_covers_only_what_the_program_sees(String one, String other, boolean isSame) throws Exception {
        assertThat(key(one).equals(key(other))).isEqualTo(isSame);
    }

    @Test
    void a_grant_is_completed_from_the_start_of_its_id_only_if_that_is_unique() throws Exception {
        var request = ResourceRequest.of(Amounts.of(1, 512), Duration.ofHours(1));
        String id = network.market.request(node.id, request).id();
        String start = id.substring(0, 6);
        assertThat(read("program.wasm --grant " + start).grant()).contains(id);

        network.market.request(node.id, request);
        assertThat(read("program.wasm --grant " + start).grant()).contains(start);
    }
}
