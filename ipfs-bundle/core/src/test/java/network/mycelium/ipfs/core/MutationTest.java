package network.mycelium.ipfs.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.ipfs.core.bitswap.Message;
import network.mycelium.ipfs.core.bitswap.MessageReader;
import network.mycelium.ipfs.core.bitswap.Payload;
import network.mycelium.ipfs.core.bitswap.Presence;
import network.mycelium.ipfs.core.bitswap.Want;
import network.mycelium.ipfs.core.car.CarReader;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.FileBuilder;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What was good and had some bytes changed: it is read, or refused as documented, with no more memory than a multiple
/// of what came.
@Timeout(300)
class MutationTest {
    private static final int MUTATIONS = Seeds.rounds("mutations", 1_000);
    /// Objects for a value of one byte, with the text of an exception; and some for each call.
    private static final int MEMORY_PER_BYTE = 400;

    private static final int MEMORY_PER_CALL = 200_000;

    private interface Parser {
        void read(byte[] bytes) throws IOException;
    }

    private static byte[] mutated(byte[] good, Random random) {
        byte[] bytes = good.clone();
        for (int i = random.nextInt(4); i >= 0 && bytes.length > 0; i--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(6)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = (byte) random.nextInt(256);
                case 2 -> bytes = Arrays.copyOf(bytes, at);
                // A length or a number of the largest kind.
                case 3 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + random.nextInt(9)), (byte) 0xff);
                case 4 -> {
                    int from = random.nextInt(good.length);
                    int length = Math.min(random.nextInt(40), Math.min(good.length - from, bytes.length - at));
                    System.arraycopy(good, from, bytes, at, length);
                }
                default -> {
                    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
                    System.arraycopy(bytes, at, longer, at + 1, bytes.length - at);
                    bytes = longer;
                }
            }
        }
        return bytes;
    }

    private static void check(byte[] bytes, Parser parser) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long most = (long) MEMORY_PER_BYTE * bytes.length + MEMORY_PER_CALL;
        long used = Long.MAX_VALUE;
        // Some of the first time is for classes.
        for (int i = 0; i < 3 && used > most; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                parser.read(bytes);
            } catch (IllegalArgumentException | IOException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
            used = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(used).as("bytes of memory for %d", bytes.length).isLessThan(most);
    }

    private static void mutate(Random random, byte[] good, Parser parser) {
        for (int i = 0; i < MUTATIONS; i++) {
            check(mutated(good, random), parser);
        }
    }

    private static Ipld value(Random random, int depth) {
        return switch (random.nextInt(depth > 4 ? 7 : 9)) {
            case 0 -> new Ipld.Null();
            case 1 -> new Ipld.Bool(random.nextBoolean());
            case 2 -> new Ipld.Int(random.nextLong() >> random.nextInt(64));
            case 3 -> new Ipld.Real(random.nextGaussian());
            case 4 -> new Ipld.Text("äx".repeat(random.nextInt(20)));
            case 5 -> new Ipld.Bytes(new byte[random.nextInt(40)]);
            case 6 ->
                new Ipld.Link(
                        Block.of(Multicodec.RAW, new byte[random.nextInt(9)]).cid());
            case 7 -> new Ipld.Items(values(random, depth));
            default -> {
                Map<String, Ipld> fields = new HashMap<>();
                values(random, depth).forEach(one -> fields.put("k" + random.nextInt(1_000), one));
                yield new Ipld.Fields(fields);
            }
        };
    }

    private static List<Ipld> values(Random random, int depth) {
        List<Ipld> values = new ArrayList<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            values.add(value(random, depth + 1));
        }
        return values;
    }

    @Test
    void changed_values_are_read_or_refused() {
        Seeds.each(2, seed -> {
            var random = new Random(seed);
            var value = new Ipld.Items(List.of(value(random, 0), value(random, 0), value(random, 0)));
            mutate(random, DagCbor.encode(value), bytes -> DagCbor.encode(DagCbor.decode(bytes)));
            mutate(random, DagJson.encode(value), bytes -> DagCbor.encode(DagJson.decode(bytes)));
        });
    }

    @Test
    void changed_files_and_directories_are_read_or_refused() {
        Seeds.each(2, seed -> {
            var random = new Random(seed);
            Map<Cid, byte[]> blocks = new HashMap<>();
            BlockSink sink = block -> blocks.put(block.cid(), block.data());
            try {
                var profile = new Profile(1, 10, 5, random.nextBoolean(), false);
                Entry file = FileBuilder.of(new ByteArrayInputStream(new byte[random.nextInt(2_000)]), profile, sink);
                Entry plain = directory(profile, sink, file, 20);
                Entry trie = directory(profile, sink, file, 6_000);
                List<Cid> all = List.copyOf(blocks.keySet());
                for (int i = 0; i < MUTATIONS; i++) {
                    Cid changed = i % 4 == 0
                            ? List.of(file, plain, trie).get(random.nextInt(3)).cid()
                            : all.get(random.nextInt(all.size()));
                    byte[] bytes = mutated(blocks.get(changed), random);
                    var reader = new UnixFsReader(cid -> {
                        if (!blocks.containsKey(cid)) {
                            throw new IOException("There is no block " + cid + ".");
                        }
                        return new Block(cid, cid.equals(changed) ? bytes : blocks.get(cid));
                    });
                    check(bytes, one -> DagPb.decode(one).data().ifPresent(UnixFs::decode));
                    check(bytes, one -> reader.stat(changed));
                    check(bytes, one -> reader.find(changed, "name 7"));
                    check(new byte[100_000], one -> reader.read(file.cid(), 0, 2_000, OutputStream.nullOutputStream()));
                    check(new byte[100_000], one -> reader.list(plain.cid()));
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static Entry directory(Profile profile, BlockSink sink, Entry entry, int count) throws IOException {
        var directory = new DirectoryBuilder(profile, sink);
        for (int i = 0; i < count; i++) {
            directory.add("name " + i, entry);
        }
        return directory.finish();
    }

    @Test
    void changed_archives_are_read_or_refused() {
        Seeds.each(2, seed -> {
            var random = new Random(seed);
            var car = new ByteArrayOutputStream();
            try {
                Block first = Block.of(Multicodec.RAW, "first".getBytes(UTF_8));
                var writer = new CarWriter(car, List.of(first.cid()));
                writer.put(first);
                for (int i = 0; i < 5; i++) {
                    writer.put(Block.of(Multicodec.DAG_CBOR, DagCbor.encode(value(random, 0))));
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            mutate(random, car.toByteArray(), MutationTest::readAll);
            mutate(random, second(car.toByteArray()), MutationTest::readAll);
        });
    }

    @Test
    void changed_messages_of_bitswap_are_read_or_refused() {
        Seeds.each(2, seed -> {
            var random = new Random(seed);
            List<Want> wants = new ArrayList<>();
            List<Payload> blocks = new ArrayList<>();
            List<Presence> presences = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                Block block = Block.of(Multicodec.RAW, new byte[random.nextInt(300)]);
                wants.add(random.nextBoolean() ? Want.block(block.cid(), i) : Want.have(block.cid(), i));
                blocks.add(Payload.of(block));
                presences.add(new Presence(block.cid(), random.nextBoolean()));
            }
            byte[] good = new Message(wants, random.nextBoolean(), blocks, presences, 9).toBytes();
            boolean takesBlocks = random.nextBoolean();
            mutate(
                    random,
                    good,
                    bytes -> MessageReader.read(new ByteArrayInputStream(bytes), bytes.length, takesBlocks));
        });
    }

    /// The same as a CAR of version 2, without an index.
    private static byte[] second(byte[] first) {
        var car = java.nio.ByteBuffer.allocate(51 + first.length).order(java.nio.ByteOrder.LITTLE_ENDIAN);
        car.put(java.util.HexFormat.of().parseHex("0aa16776657273696f6e02"));
        car.putLong(0).putLong(0).putLong(51).putLong(first.length).putLong(0);
        return car.put(first).array();
    }

    private static void readAll(byte[] bytes) throws IOException {
        var reader = new CarReader(new ByteArrayInputStream(bytes));
        while (reader.next().isPresent()) {
            assertThat(reader.roots()).isNotNull();
        }
    }
}
