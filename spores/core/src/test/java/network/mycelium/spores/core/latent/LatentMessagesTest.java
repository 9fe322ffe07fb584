package network.mycelium.spores.core.latent;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.DynamicMessage;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.Envelope;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class LatentMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/spores/v1/latent.proto");

    private final Random random = new Random(Seeds.first());
    private int attributes;

    /// Each key once, in their order.
    private Object attribute(Random chance) {
        var type = SCHEMA.message("Attribute");
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("key"), "key%08d".formatted(attributes++))
                .setField(type.findFieldByName("value"), "v" + chance.nextInt())
                .build();
    }

    @Test
    void messages_follow_their_schema() throws Exception {
        Function<Random, Object> peer = chance -> Signers.peer(chance.nextInt()).bytes();
        Function<Random, Object> address = chance -> Multiaddr.parse("/ip4/192.0.2.7/tcp/" + chance.nextInt(1, 65_536))
                .bytes();
        var messages = new RandomMessages(random)
                .where("Version.author", peer)
                .where("Record.author", peer)
                .where("Exchange.wanted", peer)
                .where("LatentRecord.locations", address)
                .where("LatentRecord.rhizomorphs", peer)
                .where("Opinion.peer", peer)
                .where("Service.name", chance -> "service" + chance.nextInt(100))
                .where("Service.endpoint", chance -> "/endpoint/" + chance.nextInt(100))
                .where("Service.attributes", this::attribute);
        Comparisons.check(SCHEMA.message("Exchange"), messages, random, LatentMessage::parse, LatentMessage::toBytes);
        Comparisons.check(SCHEMA.message("LatentRecord"), messages, random, RecordCodec::decode, RecordCodec::encode);
    }

    @Test
    void more_than_the_bound_is_refused() {
        byte[] many = new LatentMessage(
                        new byte[0],
                        Map.of(),
                        List.of(),
                        Collections.nCopies(LatentMessage.MAX + 1, Signers.peer(1)),
                        List.of())
                .toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> LatentMessage.parse(many));
    }

    @Test
    void the_page_on_latent_records_has_these_bytes() throws Exception {
        var key = new NodeKey(ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(1).array());
        PeerId author = key.peerId();
        byte[] record = RecordCodec.encode(Samples.record(1));
        byte[] envelope = Envelope.seal(key, SignedRecord.DOMAIN, new byte[0], record);
        VectorPage.check(
                "latent.md",
                Map.of(
                        "record",
                        record,
                        "news",
                        LatentMessage.of(List.of(new UnverifiedRecord(author, envelope, 300)))
                                .toBytes(),
                        "versions",
                        new LatentMessage(
                                        new byte[0],
                                        Map.of(author, Sums.hash(envelope)),
                                        List.of(),
                                        List.of(),
                                        List.of())
                                .toBytes()));
    }
}
