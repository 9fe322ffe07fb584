package network.mycelium.ipfs.core.unixfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.ChaCha20ParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Names as ipfs/specs has them (unixfs.md, IPIP-0499), and what is read back.
class UnixFsTest {
    private static final Profile SMALL = new Profile(1, 256, 1_024, true, false);

    private final Map<Cid, Block> blocks = new HashMap<>();
    private final UnixFsReader reader = new UnixFsReader(cid -> {
        Block block = blocks.get(cid);
        if (block == null) {
            throw new IOException("There is no block " + cid + ".");
        }
        return block;
    });

    private void keep(Block block) {
        blocks.put(block.cid(), block);
    }

    private Entry file(byte[] content, Profile profile) throws IOException {
        return FileBuilder.of(new ByteArrayInputStream(content), profile, this::keep);
    }

    private byte[] read(Cid cid, long from, long to) throws IOException {
        var out = new ByteArrayOutputStream();
        reader.read(cid, from, to, out);
        return out.toByteArray();
    }

    /// The stream of which the specification's large files are.
    private static byte[] stream(String seed, int size) throws Exception {
        Cipher cipher = Cipher.getInstance("ChaCha20");
        byte[] key = Multihash.digest(Multicodec.SHA2_256, seed.getBytes(UTF_8)).digest();
        cipher.init(
                Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "ChaCha20"), new ChaCha20ParameterSpec(new byte[12], 0));
        return cipher.doFinal(new byte[size]);
    }

    @ParameterizedTest
    @CsvSource({
        "'', Qmf412jQZiuVUtdgnB36FXFX7xg5V6KEbSJ4dpQuhkLyfD,"
                + " bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e, hello world",
        "'', QmbFMke1KXqnYyBBWxB74N4c5SBnJMVAiMNRcGu6x1AwQH,"
                + " bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku, ''"
    })
    void small_files_have_their_names(String none, String first, String second, String content) throws Exception {
        assertThat(file(content.getBytes(UTF_8), Profile.V0_2015).cid()).hasToString(first);
        assertThat(file(content.getBytes(UTF_8), Profile.V1_2025).cid()).hasToString(second);
    }

    @Test
    void a_file_of_as_many_leaves_as_a_node_has_links_and_one_of_more_have_their_names() throws Exception {
        byte[] content = stream("v0-seed", 44_800 << 10);
        assertThat(file(Arrays.copyOf(content, 44_544 << 10), Profile.V0_2015).cid())
                .hasToString("QmUbBALi174SnogsUzLpYbD4xPiBSFANF4iztWCsHbMKh2");
        Entry more = file(content, Profile.V0_2015);
        assertThat(more.cid()).hasToString("QmepeWtdmS1hHXx1oZXsPUv6bMrfRRKfZcoPPU4eEfjnbf");
        assertThat(more.size()).isEqualTo(content.length);
        assertThat(read(more.cid(), content.length - 300_000, Long.MAX_VALUE))
                .isEqualTo(Arrays.copyOfRange(content, content.length - 300_000, content.length));
    }

    @Test
    void directories_have_their_names() throws Exception {
        assertThat(new DirectoryBuilder(Profile.V0_2015, this::keep).finish().cid())
                .hasToString("QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn");
        assertThat(new DirectoryBuilder(Profile.V1_2025, this::keep).finish().cid())
                .hasToString("bafybeiczsscdsbs7ffqz55asqdf3smv6klcw3gofszvwlyarci47bgf354");

        Entry ascii = file("hello application/vnd.ipld.car".getBytes(UTF_8), Profile.V1_2025);
        Entry hello = file("hello world\n".getBytes(UTF_8), Profile.V1_2025);
        Entry inner = new DirectoryBuilder(Profile.V1_2025, this::keep)
                .add("hello.txt", hello)
                .add("ascii.txt", new Entry(ascii.cid(), 31, 31))
                .finish();
        assertThat(hello.cid()).hasToString("bafkreifjjcie6lypi6ny7amxnfftagclbuxndqonfipmb64f2km2devei4");
        assertThat(reader.list(inner.cid()))
                .extracting(link -> link.name().orElseThrow())
                .containsExactly("ascii.txt", "hello.txt");
        assertThat(reader.resolve(inner.cid(), "/./hello.txt")).isEqualTo(hello.cid());
        assertThatThrownBy(() -> reader.resolve(inner.cid(), "../x")).hasMessageContaining("leads out of");
        assertThatThrownBy(() -> reader.resolve(inner.cid(), "none")).hasMessageContaining("There is no none");
        assertThatThrownBy(() -> reader.resolve(inner.cid(), "hello.txt/none")).isInstanceOf(IOException.class);
    }

    @Test
    void a_trie_of_a_thousand_names_has_its_name_and_finds_each() throws Exception {
        var large = Cid.parse("bafybeigcisqd7m5nf3qmuvjdbakl5bdnh4ocrmacaqkpuh77qjvggmt2sa");
        // The same entries in a trie, though they would fit into one block.
        var profile = new Profile(1, 1 << 20, 1_024, true, false);
        var directory = new DirectoryBuilder(profile, this::keep);
        for (int i = 1; i <= 1_000; i++) {
            directory.add(i + ".txt", new Entry(large, 1_026, 1_271));
        }
        Entry trie = directory.sharded();
        assertThat(trie.cid()).hasToString("bafybeidbclfqleg2uojchspzd4bob56dqetqjsj27gy2cq3klkkgxtpn4i");
        assertThat(reader.list(trie.cid())).hasSize(1_000);
        assertThat(reader.find(trie.cid(), "470.txt")).map(Link::cid).contains(large);
        assertThat(reader.find(trie.cid(), "1001.txt")).isEmpty();
    }

    @Test
    void any_part_of_any_file_is_read_back() {
        Seeds.each(20, seed -> {
            var random = new Random(seed);
            byte[] content = new byte[random.nextInt(100_000)];
            random.nextBytes(content);
            var profile = new Profile(1, 1 + random.nextInt(500), 2 + random.nextInt(9), random.nextBoolean(), false);
            try {
                Entry made = file(content, profile);
                assertThat(reader.stat(made.cid())).isEqualTo(new UnixFsReader.Stat(Type.FILE, content.length));
                for (int i = 0; i < 20; i++) {
                    int from = random.nextInt(content.length + 1);
                    int to = from + random.nextInt(content.length - from + 1);
                    assertThat(read(made.cid(), from, to)).isEqualTo(Arrays.copyOfRange(content, from, to));
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    private Cid node(Type type, List<Link> links, OptionalLong size, List<Long> sizes, OptionalLong fanout) {
        var data = new UnixFs(
                type,
                Optional.empty(),
                size,
                sizes,
                OptionalLong.empty(),
                fanout,
                OptionalInt.of(0644),
                Optional.of(new Time(-5, 7)));
        assertThat(UnixFs.decode(data.encode())).isEqualTo(data);
        Block block = Block.of(Multicodec.DAG_PB, new DagPb(links, Optional.of(data.encode())).encode());
        keep(block);
        return block.cid();
    }

    @Test
    void what_lies_about_its_parts_is_refused() throws Exception {
        Entry leaf = file(new byte[100], SMALL);
        var link = new Link(leaf.cid(), Optional.empty(), OptionalLong.empty());
        OptionalLong none = OptionalLong.empty();
        Cid[] blocklist = {
            node(Type.FILE, List.of(link), OptionalLong.of(100), List.of(), none),
            node(Type.FILE, List.of(link), OptionalLong.of(99), List.of(100L), none),
            node(Type.FILE, List.of(link), OptionalLong.of(99), List.of(99L), none),
            node(Type.FILE, List.of(link, link), OptionalLong.of(1), List.of(Long.MAX_VALUE, Long.MAX_VALUE), none),
            node(Type.DIRECTORY, List.of(link), none, List.of(), none)
        };
        for (Cid liar : blocklist) {
            assertThatThrownBy(() -> read(liar, 0, 100)).isInstanceOf(IOException.class);
        }
        for (long fanout : new long[] {0, 7, 4, 2_048, 1L << 31}) {
            Cid trie = node(Type.HAMT_SHARD, List.of(link), none, List.of(), OptionalLong.of(fanout));
            assertThatThrownBy(() -> reader.list(trie)).hasMessageContaining("from 8 to 1024");
        }
    }

    @Test
    void a_trie_whose_parts_are_in_many_places_is_not_read_for_ever() throws Exception {
        Cid leaf = file(new byte[1], SMALL).cid();
        OptionalLong places = OptionalLong.of(256);
        for (String name : new String[] {"", "00name"}) {
            List<Link> last = name.isEmpty() ? List.of() : List.of(Link.of(leaf, name, 1));
            Cid part = node(Type.HAMT_SHARD, last, OptionalLong.empty(), List.of(), places);
            for (int depth = 0; depth < 7; depth++) {
                List<Link> links = new ArrayList<>();
                for (int place = 0; place < 256; place++) {
                    links.add(Link.of(part, "%02X".formatted(depth % 2 * place), 1));
                }
                part = node(Type.HAMT_SHARD, links, OptionalLong.empty(), List.of(), places);
            }
            Cid bomb = part;
            assertThatThrownBy(() -> reader.list(bomb)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void a_file_of_2_to_the_40_bytes_in_41_blocks_gives_the_part_that_is_wanted() throws Exception {
        Entry leaf = file(new byte[] {7}, SMALL);
        Cid cid = leaf.cid();
        long size = 1;
        for (int i = 0; i < 40; i++) {
            var link = new Link(cid, Optional.empty(), OptionalLong.empty());
            cid = node(
                    Type.FILE,
                    List.of(link, link),
                    OptionalLong.of(2 * size),
                    List.of(size, size),
                    OptionalLong.empty());
            size *= 2;
        }
        assertThat(reader.stat(cid).size()).isEqualTo(1L << 40);
        assertThat(read(cid, (1L << 39) - 2, (1L << 39) + 2)).containsExactly(7, 7, 7, 7);
    }

    @Test
    void no_entry_has_a_name_that_leads_elsewhere() throws Exception {
        Entry leaf = file(new byte[1], SMALL);
        List<String> refused = new ArrayList<>(List.of("", ".", "..", "a/b", "a\0"));
        var directory = new DirectoryBuilder(SMALL, this::keep).add("a", leaf);
        refused.add("a");
        for (String name : refused) {
            assertThatThrownBy(() -> directory.add(name, leaf)).isInstanceOf(IllegalArgumentException.class);
        }
        Entry symlink = DirectoryBuilder.symlink("../elsewhere", SMALL, this::keep);
        assertThat(reader.target(symlink.cid())).isEqualTo("../elsewhere");
        assertThat(reader.stat(symlink.cid()).type()).isEqualTo(Type.SYMLINK);
    }
}
