package network.mycelium.containers.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mycelium.containers.images.document.DocumentReader;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.unpack.LowerLayers;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.containers.images.unpack.Unpacker;
import network.mycelium.files.FileTrees;
import network.mycelium.testing.Seeds;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever comes is read or refused: never another exception, and nothing outside of its folder. Longer by
/// `-Dmutations=N`.
class FuzzTest {
    private static final int ROUNDS = 2_000;
    private static final String DIGEST = "sha256:" + "ab".repeat(32);
    private static final List<String> DOCUMENTS = List.of(
            "{\"schemaVersion\":2,\"mediaType\":\"%s\",\"config\":{\"mediaType\":\"a\",\"digest\":\"%s\",\"size\":3},\"layers\":[]}"
                    .formatted(MediaTypes.MANIFEST, DIGEST),
            "{\"schemaVersion\":2,\"manifests\":[{\"mediaType\":\"a\",\"digest\":\"%s\",\"size\":3,\"platform\":{\"os\":\"linux\"}}]}"
                    .formatted(DIGEST),
            "{\"os\":\"linux\",\"config\":{\"Env\":[\"A=b\"],\"Cmd\":[\"x\"],\"Volumes\":{\"/a\":{}}},\"rootfs\":{\"diff_ids\":[\"%s\"]}}"
                    .formatted(DIGEST));

    @TempDir
    Path home;

    private final Random random = new Random(Seeds.first());
    private final int rounds = Seeds.rounds("mutations", ROUNDS);

    private byte[] damaged(byte[] sound) {
        byte[] bytes = sound.clone();
        for (int i = 0; i <= random.nextInt(4); i++) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] = (byte) random.nextInt();
                case 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> bytes[at] = (byte) "0123456789[]{},:\"-ne/.".charAt(random.nextInt(22));
                default -> {
                    int from = random.nextInt(bytes.length);
                    int length = random.nextInt(Math.min(64, bytes.length - Math.max(at, from)) + 1);
                    System.arraycopy(sound, from, bytes, at, length);
                }
            }
        }
        return random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
    }

    @Test
    void documents() {
        for (int i = 0; i < rounds; i++) {
            byte[] json = damaged(DOCUMENTS.get(i % DOCUMENTS.size()).getBytes(UTF_8));
            read(json, () -> DocumentReader.read(json, ""));
            read(json, () -> DocumentReader.config(json));
            read(json, () -> DocumentReader.saved(json));
        }
    }

    @Test
    void names() {
        for (int i = 0; i < rounds; i++) {
            var name = new String(damaged(("host.a:5000/b/c-d:tag@" + DIGEST).getBytes(UTF_8)), UTF_8);
            try {
                Reference reference = Reference.parse(name);
                if (!Reference.parse(reference.toString()).equals(reference)) {
                    throw new AssertionError(name + " is read as something else when it is read again");
                }
            } catch (IllegalArgumentException e) {
                // Refused, as most of them are.
            }
        }
    }

    @Test
    void archives() throws IOException {
        byte[] sound = new TarMaker()
                .folder("a/")
                .file("a/b", "hello")
                .symlink("a/c", "b")
                .link("a/d", "a/b")
                .pax("path=a/long", "SCHILY.xattr.user.x=1", "mtime=1.5")
                .file("short", "x")
                .symlink("up", "../outside")
                .file("a/.wh.e", "")
                .bytes();
        var rules = new UnpackRules(100, 50, 1 << 20, true);
        Path outside = home.resolve("outside");
        for (int i = 0; i < rounds / 4; i++) {
            Path layer = Files.createDirectory(home.resolve("layer"));
            byte[] archive = damaged(sound);
            read(
                    archive,
                    () -> Unpacker.unpack(
                            new ByteArrayInputStream(archive), layer, LowerLayers.NONE, rules, bytes -> {}));
            if (Files.exists(outside)) {
                throw new AssertionError("A layer got out: " + HexFormat.of().formatHex(archive));
            }
            FileTrees.delete(layer);
        }
    }

    private interface Reading {
        Object read() throws IOException;
    }

    private static void read(byte[] input, Reading reading) {
        try {
            reading.read();
        } catch (IOException e) {
            // Refused, as most of them are.
        } catch (RuntimeException e) {
            throw new AssertionError("Not refused but failed on: " + new String(input, UTF_8), e);
        }
    }
}
