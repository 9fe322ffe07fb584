package network.mycelium.storage.provider.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.Log;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a process was told to be on the disk is there after the process was killed, at whatever point: while it opens
/// its stores, while several threads write, or while a file ends and the next one begins.
class KilledProcessTest {
    private static final int KILLS = Seeds.rounds("kills", 5);
    /// After so many a new process begins with empty stores.
    private static final int KILLS_OF_STORES = 10;

    private static final int MAX_ACKNOWLEDGED = 1500;
    private static final int MAX_NANOS = 50_000_000;

    @TempDir
    Path temp;

    /// Writes until it is killed, and says what it was told to be on the disk: `log INDEX NUMBER`, `block NUMBER`.
    static final class Writer {
        private static final int THREADS = 3;

        public static void main(String... args) {
            System.out.println("begins");
            var stores = new Opened(Path.of(args[0]));
            for (int i = 0; i < THREADS; i++) {
                var numbers = new Random(Long.parseLong(args[1]) + i);
                Thread.ofPlatform().start(() -> append(stores.log, numbers));
                Thread.ofPlatform().start(() -> put(stores.blocks, numbers));
            }
        }

        private static void append(Log log, Random numbers) {
            while (true) {
                long number = numbers.nextLong();
                System.out.println("log " + log.append(content(number)) + " " + number);
            }
        }

        private static void put(Blocks blocks, Random numbers) {
            while (true) {
                List<Long> put = numbers.longs(1 + numbers.nextInt(8)).boxed().toList();
                put.forEach(number -> blocks.put(content(number)));
                blocks.sync();
                put.forEach(number -> System.out.println("block " + number));
            }
        }
    }

    private static final class Opened implements AutoCloseable {
        private final StoreRegistry registry;
        private final Log log;
        private final Blocks blocks;

        Opened(Path folder) {
            registry = new StoreRegistry(folder, TestDisk::endless);
            var stores = new BundleStores(registry, "network.killed", "network.killed 1.0.0");
            // Small files, so that many end.
            log = stores.log("log", new Log.Options(256L << 20));
            blocks = stores.blocks("blocks", new Blocks.Options(256L << 20));
        }

        @Override
        public void close() {
            registry.deactivate();
        }
    }

    /// Mostly small, and other bytes for each number.
    private static byte[] content(long number) {
        var random = new Random(number);
        byte[] bytes = new byte[random.nextInt(1 << (4 + random.nextInt(13)))];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void a_killed_process_loses_nothing_that_was_acknowledged_and_its_stores_open() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        List<String> acknowledged = new ArrayList<>();
        Path folder = temp;
        for (int kill = 0; kill < KILLS; kill++) {
            if (kill % KILLS_OF_STORES == 0) {
                acknowledged.clear();
                folder = temp.resolve("stores" + kill);
            }
            acknowledged.addAll(killed(folder, random));
            // Else the next process finds what this one left.
            if (random.nextBoolean() || kill == KILLS - 1) {
                check(folder, acknowledged);
            }
        }
    }

    private static List<String> killed(Path folder, Random random) throws IOException, InterruptedException {
        Process writer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName(),
                        folder.toString(),
                        Long.toString(random.nextLong()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> said = new ArrayList<>();
        try (BufferedReader out = writer.inputReader()) {
            assertThat(out.readLine()).isEqualTo("begins");
            int wanted = random.nextInt(3) == 0 ? 0 : random.nextInt(MAX_ACKNOWLEDGED);
            while (said.size() < wanted) {
                said.add(out.readLine());
            }
            LockSupport.parkNanos(random.nextInt(MAX_NANOS));
            // By its handle, which does not close what is still to be read.
            writer.toHandle().destroyForcibly();
            out.lines().forEach(said::add);
            writer.waitFor();
        }
        return said;
    }

    private static byte[] multihash(byte[] content) throws NoSuchAlgorithmException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
        return ByteBuffer.allocate(2 + digest.length)
                .put((byte) 0x12)
                .put((byte) digest.length)
                .put(digest)
                .array();
    }

    private static void check(Path folder, List<String> acknowledged) throws NoSuchAlgorithmException {
        try (var stores = new Opened(folder)) {
            assertThat(stores.log.damage()).isEmpty();
            assertThat(stores.blocks.problems()).isEmpty();
            for (String line : acknowledged) {
                String[] words = line.split(" ");
                byte[] content = content(Long.parseLong(words[words.length - 1]));
                if (words[0].equals("log")) {
                    assertThat(stores.log.read(Long.parseLong(words[1]), 1).getFirst())
                            .as(line)
                            .isEqualTo(content);
                } else {
                    assertThat(stores.blocks.get(multihash(content))).as(line).hasValue(content);
                }
            }
        }
    }
}
