package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.ipfs.core.Block;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A process is killed at any point of adding, pinning, unpinning, collecting and compacting: what it said to be pinned
/// is there with all below it, and nothing that it unpinned comes back.
@Tag("slow")
class KilledStoreTest {
    private static final int KILLS = Seeds.rounds("kills", 30);
    private static final int THREADS = 3;
    private static final int DAGS = 200;
    private static final int MAX_ACKNOWLEDGED = 150;
    private static final int MAX_NANOS = 20_000_000;

    @TempDir
    Path temp;

    /// Works until it is killed. It says `pin DAG` and `unpin DAG` before, and the same with `done` when it is done.
    /// Each thread has trees of its own.
    static final class Worker {
        public static void main(String... args) {
            var stores = TestStores.in(Path.of(args[0]), "killed");
            Blocks blocks = stores.stores().blocks("blocks", new Blocks.Options(256L << 20));
            var store = new BlockStore(blocks);
            System.out.println("begins");
            for (int i = 0; i < THREADS; i++) {
                int thread = i;
                var random = new Random(Long.parseLong(args[1]) + i);
                Thread.ofPlatform().start(() -> work(store, thread, random));
            }
            while (true) {
                try {
                    store.collect();
                    blocks.compact();
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            }
        }

        private static void work(BlockStore store, int thread, Random random) {
            while (true) {
                int dag = thread + THREADS * random.nextInt(DAGS / THREADS);
                List<Block> blocks = Dags.of(dag);
                boolean pins = random.nextInt(3) > 0;
                String what = (pins ? "pin " : "unpin ") + dag;
                System.out.println(what);
                try (Hold hold = store.hold()) {
                    if (pins) {
                        for (Block block : blocks) {
                            hold.put(block);
                        }
                        store.pins().add(blocks.getLast().cid(), "", true, Dags.source(List.of()));
                    } else {
                        store.pins().remove(blocks.getLast().cid());
                    }
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
                System.out.println(what + " done");
            }
        }
    }

    private static List<String> killed(Path folder, Random random) throws IOException, InterruptedException {
        Process worker = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName(),
                        folder.toString(),
                        Long.toString(random.nextLong()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> said = new ArrayList<>();
        try (BufferedReader out = worker.inputReader()) {
            assertThat(out.readLine()).isEqualTo("begins");
            int wanted = random.nextInt(MAX_ACKNOWLEDGED);
            while (said.size() < wanted) {
                said.add(out.readLine());
            }
            LockSupport.parkNanos(random.nextInt(MAX_NANOS));
            // By its handle, which does not close what is still to be read.
            worker.toHandle().destroyForcibly();
            out.lines().forEach(said::add);
            worker.waitFor();
        }
        return said;
    }

    /// @param pinned by tree; what is not there may be either
    private static void take(List<String> said, Map<Integer, Boolean> pinned) {
        for (String line : said) {
            String[] words = line.split(" ");
            int dag = Integer.parseInt(words[1]);
            if (words.length == 3) {
                pinned.put(dag, words[0].equals("pin"));
            } else {
                pinned.remove(dag);
            }
        }
    }

    private static void check(Path folder, Map<Integer, Boolean> pinned) throws IOException {
        try (var stores = TestStores.in(folder, "killed")) {
            Blocks blocks = stores.stores().blocks("blocks", new Blocks.Options(256L << 20));
            assertThat(blocks.problems()).isEmpty();
            var store = new BlockStore(blocks);
            store.collect();
            Set<Block> kept = new HashSet<>();
            for (int dag = 0; dag < DAGS; dag++) {
                List<Block> all = Dags.of(dag);
                boolean isPinned = store.pins().of(all.getLast().cid()).isPresent();
                assertThat(isPinned).as("tree %d", dag).isEqualTo(pinned.getOrDefault(dag, isPinned));
                pinned.put(dag, isPinned);
                if (isPinned) {
                    kept.addAll(all);
                }
            }
            assertThat(kept)
                    .allSatisfy(block -> assertThat(store.get(block.cid())).hasValue(block));
            assertThat(blocks.count()).isEqualTo(kept.size());
        }
    }

    @Test
    void a_killed_process_keeps_what_it_pinned_and_nothing_else() throws Exception {
        var random = new Random(Seeds.first());
        Map<Integer, Boolean> pinned = new HashMap<>();
        for (int dag = 0; dag < DAGS; dag++) {
            pinned.put(dag, false);
        }
        for (int kill = 0; kill < KILLS; kill++) {
            take(killed(temp, random), pinned);
            // Else the next process finds what this one left.
            if (random.nextBoolean() || kill == KILLS - 1) {
                check(temp, pinned);
            }
        }
    }
}
