package network.mycelium.identity.core.swim.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.Envelope;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final NodeKey KEY = new NodeKey(new byte[NodeKey.SEED_SIZE]);
    private static final long PLACE = RingPosition.of(KEY.publicKey().peerId());

    private static Alive alive(Optional<byte[]> report) {
        byte[] hash = Alive.hash(report.orElse(new byte[0]));
        var version = new Version(1_700_000_000_000L, 3);
        return new Alive(
                PLACE,
                version,
                hash,
                report,
                Envelope.seal(KEY, Alive.DOMAIN, new byte[0], Alive.payload(version, hash)));
    }

    private static Suspicion suspicion() {
        var version = new Version(4, 5);
        return new Suspicion(
                -6,
                version,
                Map.of(PLACE, Envelope.seal(KEY, Suspicion.DOMAIN, new byte[0], Suspicion.payload(-6, version))));
    }

    private static List<Message> messages() {
        long[] sums = LongStream.range(-32, 32).toArray();
        return List.of(
                new Message.Beat(0),
                new Message.Beat(-5),
                new Message.Beat(0, Message.Pace.ECO),
                new Message.Beat(7, Message.Pace.ACCEPTED),
                new Message.News(
                        List.of(alive(Optional.empty()), alive(Optional.of(new byte[100]))), List.of(suspicion())),
                new Message.News(List.of(), List.of(suspicion())),
                new Message.Want(List.of(1L, -2L), List.of(3L)),
                new Message.Ask(7),
                new Message.Heard(8, 900),
                new Message.Sums(sums),
                new Message.Held(-1, List.of(new Message.Entry(-9, new Version(1, 2), true))));
    }

    @Test
    void every_message_is_read_as_it_was_written() {
        for (Message message : messages()) {
            byte[] bytes = Codec.encode(message);
            Message read = Codec.decode(bytes);
            assertThat(read.getClass()).isEqualTo(message.getClass());
            assertThat(Codec.encode(read)).isEqualTo(bytes);
        }
    }

    @Test
    void who_signed_and_what_is_read_from_the_envelope() {
        Message read =
                Codec.decode(Codec.encode(new Message.News(List.of(alive(Optional.empty())), List.of(suspicion()))));
        var news = (Message.News) read;
        Alive alive = news.alive().getFirst();
        assertThat(alive.place()).isEqualTo(PLACE);
        assertThat(alive.version()).isEqualTo(new Version(1_700_000_000_000L, 3));
        assertThat(alive.hash()).isEqualTo(Alive.hash(new byte[0]));
        assertThat(news.suspected().getFirst().confirmations()).containsOnlyKeys(PLACE);
    }

    @Test
    void a_sign_of_life_has_no_bytes() {
        assertThat(Codec.encode(new Message.Beat(0))).isEmpty();
    }

    @Test
    void damaged_messages_are_refused_or_read_and_never_more_than_that() {
        var random = new Random(1);
        for (Message message : messages()) {
            byte[] bytes = Codec.encode(message);
            for (int i = 0; i < 2000 && bytes.length > 0; i++) {
                byte[] damaged = Arrays.copyOf(bytes, random.nextInt(bytes.length) + 1);
                damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
                try {
                    Codec.decode(damaged);
                } catch (IllegalArgumentException e) {
                    assertThat(e).hasMessageNotContaining("null");
                }
            }
        }
    }

    @Test
    void a_message_with_more_than_it_may_have_is_refused() {
        List<Long> many = new ArrayList<>(
                LongStream.range(0, Message.MAX_NEWS + 1L).boxed().toList());
        assertThatThrownBy(() -> Codec.decode(Codec.encode(new Message.Want(many, List.of()))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most 256 numbers");
        assertThatThrownBy(() -> Codec.decode(Codec.encode(new Message.Sums(new long[3]))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("3 sums");
    }

    @Test
    void envelopes_and_reports_that_are_too_long_are_refused() {
        byte[] envelope = Envelope.seal(KEY, Alive.DOMAIN, new byte[0], new byte[1024]);
        var version = new Version(1, 1);
        var word = new Alive(PLACE, version, new byte[0], Optional.empty(), envelope);
        for (Message message : List.of(
                new Message.News(List.of(word), List.of()),
                new Message.News(List.of(alive(Optional.of(new byte[32 * 1024 + 1]))), List.of()),
                new Message.News(List.of(), List.of(new Suspicion(-6, version, Map.of(PLACE, envelope)))))) {
            assertThatThrownBy(() -> Codec.decode(Codec.encode(message)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("bytes where at most");
        }
        byte[] longest = Codec.encode(new Message.News(List.of(alive(Optional.of(new byte[32 * 1024]))), List.of()));
        assertThat(Codec.decode(longest)).isInstanceOf(Message.News.class);
    }

    @Test
    void a_message_of_two_kinds_is_refused() {
        byte[] ask = Codec.encode(new Message.Ask(7));
        byte[] want = Codec.encode(new Message.Want(List.of(1L), List.of()));
        byte[] both = Arrays.copyOf(ask, ask.length + want.length);
        System.arraycopy(want, 0, both, ask.length, want.length);
        assertThatThrownBy(() -> Codec.decode(both))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("more than one kind");
    }
}
