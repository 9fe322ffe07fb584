package network.mycelium.capsules.core.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsule;
import network.mycelium.libp2p.core.keys.KeyType;
import network.mycelium.libp2p.core.keys.PublicKey;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compiles the C header, and compares it with the Java codec.
@Tag("slow")
class CapsuleHeaderTest {
    private static final HexFormat HEX = HexFormat.of();

    @TempDir
    private static Path directory;

    @BeforeAll
    static void compile() throws Exception {
        Assumptions.assumeTrue(
                Stream.of(System.getenv("PATH").split(":", -1)).anyMatch(bin -> Files.isExecutable(Path.of(bin, "cc"))),
                "cc is not installed");
        for (String name : List.of("mycelium_capsule.h", "capsule_test.c")) {
            try (InputStream in = CapsuleHeaderTest.class.getResourceAsStream(CapsuleCodecTest.RESOURCES + name)) {
                Files.copy(in, directory.resolve(name));
            }
        }
        String options = "-std=c99 -pedantic -Wall -Wextra -Wconversion -Werror " + System.getProperty("cflags", "-O1");
        run(List.of(), "sh", "-c", "cc " + options + " -o capsule_test capsule_test.c");
    }

    private static List<String> run(List<String> input, String... command) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(Files.write(directory.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor()).as(() -> read(output).toString()).isZero();
        return read(output);
    }

    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> parse(List<byte[]> blocks) throws Exception {
        List<String> lines = run(blocks.stream().map(HEX::formatHex).toList(), "./capsule_test", "read");
        assertThat(lines).hasSameSizeAs(blocks);
        return lines;
    }

    private static boolean verifies(String line) {
        String[] fields = line.split(" ", -1);
        return !line.equals("refused")
                && new PublicKey(KeyType.ED25519, HEX.parseHex(fields[0]))
                        .verify(HEX.parseHex(fields[1]), HEX.parseHex(fields[2]));
    }

    @Test
    void it_reads_each_valid_vector() throws Exception {
        for (Capsule capsule : CapsuleCodecTest.examples().values()) {
            String line = parse(List.of(capsule.encoded())).getFirst();
            String parents = capsule.parents().stream()
                    .map(id -> " " + HEX.formatHex(id.hash().digest()) + ";")
                    .collect(Collectors.joining());
            assertThat(verifies(line)).isTrue();
            assertThat(line)
                    .startsWith(HEX.formatHex(CapsuleCodec.publicKey(capsule.signer())))
                    .endsWith(HEX.formatHex(capsule.body().kind().getBytes(UTF_8)) + " "
                            + TestCapsules.TIME.toEpochMilli() + parents);
        }
    }

    @Test
    void it_accepts_no_mutation_and_no_float() throws Exception {
        Map<String, byte[]> invalid = CapsuleCodecTest.counterexamples();
        List<byte[]> blocks = new ArrayList<>(List.of(invalid.get("float"), invalid.get("time-as-text")));
        byte[] original = CapsuleCodecTest.examples().get("merge").encoded();
        var random = new Random(Seeds.first());
        for (int i = 0; i < Seeds.rounds(10_000); i++) {
            blocks.add(Mutations.of(original, random));
        }
        assertThat(parse(blocks)).noneMatch(CapsuleHeaderTest::verifies);
    }

    @Test
    void it_writes_the_same_bytes_as_a_node() throws Exception {
        Capsule parent = CapsuleCodecTest.examples().get("version");
        Capsule expected = TestCapsules.sign(1, "", TestCapsules.version("sensor", "21.5"), parent);
        String block = HEX.formatHex(expected.encoded());
        String key = HEX.formatHex(CapsuleCodec.publicKey(expected.signer()));
        String signature = block.substring(block.length() - 128);
        List<String> lines = run(
                List.of(),
                "./capsule_test",
                "write",
                key,
                HEX.formatHex(TestCapsules.content("21.5").bytes()),
                HEX.formatHex(parent.id().hash().digest()),
                signature);
        assertThat(verifies(key + " " + lines.getFirst() + " " + signature)).isTrue();
        assertThat(lines.getLast()).isEqualTo(block);
    }
}
