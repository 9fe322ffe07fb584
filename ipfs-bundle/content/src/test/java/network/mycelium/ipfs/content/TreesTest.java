package network.mycelium.ipfs.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.unixfs.Chunking;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random folders are the same when they are written again: names, bytes, links, permissions and times.
class TreesTest {
    @TempDir
    private Path folder;

    private TestContent node;

    @BeforeEach
    void open() {
        node = new TestContent(folder.resolve("node"));
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static String name(Random random) {
        String letters = "abcXYZ019 -_.äß漢😀'\"$*\\\n";
        int[] code = letters.codePoints().toArray();
        var name = new StringBuilder();
        for (int i = random.nextInt(1, random.nextInt(8) == 0 ? 60 : 9); i > 0; i--) {
            name.appendCodePoint(code[random.nextInt(code.length)]);
        }
        return name.chars().allMatch(c -> c == '.') ? "x" + name : name.toString();
    }

    private static void fill(Path into, Random random, int depth) throws IOException {
        Files.createDirectory(into);
        for (int i = random.nextInt(6); i > 0; i--) {
            Path one = into.resolve(name(random));
            if (Files.exists(one, LinkOption.NOFOLLOW_LINKS)) {
                continue;
            }
            switch (random.nextInt(5)) {
                case 0 -> Files.createSymbolicLink(one, Path.of(name(random)));
                case 1, 2 -> {
                    if (depth < 5) {
                        fill(one, random, depth + 1);
                    }
                }
                default -> {
                    byte[] bytes = new byte[random.nextInt(random.nextInt(4) == 0 ? 700_000 : 2_000)];
                    random.nextBytes(bytes);
                    Files.write(one, bytes);
                    Files.setPosixFilePermissions(
                            one, PosixFilePermissions.fromString(random.nextBoolean() ? "rwxr-x---" : "r--r--r--"));
                    Files.setLastModifiedTime(
                            one, FileTime.from(Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000))));
                }
            }
        }
    }

    /// All in a folder, by its path.
    private static Map<String, String> all(Path folder, boolean withMetadata) throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String what = Files.isSymbolicLink(file)
                        ? "-> " + Files.readSymbolicLink(file)
                        : Files.isDirectory(file) ? "folder" : HexFormat.of().formatHex(Files.readAllBytes(file));
                if (withMetadata && !Files.isSymbolicLink(file)) {
                    what += " " + PosixFilePermissions.toString(Files.getPosixFilePermissions(file)) + " "
                            + Files.getLastModifiedTime(file);
                }
                all.put(folder.relativize(file).toString(), what);
            }
        }
        return all;
    }

    private static void tar(Path folder, Object... words) throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of("tar"), Stream.of(words).map(Object::toString))
                .toList();
        Process tar = new ProcessBuilder(command)
                .directory(folder.toFile())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
    }

    /// The same folder, by way of an archive.
    private Entry addedByTar(Path from, AddOptions options) throws IOException, InterruptedException {
        Path archive = Files.createTempFile(folder, "packed", ".tar");
        // Only this format has parts of seconds.
        tar(from, options.modified() ? "--format=posix" : "--format=gnu", "-cf", archive, ".");
        try (Adding adding = node.content.add(options, AddListener.NONE);
                InputStream in = Files.newInputStream(archive)) {
            return adding.tar(in);
        }
    }

    @Test
    void random_folders_are_the_same_when_they_are_written_again() {
        Seeds.each(12, seed -> {
            var random = new Random(seed);
            Path from = folder.resolve("from" + seed);
            Path to = folder.resolve("to" + seed);
            boolean withMetadata = random.nextBoolean();
            AddOptions options = AddOptions.of(random.nextBoolean() ? Profile.V1_2025 : Profile.V0_2015)
                    .withHidden(true)
                    .withMetadata(withMetadata, withMetadata)
                    .withChunking(Chunking.parse(random.nextBoolean() ? "fastcdc-16384" : "size-100000"));
            try {
                fill(from, random, 0);
                Entry root = node.content.add(from, options);
                assertThat(addedByTar(from, options)).isEqualTo(root);
                try (Reading reading = node.content.read(Duration.ZERO)) {
                    assertThat(reading.writeTo(root.cid(), to)).isEmpty();
                    assertThat(all(to, withMetadata)).isEqualTo(all(from, withMetadata));
                    Path unpacked = Files.createDirectory(folder.resolve("tar" + seed));
                    try (OutputStream tar = Files.newOutputStream(folder.resolve(seed + ".tar"))) {
                        reading.writeTar(root.cid(), "tree", tar);
                    }
                    tar(unpacked, "--warning=no-timestamp", "-xf", folder.resolve(seed + ".tar"));
                    assertThat(all(unpacked.resolve("tree"), false)).isEqualTo(all(from, false));
                }
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }
}
