package network.mycelium.capsules.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.wasm.TestNode.Outcome;
import network.mycelium.node.TestCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WasmComponentTest {
    @TempDir
    Path temp;

    private TestNode node;
    private TestCommands commands;
    private Path sample;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(temp);
        commands = new TestCommands(node.component);
        sample = temp.resolve("count.wasm");
        assertThat(commands.run("wasm", "sample", sample.toString()).out()).contains("Wrote count.wasm.");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void the_sample_counts_the_words_of_files_and_directories() throws Exception {
        Path books = temp.resolve("books");
        Files.createDirectories(books.resolve("empty"));
        Files.createDirectories(books.resolve("old books"));
        Files.writeString(books.resolve("a.txt"), " one\ttwo\r\nthrée");
        Files.writeString(books.resolve("old books/long"), "word of seven\n".repeat(10_000));
        TestNode.Job job = node.job(sample).input("books", books);

        var all = new Outcome(0, "30003 words\n", "", Map.of("counts.json", "{\"files\":2,\"words\":30003}\n"));
        assertThat(job.run().outcome()).isEqualTo(all);
        for (String path : new String[] {"/in", "/in/", "/in/books", "/in/books/"}) {
            assertThat(job.arguments(path).run().outcome()).isEqualTo(all);
        }
        assertThat(job.arguments("/in/books/a.txt", "/in/books/empty")
                        .run()
                        .outcome()
                        .out())
                .isEqualTo("3 words\n");
        assertThat(job.arguments("/in/none").run().outcome())
                .isEqualTo(
                        new Outcome(1, "", "Cannot read /in/none. Name a file or a directory under /in.\n", Map.of()));

        assertThat(commands.run("wasm", "status").out()).contains("Workers: 0 busy, 1 idle", "Compiled modules: 1");
        assertThat(commands.run("wasm", "status", "--json").out()).contains("\"idleWorkers\":1");
        assertThat(node.metric("runs_total")).isEqualTo(7);
        assertThat(node.component.look().problems()).isEmpty();
    }

    @Test
    void the_sample_replaces_no_file() {
        assertThat(commands.run("wasm", "sample", sample.toString()).err()).contains("name a new file");
    }

    @Test
    void a_damaged_engine_is_written_again_and_three_versions_stay() throws IOException {
        Path directory = temp.resolve("engines");
        Path jar = Path.of(Engine.store(new byte[] {1}, directory).classPath());
        Files.write(jar, new byte[] {9});
        Engine.store(new byte[] {1}, directory);
        assertThat(jar).hasBinaryContent(new byte[] {1});
        for (byte version = 2; version < 6; version++) {
            Engine.store(new byte[] {version}, directory);
        }
        assertThat(directory.toFile().list()).hasSize(3);
    }

    @Test
    void bad_requests_are_refused_without_a_process() throws Exception {
        var program = new Program.WasmModule(sample);
        assertThat(node.component.check(program)).isEqualTo(program);
        assertThatThrownBy(() -> node.component.check(new Program.ContainerImage("alpine")))
                .isInstanceOf(ProgramException.class);
        assertThatThrownBy(() -> node.job(new byte[] {1, 2, 3}).run())
                .isInstanceOf(ProgramException.class)
                .hasMessageContaining("not a WebAssembly module");
        assertThatThrownBy(() ->
                        node.job(sample).input("data", temp.resolve("none")).run())
                .hasMessageContaining("The input \"data\" is missing");
        assertThatThrownBy(() -> node.job(sample).input("../data", sample).run())
                .hasMessageContaining("cannot name an input");
        assertThatThrownBy(() -> node.job(sample).arguments("x".repeat(1 << 20)).run())
                .hasMessageContaining("exceed 1 MiB");

        Path linked = Files.createDirectory(temp.resolve("linked"));
        Files.createSymbolicLink(linked.resolve("link"), sample);
        assertThatThrownBy(() -> node.job(sample).input("data", linked).run())
                .isInstanceOf(ProgramException.class)
                .hasMessageContaining("/in/data/link is a symbolic link");

        try (var large = new RandomAccessFile(sample.toFile(), "rw")) {
            large.setLength((32 << 20) + 1);
        }
        assertThatThrownBy(() -> node.component.check(program)).hasMessageContaining("exceeds 32 MiB");
        assertThat(node.metric("worker_starts_total")).isZero();
    }
}
