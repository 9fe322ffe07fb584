package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The genuine `ipfs`, by its option `--api`. It is taken from `-Dipfs.program=PATH`, else from the PATH.
class KuboCommandLineTest {
    @TempDir
    Path folder;

    private TestContent content;
    private HttpAccess access;
    private String program;

    private record Result(int status, byte[] out, String errors) {
        private String text() {
            return new String(out, UTF_8).strip();
        }
    }

    private static Optional<String> program() {
        String given = System.getProperty("ipfs.program", "");
        if (!given.isEmpty()) {
            return Optional.of(given);
        }
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(path -> Path.of(path, "ipfs"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    @BeforeEach
    void start() throws IOException {
        Optional<String> found = program();
        assumeTrue(found.isPresent(), "There is no program ipfs in the PATH, nor in -Dipfs.program");
        program = found.get();
        content = new TestContent(folder.resolve("store"));
        access = new HttpAccess(
                HttpSettings.DEFAULT.at(Optional.empty(), HttpSettings.address("127.0.0.1:0")),
                content.content,
                content.store,
                content.store.pins(),
                content.exchange,
                content.host);
    }

    @AfterEach
    void stop() throws IOException {
        if (access != null) {
            access.close();
            content.close();
        }
    }

    private Result run(byte[] input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                program,
                "--api",
                "/ip4/127.0.0.1/tcp/" + access.api().orElseThrow().getPort()));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(folder, "out", "");
        Path errors = Files.createTempFile(folder, "err", "");
        Path in = Files.write(Files.createTempFile(folder, "in", ""), input);
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(errors.toFile());
        builder.environment().put("IPFS_PATH", folder.resolve("repo").toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS))
                    .as("%s ends", command)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readAllBytes(out), Files.readString(errors));
    }

    private String ipfs(String... arguments) throws Exception {
        Result result = run(new byte[0], arguments);
        assertThat(result.status())
                .as("%s: %s", List.of(arguments), result.errors())
                .isZero();
        return result.text();
    }

    private static List<String> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            List<String> all = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                String name = root.relativize(file).toString();
                all.add(Files.isDirectory(file) ? name + "/" : name + " " + Arrays.hashCode(Files.readAllBytes(file)));
            }
            return all;
        }
    }

    @Test
    void a_folder_goes_in_and_comes_out_the_same() throws Exception {
        var random = new Random(Seeds.first());
        Path tree = Files.createDirectories(folder.resolve("tree/sub/empty"))
                .getParent()
                .getParent();
        byte[] large = new byte[3_000_000];
        random.nextBytes(large);
        Files.write(tree.resolve("large"), large);
        Files.writeString(tree.resolve("sub/with spaces & ü+.txt"), "hello");
        Files.write(tree.resolve("sub/nothing"), new byte[0]);

        List<String> added = ipfs("add", "-r", "tree").lines().toList();
        assertThat(added).hasSize(6).last().asString().startsWith("added bafy").endsWith(" tree");
        String root = added.getLast().split(" ")[1];
        assertThat(root).isEqualTo(ipfs("add", "-rQ", "--only-hash", "tree"));
        assertThat(run(new byte[0], "cat", root + "/large").out()).isEqualTo(large);
        assertThat(run(new byte[0], "cat", "-o", "1000000", "-l", "1500000", root + "/large")
                        .out())
                .isEqualTo(Arrays.copyOfRange(large, 1_000_000, 2_500_000));
        assertThat(ipfs("ls", root).lines().toList())
                .hasSize(2)
                .anyMatch(line -> line.matches("bafy\\S+ 3000000 +large"))
                .anyMatch(line -> line.matches("bafy\\S+ - +sub/"));
        ipfs("get", root, "-o", "copy");
        assertThat(tree(folder.resolve("copy"))).isEqualTo(tree(tree));
        ipfs("get", root + "/large", "-o", "large.gz", "-C");
        assertThat(folder.resolve("large.gz")).isNotEmptyFile();
        // The same as every Kubo with its old profile.
        assertThat(run("hello\n".getBytes(UTF_8), "add", "-Q", "--cid-version=0")
                        .text())
                .isEqualTo("QmZULkCELmmk5XNfCgTnCyFgAVxBRBXyDHGGMVoLFLiXEN");
    }

    @Test
    void blocks_values_and_archives_go_both_ways() throws Exception {
        String block = run("data".getBytes(UTF_8), "block", "put").text();
        assertThat(ipfs("block", "get", block)).isEqualTo("data");
        assertThat(ipfs("block", "stat", block)).contains("Key: " + block, "Size: 4");
        String value = run("{\"a\":[1,{\"/\":\"%s\"}]}".formatted(block).getBytes(UTF_8), "dag", "put", "--pin")
                .text();
        assertThat(ipfs("dag", "get", value + "/a/0")).isEqualTo("1");
        assertThat(ipfs("dag", "resolve", value + "/a/1")).isEqualTo(block);
        assertThat(ipfs("refs", "-r", value)).isEqualTo(block);
        assertThat(ipfs("dag", "stat", value)).contains(value, "Unique Blocks: 2");

        Path car = Files.write(
                folder.resolve("x.car"),
                run(new byte[0], "dag", "export", value).out());
        ipfs("pin", "rm", value);
        ipfs("repo", "gc");
        assertThat(run(new byte[0], "--offline", "block", "get", block).status())
                .isNotZero();
        assertThat(ipfs("dag", "import", "--stats", car.toString()))
                .contains("Pinned root", value, "success", "Imported 2 blocks");
        assertThat(ipfs("--offline", "block", "get", block)).isEqualTo("data");
        assertThat(ipfs("pin", "ls", "-t", "recursive")).isEqualTo(value + " recursive");
        assertThat(ipfs("pin", "ls", block)).startsWith(block + " indirect");
        assertThat(run(new byte[0], "block", "rm", block).status()).isNotZero();
        assertThat(ipfs("pin", "verify", "--verbose")).contains(value);
        ipfs("pin", "rm", value);
        ipfs("block", "rm", block);
        assertThat(ipfs("repo", "stat")).contains("NumObjects: 1");
    }

    @Test
    void the_node_tells_who_it_is_and_what_went_wrong() throws Exception {
        assertThat(ipfs("id")).contains(content.host.id().toString(), "mycelium");
        assertThat(ipfs("version")).startsWith("ipfs version ");
        assertThat(ipfs("repo", "version")).isNotEmpty();
        assertThat(ipfs("swarm", "peers")).isEmpty();
        Result missing =
                run(new byte[0], "--offline", "cat", "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku");
        assertThat(missing.status()).isEqualTo(1);
        assertThat(missing.errors()).contains("bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku");
        assertThat(run(new byte[0], "cat", "nonsense").errors()).contains("nonsense");
        // Also while much more is to be sent.
        assertThat(run(new byte[20_000_000], "add", "--trickle").errors())
                .contains("does not offer the option trickle");
        assertThat(run(new byte[0], "files", "ls").errors()).contains("not found");
    }
}
