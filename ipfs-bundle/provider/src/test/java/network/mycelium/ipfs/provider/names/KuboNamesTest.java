package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.replication.ipns.IpnsKey;
import network.mycelium.ipfs.replication.ipns.IpnsRecord;
import network.mycelium.ipfs.replication.ipns.IpnsRecord.Terms;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs Kubo's command line on its own repository and on our RPC API, and compares. The program is taken from
/// `-Dipfs.program=PATH`, else from the PATH.
@Tag("slow")
class KuboNamesTest {
    @TempDir
    Path directory;

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final List<String> differences = new ArrayList<>();
    private String program;
    private NamesNode node;
    private HttpAccess access;

    private record Result(int status, String out, String errors) {
        String ok() {
            assertThat(status).as(errors).isZero();
            return out.strip();
        }
    }

    @BeforeEach
    void start() throws Exception {
        Optional<String> found = Optional.ofNullable(System.getProperty("ipfs.program"))
                .filter(given -> !given.isEmpty())
                .or(() -> Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .map(path -> Path.of(path, "ipfs"))
                        .filter(Files::isExecutable)
                        .map(Path::toString)
                        .findFirst());
        assumeTrue(found.isPresent(), "There is no program ipfs in the PATH, nor in -Dipfs.program");
        program = found.get();
        node = new NamesNode(network, directory.resolve("node"));
        IpfsNode ipfs = node.node.ipfs;
        access = new HttpAccess(
                HttpSettings.DEFAULT.at(Optional.empty(), HttpSettings.address("127.0.0.1:0")),
                ipfs.content(),
                ipfs.store(),
                ipfs.store().pins(),
                ipfs.exchange(),
                node.node.host,
                node.names.extensions());
        kubo("init --empty-repo --profile=test,unixfs-v1-2025").ok();
    }

    @AfterEach
    void stop() throws Exception {
        if (access != null) {
            access.close();
            node.stop();
        }
        network.close();
    }

    private Result run(String line) throws Exception {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(line.split(" ", -1)));
        Path out = directory.resolve("out");
        Path errors = directory.resolve("errors");
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(errors.toFile());
        builder.environment().put("IPFS_PATH", directory.resolve("repo").toString());
        builder.environment().put("IPFS_TELEMETRY", "off");
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(120, TimeUnit.SECONDS))
                    .as("%s ends", line)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(out, ISO_8859_1), Files.readString(errors));
    }

    private Result kubo(String line) throws Exception {
        return run("--offline " + line);
    }

    private Result ours(String line) throws Exception {
        return run("--api /ip4/127.0.0.1/tcp/%d %s"
                .formatted(access.api().orElseThrow().getPort(), line));
    }

    private void same(String lines) throws Exception {
        for (String line : lines.lines().toList()) {
            Result expected = kubo(line);
            Result actual = ours(line);
            if (expected.status != actual.status || !expected.out.equals(actual.out)) {
                differences.add("%s%n  Kubo: %.900s%n  ours: %.900s".formatted(line, expected, actual));
            }
        }
    }

    private void file(String name, int size) throws IOException {
        byte[] data = new byte[size];
        new Random(size).nextBytes(data);
        Files.write(directory.resolve(name), data);
    }

    @Test
    void the_same_operations_on_files_give_the_same_cids_and_failures() throws Exception {
        file("small", 11);
        file("large", 1_500_000);
        same("""
                files mkdir -p /a/b
                files write --create /a/one small
                files write --create /a/appended small
                files write --offset 11 /a/appended large
                files write --offset 1048570 --count 9 /a/appended small
                files write -e -p /a/c/truncated large
                files write -t /a/c/truncated small
                files cp /a/one /a/replaced
                files write -t /a/replaced large
                files write -e -o 5000000 /a/sparse small
                files write -o 9000000 /a/sparse small
                files write -e --raw-leaves=false /a/wrapped small
                files write -e --count 0 /a/empty small
                files mv /a/one /a/b
                files cp -p /a/b/one /d/e/
                files cp --force /a/wrapped /d/e/one
                files chcid --cid-version 0 /a/c
                files ls -l /a
                files stat --with-local /a/appended
                files read -o 1048565 -n 20 /a/appended
                files rm -r /a/b
                files mkdir /a
                files cp /a/empty /a/sparse
                files read /a
                files write /missing small
                files flush /d""");
        // With a profile, Kubo ignores --cid-version=0.
        kubo("config --json Import {}").ok();
        same("""
                files mkdir --cid-version 0 /a/old
                files write -e --cid-version 0 /a/old/file large
                files write -o 1500100 /a/old/file small
                files write -t /a/old/file small
                files ls -l /a/old""");
        // Kubo 0.40 ignores its profile for the root.
        ours("files chcid --cid-version %d /"
                        .formatted(kubo("files stat /").ok().startsWith("Qm") ? 0 : 1))
                .ok();
        same("files stat /");
        assertThat(differences).isEmpty();

        assertThat(ours("files rm /a").errors).contains("is a directory, use -r");
        assertThat(ours("files stat /missing").errors).contains("file does not exist");
        assertThat(ours("files mkdir --hash blake3 /x").errors).contains("not by blake3");
        ours("files chmod 0750 /a/appended").ok();
        ours("files touch --mtime 1700000000 /a/appended").ok();
        ours("add --pin=false --to-files /a/ small").ok();
        ours("repo gc").ok();
        assertThat(ours("files stat --with-local /a/small").ok()).contains("Size: 11", "100.00%");
        assertThat(ours("files stat /a/appended").ok()).contains("Size: 1500011", "(0750)", "14 Nov 2023");
        assertThat(ours("pin ls").ok()).isEmpty();
        assertThat(ours("files read /a/appended").ok())
                .isEqualTo(kubo("files read /a/appended").ok());
    }

    @Test
    void a_directory_becomes_a_hamt_and_a_block_again_as_in_kubo() throws Exception {
        Path large = Files.createDirectory(directory.resolve("large"));
        String prefix = "n".repeat(200);
        // One block takes 1,048 of these entries.
        for (int i = 1_000; i < 2_048; i++) {
            Files.writeString(large.resolve(prefix + i), "x");
        }
        file("small", 11);
        String cid = kubo("add -rQ large").ok();
        assertThat(ours("add -rQ large").ok()).isEqualTo(cid);
        same("files cp /ipfs/%s /large".formatted(cid));
        List<String> blocks = new ArrayList<>();
        for (String step : List.of("write -e %s1 small", "write -e %s2 small", "rm %s1", "rm %s2", "rm %s1000")) {
            same("files " + step.formatted("/large/" + prefix) + "\nfiles stat /large");
            blocks.add(ours("files stat --format=<childs> /large").ok());
        }
        assertThat(differences).isEmpty();
        assertThat(Integer.parseInt(blocks.get(1))).isLessThanOrEqualTo(256);
        assertThat(blocks.getLast()).isEqualTo("1047");
    }

    @Test
    void kubo_verifies_our_records_and_we_take_its_keys() throws Exception {
        Files.writeString(directory.resolve("page"), "hello");
        String cid = ours("add -Q --pin=false page").ok();
        for (String type : List.of("ed25519", "rsa")) {
            String name = kubo("key gen --type %s %1$s".formatted(type)).ok();
            kubo("key export -o key " + type).ok();
            kubo("key export -o pem --format pem-pkcs8-cleartext " + type).ok();
            assertThat(ours("key import %s key".formatted(type)).ok()).isEqualTo(name);
            assertThat(ours("key import --format pem-pkcs8-cleartext pem-%s pem".formatted(type))
                            .ok())
                    .isEqualTo(name);
            IpnsKey key = node.names.names().keys().get(type);
            assertThat(key.message()).isEqualTo(Files.readAllBytes(directory.resolve("key")));
            assertThat(key.pem()).isEqualTo(Files.readAllBytes(directory.resolve("pem")));

            assertThat(ours("name publish --key %s --ttl 90s %s".formatted(type, cid))
                            .ok())
                    .isEqualTo("Published to %s: /ipfs/%s".formatted(name, cid));
            Files.writeString(directory.resolve("record"), ours("name get " + name).out, ISO_8859_1);
            assertThat(kubo("name inspect --verify %s record".formatted(name)).ok())
                    .contains("Valid: true", "1m30s", "V1+V2");
            same("name inspect --verify %s record\nkey sign --key %s page".formatted(name, type));

            ours("repo gc").ok();
            assertThat(ours("cat /ipns/" + name).ok()).isEqualTo("hello");
            var terms = new Terms("/ipfs/bafkqaaa", 5, Duration.ofDays(1), Duration.ZERO, false);
            Files.write(
                    directory.resolve("newer"),
                    IpnsRecord.sign(key, terms, Instant.now()).toBytes());
            assertThat(kubo("name inspect --verify %s newer".formatted(name)).ok())
                    .contains("Valid: true");
            ours("name put %s newer".formatted(name)).ok();
            assertThat(ours("name put %s record".formatted(name)).errors).contains("must be greater");
            assertThat(ours("name resolve " + name).ok()).isEqualTo("/ipfs/bafkqaaa");
        }
        assertThat(differences).isEmpty();
        String name = ours("key gen fresh").ok();
        ours("key rename fresh site").ok();
        ours("key rm rsa pem-rsa pem-ed25519").ok();
        assertThat(ours("key ls").ok().lines()).containsExactly("self", "ed25519", "site");
        assertThat(ours("name resolve " + name).errors).contains("could not resolve name");
        ours("name publish -Q bafkqaaa").ok();
        assertThat(ours("name resolve").ok()).isEqualTo("/ipfs/bafkqaaa");
        assertThat(ours("pin ls").ok())
                .as("no name points to the page any more")
                .isEmpty();
        assertThat(ours("name publish --allow-delegated bafkqaaa").errors).contains("allow-delegated");
    }
}
