package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Symlinks;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The genuine `ipfs`, by its option `--api`. It is taken from `-Dipfs.program=PATH`, else from the PATH;
/// `-Ppeers` installs it.
@Tag("slow")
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

    private static Optional<String> program() throws IOException {
        String given = System.getProperty("ipfs.program", "");
        if (!given.isEmpty()) {
            return Optional.of(given);
        }
        if (Boolean.getBoolean("peers")) {
            Process installer = new ProcessBuilder("../../scripts/kubo", "../../itests/target/peers/kubo")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(installer.getInputStream().readAllBytes(), UTF_8);
            assertThat(installer.onExit().join().exitValue()).as(output).isZero();
            return Optional.of(output.lines().toList().getLast());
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
        return run(input, command);
    }

    /// Kubo with a repository of its own and without a network, for comparison.
    private String kubo(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(program, "--offline"));
        command.addAll(List.of(arguments));
        Result result = run(new byte[0], command);
        assertThat(result.status()).as("%s: %s", command, result.errors()).isZero();
        return result.text();
    }

    private Result run(byte[] input, List<String> command) throws Exception {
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
    void each_option_that_kubo_lists_is_honoured_or_refused() throws Exception {
        Map<String, Set<String>> kubos = new HashMap<>();
        for (String line : kubo("commands", "--flags").lines().toList()) {
            String path =
                    line.replaceFirst(" --.*", "").replaceFirst("^ipfs ?", "").replace(' ', '/');
            Set<String> options = kubos.computeIfAbsent(path, any -> new HashSet<>());
            if (line.contains(" --")) {
                options.add(Arrays.stream(line.split(" / "))
                        .map(form -> form.replaceFirst(".* -+", ""))
                        .collect(Collectors.joining("|")));
            }
        }
        // Names of older releases.
        kubos.get("dag/put").remove("input-codec");
        kubos.get("dag/put").addAll(List.of("input-codec|input-enc", "format"));
        // Inherited from refs, with defaults.
        kubos.get("refs/local").addAll(List.of("format", "max-depth"));
        var node = new RpcNode(
                content.content, content.store, content.store.pins(), content.host, Names.NONE, "", Duration.ZERO);
        for (Endpoint ours : new Rpc(node, RpcAccess.LOCAL, MfsTarget.NONE, List.of()).endpoints()) {
            assertThat(Stream.concat(ours.options().stream(), ours.unsupported().stream()))
                    .as(ours.path())
                    .containsExactlyInAnyOrderElementsOf(kubos.get(ours.path()));
        }
    }

    @Test
    void options_give_what_they_give_in_kubo() throws Exception {
        String script = """
                mkdir -p tree/empty tree/hollow/inner tree/sticky; cd tree; seq 3000 > numbers; ln -s /outside link
                echo a > "$(printf 'caf\\351')"; echo b > "$(printf 'caf\\350')"; echo c > sticky/setuid
                chmod 4755 sticky/setuid; chmod 1777 sticky
                """;
        assertThat(run(new byte[0], List.of("sh", "-ec", script)).status()).isZero();
        kubo("init", "--profile=test", "--empty-repo");
        kubo("config", "profile", "apply", "unixfs-v1-2025");
        String root = "";
        for (String options : List.of(
                "--empty-dirs=false",
                "--hash=blake3 --chunker=size-100 --max-file-links=7",
                "--hash=blake2b-256 -w",
                "--mode=420 --mtime=5 --mtime-nsecs=6 --raw-leaves=false",
                "--preserve-mode --preserve-mtime --raw-leaves=false")) {
            String[] words = ("add -rQ tree " + options).split(" ");
            root = ipfs(words);
            assertThat(root).as(options).isEqualTo(kubo(words));
        }
        for (String command : List.of(
                "ls --long " + root,
                "ls --long " + root + "/sticky",
                "refs -r -u " + root,
                "pin ls -t indirect",
                "pin ls --cid-base base36")) {
            assertThat(ipfs(command.split(" ")).lines())
                    .as(command)
                    .containsExactlyInAnyOrderElementsOf(
                            kubo(command.split(" ")).lines().toList());
        }

        // The node's own commands keep the bytes of names, too.
        String plain = kubo("add", "-rQ", "tree");
        Cid own =
                content.content.add(folder.resolve("tree"), AddOptions.DEFAULT).cid();
        assertThat(own).hasToString(plain);
        try (Reading reading = content.content.read(Duration.ZERO)) {
            reading.writeTo(own, folder.resolve("written"), Symlinks.ALL, bytes -> {});
        }
        ipfs("get", plain, "-o", "copy");
        assertThat(List.of(kubo("add", "-rQ", "copy"), kubo("add", "-rQ", "written")))
                .containsOnly(plain);
    }

    @Test
    void pins_and_garbage_are_handled_as_in_kubo() throws Exception {
        String file = run(new byte[3_000_000], "add", "-Q", "--pin=false").text();
        ipfs("pin", "add", "-r=false", file);
        ipfs("pin", "add", "--progress", file);
        assertThat(run(new byte[0], "pin", "rm", "-r=false", file).errors()).contains("pinned recursively");
        assertThat(ipfs("repo", "gc")).isEmpty();
        List<String> blocks = ipfs("refs", "local").lines().toList();
        ipfs("pin", "rm", file);
        assertThat(ipfs("repo", "gc", "-q").lines()).hasSize(3).containsExactlyInAnyOrderElementsOf(blocks);
        assertThat(ipfs("id", "--peerid-base=base36", "-f=<id>")).startsWith("k51");
    }

    @Test
    void an_error_in_mid_stream_fails_the_command() throws Exception {
        Cid missing = Block.of(Multicodec.RAW, new byte[1]).cid();
        Cid root = content.directory(Map.of("a", content.file(new byte[500_000]), "b", new Entry(missing, 1, 1)))
                .cid();
        assertThat(run(new byte[0], "--offline", "get", root.toString()).status())
                .isEqualTo(1);
        assertThat(run(new byte[0], "--offline", "dag", "export", root.toString())
                        .status())
                .isEqualTo(1);
        Result refs = run(new byte[0], "--offline", "refs", root.toString());
        assertThat(refs.status()).isEqualTo(1);
        assertThat(refs.errors()).contains(missing + " is not on this node");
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
        assertThat(run(new byte[0], "p2p", "ls").errors()).contains("not found");
    }
}
