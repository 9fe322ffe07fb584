package network.mycelium.identity.provider.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Codec;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.RingPosition;
import network.mycelium.identity.core.swim.message.Suspicion;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SwimMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/identity/v1/swim.proto");
    private static final byte[] NO_TYPE = {};
    private static final Version VERSION = new Version(7, 2);
    private static final Set<String> FIELDS = Set.of(
            "sum",
            "pace",
            "alive",
            "suspected",
            "want",
            "want_suspected",
            "ask",
            "heard",
            "sums",
            "held",
            "audit_head");

    private record Read(Message message, Piggyback aside) {}

    private static Function<Random, Object> envelopes(String domain) {
        return random -> Keys.envelopes(random.nextInt()).seal(domain, NO_TYPE, Alive.payload(VERSION, new byte[16]));
    }

    private static void compare(Random random, Set<String> kind) throws Exception {
        var messages = new RandomMessages(random)
                .where("Alive.word", envelopes(Alive.DOMAIN))
                .where("Suspicion.confirmations", envelopes(Suspicion.DOMAIN))
                .where("SwimMessage.pace", any -> 1 + any.nextInt(2))
                .where("SwimMessage.want", RandomMessages.bytes(3 * Long.BYTES))
                .where("SwimMessage.want_suspected", RandomMessages.bytes(Long.BYTES))
                .where("SwimMessage.sums", RandomMessages.bytes(Message.PARTS * Long.BYTES));
        FIELDS.stream()
                .filter(field -> !kind.contains(field))
                .forEach(field -> messages.where("SwimMessage." + field, any -> null));
        Comparisons.check(
                SCHEMA.message("SwimMessage"),
                messages,
                random,
                bytes -> new Read(Codec.decode(bytes), Piggyback.parse(bytes)),
                read -> read.aside.after(Codec.encode(read.message)));
    }

    @Test
    void messages_of_each_kind_follow_their_schema() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        var random = new Random(Seeds.first());
        compare(random, Set.of("sum", "pace", "audit_head"));
        compare(random, Set.of("alive", "suspected"));
        compare(random, Set.of("want", "want_suspected"));
        compare(random, Set.of("ask"));
        compare(random, Set.of("heard"));
        compare(random, Set.of("sums"));
        compare(random, Set.of("held"));
    }

    @Test
    void what_a_member_tells_follows_its_schema() throws Exception {
        var random = new Random(Seeds.first());
        Comparisons.check(
                SCHEMA.message("Told"),
                new RandomMessages(random)
                        .where(
                                "Told.addresses",
                                any -> Multiaddr.parse("/ip4/127.0.0.1/tcp/4001")
                                        .bytes()),
                random,
                MemberMetadata::read,
                MemberMetadata::toBytes);
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        Envelopes one = Keys.envelopes(1);
        Envelopes two = Keys.envelopes(2);
        byte[] told = new MemberMetadata(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/4001")), new byte[] {5}).toBytes();
        byte[] word = Alive.payload(VERSION, Alive.hash(told));
        byte[] signed = one.seal(Alive.DOMAIN, NO_TYPE, word);
        long place = RingPosition.of(one.self());
        byte[] missed = Suspicion.payload(place, VERSION);
        var alive = new Alive(place, VERSION, Alive.hash(told), Optional.of(told), signed);
        var suspicion = new Suspicion(
                place, VERSION, Map.of(RingPosition.of(two.self()), two.seal(Suspicion.DOMAIN, NO_TYPE, missed)));

        Map<String, byte[]> vectors = new LinkedHashMap<>();
        vectors.put("told", told);
        vectors.put("word", word);
        vectors.put("missed", missed);
        vectors.put("life", new Piggyback(1_700_000_000_000L, new byte[0]).after(Codec.encode(new Message.Beat(77))));
        vectors.put("news", Codec.encode(new Message.News(List.of(alive.withoutReport()), List.of(suspicion))));
        vectors.put("answer", Codec.encode(new Message.News(List.of(alive), List.of())));
        vectors.put("want", Codec.encode(new Message.Want(List.of(place), List.of())));
        vectors.put("ask", Codec.encode(new Message.Ask(place)));
        vectors.put("heard", Codec.encode(new Message.Heard(place, 900)));
        vectors.put(
                "sums",
                Codec.encode(new Message.Sums(LongStream.range(0, Message.PARTS).toArray())));
        vectors.put("held", Codec.encode(new Message.Held(1, List.of(new Message.Entry(place, VERSION, true)))));
        VectorPage.check("swim.md", vectors);
    }
}
