package network.mycelium.capsules.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.wasm.TestNode.Finished;
import network.mycelium.capsules.wasm.TestNode.Outcome;
import network.mycelium.files.Sha256;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs as the usual compilers build them.
@Tag("slow")
class CompiledLanguagesTest {
    @TempDir
    Path temp;

    private TestNode node;
    private Toolchains toolchains;
    private Path books;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(temp);
        toolchains = new Toolchains(temp);
        books = temp.resolve("in/books");
        Files.createDirectories(books.resolve("empty"));
        Files.createDirectories(books.resolve("old books"));
        Files.writeString(books.resolve("b.txt"), "the fungus feeds the tree\n".repeat(500));
        Files.writeString(books.resolve("old books/a.txt"), "The tree feeds a Pilz, naïvely");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Path build(String source) throws Exception {
        Optional<Path> module = toolchains.build(source);
        assumeTrue(module.isPresent(), "a WASI compiler for " + source + " is not installed");
        return module.orElseThrow();
    }

    private Outcome assertSameAsWasmtime(Path module, String... arguments) throws Exception {
        assumeTrue(toolchains.python().isPresent(), "the Python package wasmtime is not installed");
        Outcome ours = node.job(module)
                .input("books", books)
                .arguments(arguments)
                .run()
                .outcome();
        Outcome theirs = toolchains.wasmtime(module, temp, 1, arguments).outcome();
        assertThat(ours.out()).isEqualTo(theirs.out());
        assertThat(ours).isEqualTo(theirs);
        return ours;
    }

    private Outcome assertOneOutcome(Path module, String... arguments) throws Exception {
        Set<List<Object>> outcomes = new HashSet<>();
        Finished run = null;
        for (int i = 0; i < 100; i++) {
            run = node.job(module)
                    .input("books", books)
                    .arguments(arguments)
                    .submitter("" + i / 90)
                    .run();
            outcomes.add(List.of(run.outcome(), run.result().fuel()));
        }
        assertThat(outcomes).hasSize(1);
        assertThat(run.outcome().exitCode()).isZero();
        return run.outcome();
    }

    @Test
    void the_file_calls_of_c_behave_as_in_wasmtime() throws Exception {
        assumeTrue(
                StandardCharsets.UTF_8.name().equals(System.getProperty("sun.jnu.encoding")),
                "the locale is not UTF-8");
        Outcome outcome = assertSameAsWasmtime(build("files.c"), "two words", "", "é");
        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.files()).containsOnlyKeys("b/", "b/empty/", "b/moved é");
    }

    @Test
    void c_computes_as_in_wasmtime() throws Exception {
        Path module = build("kernels.c");
        byte[] data = new byte[1 << 20];
        for (int i = 0; i < data.length; i++) {
            data[i] = (byte) (i % 251);
        }
        assertThat(assertSameAsWasmtime(module, "sha256", "1").out()).isEqualTo(Sha256.of(data) + "\n");
        assertSameAsWasmtime(module, "matrix", "80");
    }

    @Test
    void a_hundred_runs_of_c_give_one_outcome() throws Exception {
        assertThat(assertOneOutcome(build("varying.c")).out()).contains("slept 3600 s", "NaN 7ff8000000000000");
    }

    @Test
    void rust_behaves_as_in_wasmtime() throws Exception {
        Outcome outcome = assertSameAsWasmtime(build("words.rs"), "/in/books");
        assertThat(outcome.exitCode()).isEqualTo(4);
        assertThat(outcome.files()).containsOnlyKeys("report/", "report/words.txt");
    }

    @Test
    void go_gives_one_outcome_in_a_hundred_runs_and_behaves_as_in_wasmtime() throws Exception {
        Path module = build("words.go");
        assertOneOutcome(module, "/in/books", "varying");
        assertThat(assertSameAsWasmtime(module, "/in/books").out()).startsWith("the 1000\n");
    }
}
