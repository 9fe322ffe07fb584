package network.mycelium.ipfs.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.list.Unpin;
import network.mycelium.ipfs.replication.list.Wanted;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/ipfs/v1/replicas.proto");
    private static final Function<Random, Object> CID = random -> root(random).bytes();
    private static final Function<Random, Object> PEER = random ->
            PeerId.ofPublicKey((byte[]) RandomMessages.bytes(36).apply(random)).bytes();

    private static Cid root(Random random) {
        byte[] data = new byte[8];
        random.nextBytes(data);
        return Block.of(Multicodec.RAW, data).cid();
    }

    /// A root of page 5.
    private static byte[] ofPageFive(Random random) {
        Cid root = root(random);
        while (Page.numberOf(root) != 5) {
            root = root(random);
        }
        return root.bytes();
    }

    @Test
    void pages_follow_their_schema() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random)
                .where("Page.number", any -> 5L)
                .where("Page.sequence", RandomMessages.numbers(1, Page.MAX_SEQUENCE))
                .where("Page.space", any -> null)
                .where("Page.unpins", any -> null)
                .where("Origin.owner", PEER)
                .where("Wanted.root", MessagesTest::ofPageFive)
                .where("Held.root", MessagesTest::ofPageFive)
                .where("Held.demand", RandomMessages.numbers(0, 3));
        Comparisons.check(SCHEMA.message("Page"), messages, random, PageCodec::decode, PageCodec::encode);
    }

    @Test
    void tombstones_survive_the_wire_and_the_fullest_pages_fit() {
        var random = new Random(Seeds.first());
        var origin = new Origin(PeerId.parse((byte[]) PEER.apply(random)), Page.MAX_SEQUENCE);
        List<Unpin> unpins = IntStream.range(0, Page.MAX_UNPINS)
                .mapToObj(i -> new Unpin(i == 0 ? Optional.empty() : Optional.of(root(random)), origin))
                .toList();
        var space = new Page(Page.SPACE, 1, Map.of(), Map.of(), Optional.of(Space.of(1, 0, 0)), unpins);
        assertThat(PageCodec.decode(PageCodec.encode(space))).isEqualTo(space);

        Map<Cid, Wanted> wanted = new HashMap<>();
        Map<Cid, Held> held = new HashMap<>();
        for (int i = 0; i < Page.MAX_HELD; i++) {
            Cid root = Cid.parse(ofPageFive(random));
            held.put(root, new Held(3, true));
            if (i < Page.MAX_WANTED) {
                List<Origin> from = i < Page.MAX_ORIGINS ? List.of(origin) : List.of();
                wanted.put(root, new Wanted(StorageClass.PUBLIC, 1L << 40, from.isEmpty() ? 1L << 40 : 0, from));
            }
        }
        var full = new Page(5, Page.MAX_SEQUENCE, wanted, held, Optional.empty());
        assertThat(PageCodec.decode(PageCodec.encode(full))).isEqualTo(full);
    }

    @Test
    void requests_and_answers_follow_their_schema() throws Exception {
        var random = new Random(Seeds.first());
        int[] numbers = {0};
        var messages = new RandomMessages(random)
                .where("Owner.peer", PEER)
                .where("Sum.owner", PEER)
                .where("Version.number", any -> (long) (numbers[0]++ % 64))
                .where("Version.sequence", RandomMessages.numbers(1, Page.MAX_SEQUENCE))
                .where("Roots.roots", CID)
                .where("Challenge.root", CID)
                .where("Challenge.block", CID)
                .where("Challenge.nonce", RandomMessages.bytes(Request.NONCE))
                .where("Answer.outcomes", any -> new byte[] {0, 1, 2, 3, 4});
        Comparisons.check(SCHEMA.message("Answer"), messages, random, Answer::parse, Answer::toBytes);
        messages.where("Sum.owner", any -> null);
        Comparisons.check(SCHEMA.message("Request"), messages, random, Request::parse, Request::toBytes);
    }

    @Test
    void decisions_about_places_follow_their_schema() throws Exception {
        var random = new Random(Seeds.first());
        var messages = new RandomMessages(random).where("Placement.on", PEER).where("Placement.off", PEER);
        Comparisons.check(SCHEMA.message("Placement"), messages, random, PlacementRule::parse, PlacementRule::body);
        PeerId ann = PeerId.parse((byte[]) PEER.apply(random));
        assertThatThrownBy(() -> new PlacementRule(List.of(ann), List.of(ann), false, ""))
                .hasMessageContaining("cannot keep content and not keep it");
    }

    @Test
    void a_page_beyond_its_limits_is_refused_before_it_counts() {
        var random = new Random(1);
        assertThatThrownBy(() -> PageCodec.decode(new byte[PageCodec.MAX + 1])).hasMessageContaining("98305");
        Cid root = Cid.parse(ofPageFive(random));
        assertThatThrownBy(() -> new Page(6, 1, Map.of(), Map.of(root, new Held(0, false)), Optional.empty()))
                .hasMessageContaining("another one");
        Map<Cid, Held> many = new HashMap<>();
        while (many.size() <= Page.MAX_HELD) {
            many.put(Cid.parse(ofPageFive(random)), new Held(0, false));
        }
        assertThatThrownBy(() -> new Page(5, 1, Map.of(), many, Optional.empty()))
                .hasMessageContaining("1024");
    }
}
