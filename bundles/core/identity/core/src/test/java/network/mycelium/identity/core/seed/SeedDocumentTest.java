package network.mycelium.identity.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.mycelium.identity.core.seed.SeedDocument.Whereabouts;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.MalformedDocument;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.record.Envelope;
import network.mycelium.schemas.Canonical;
import network.mycelium.schemas.FieldNames;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SeedDocumentTest {
    private static final Schema SCHEMA = Schema.of("mycelium/identity/v1/seed.proto");
    private static final int ROUNDS = Seeds.rounds("mutations", 3_000);
    private static final Hash NETWORK = hash("network");
    private static final Pin CHARTER = new Pin(2, hash("binding"));

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);

    private static Hash hash(String of) {
        return Hash.sha256(of.getBytes(StandardCharsets.UTF_8));
    }

    private static NodeKey key(int number) {
        return new NodeKey(ByteBuffer.allocate(NodeKey.SEED_SIZE).putInt(number).array());
    }

    private static PeerId peer(int number) {
        return key(number).publicKey().peerId();
    }

    private static SeedDocument document(
            long version, List<Whereabouts> backbone, long epoch, Optional<PeerId> holder) {
        return new SeedDocument(
                SeedDocument.tag(NETWORK), version, 1_700_000_000_000L, CHARTER, backbone, epoch, holder);
    }

    private static SeedDocument sample() {
        return document(
                3,
                List.of(
                        new Whereabouts(peer(1), List.of("/ip4/192.0.2.1/tcp/4001"), 1_700_000_000_000L),
                        new Whereabouts(peer(2), List.of("/dns/example.com/tcp/4001", "/ip4/192.0.2.2/tcp/4001"), 0)),
                1,
                Optional.of(peer(1)));
    }

    private static SeedPlaces places() {
        return new SeedPlaces(List.of(URI.create("https://example.com/home.spore"), URI.create("file:/media/usb")));
    }

    /// Both take the bytes, or protobuf-java sees another form than the one of a document.
    private void compareDamaged(String message, byte[] bytes, Function<byte[], byte[]> rewritten) {
        assertThat(rewritten.apply(bytes)).isEqualTo(bytes);
        int refused = 0;
        for (int i = 0; i < ROUNDS; i++) {
            byte[] other = bytes.clone();
            other[random.nextInt(other.length)] ^= (byte) (1 << random.nextInt(8));
            other = i % 4 == 0 ? Arrays.copyOf(other, random.nextInt(other.length)) : other;
            String shown =
                    "seed %d: %s %s".formatted(seed, message, HexFormat.of().formatHex(other));
            try {
                assertThat(rewritten.apply(other)).as(shown).isEqualTo(other);
                assertThat(Canonical.is(SCHEMA.message(message), other))
                        .as(shown)
                        .isTrue();
            } catch (MalformedDocument e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void documents_are_read_as_protobuf_reads_them_and_damaged_ones_are_refused() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        compareDamaged(
                "SeedSpore",
                sample().toBytes(),
                bytes -> SeedDocument.parse(bytes).toBytes());
        compareDamaged(
                "SeedPlaces",
                places().toBytes(),
                bytes -> SeedPlaces.parse(bytes).toBytes());
        assertThat(SeedDocument.parse(sample().toBytes())).isEqualTo(sample());
        assertThat(SeedPlaces.parse(places().toBytes())).isEqualTo(places());
    }

    @Test
    void fields_are_called_as_in_the_schema() throws Exception {
        assertThat(FieldNames.compare(
                        SCHEMA.message("SeedPlaces"),
                        places().toBytes(),
                        places(),
                        value -> value instanceof URI uri ? uri.toString() : value))
                .isEmpty();
    }

    @Test
    void what_is_over_a_limit_is_neither_written_nor_read() {
        List<Whereabouts> crowd = IntStream.rangeClosed(0, SeedDocument.MAX_BACKBONE)
                .mapToObj(number -> new Whereabouts(peer(number), List.of(), 0))
                .toList();
        assertThatThrownBy(() -> document(1, crowd, 0, Optional.empty())).hasMessageContaining("at most 32 members");
        assertThatThrownBy(() -> document(1, List.of(), 0, Optional.of(peer(1))))
                .hasMessageContaining("every epoch but 0 requires a holder");
        assertThatThrownBy(() -> document(0, List.of(), 0, Optional.empty())).hasMessageContaining("version is 1 to");
        assertThatThrownBy(() -> document(1, List.of(), Fields.MAX_UINT32 + 1, Optional.of(peer(1))))
                .hasMessageContaining("epoch is 0 to");
        assertThatThrownBy(() -> new Whereabouts(peer(1), List.of("/" + "x".repeat(256)), 0))
                .hasMessageContaining("1 to 256 characters");
        assertThatThrownBy(() -> SeedDocument.parse(new byte[SeedDocument.MAX_SIZE + 1]))
                .hasMessageContaining("at most 16384 bytes");
    }

    @Test
    void one_of_another_format_says_so() {
        byte[] next = sample().toBytes();
        next[1] = 2;
        assertThatThrownBy(() -> SeedDocument.parse(next)).hasMessageContaining("is of format 2");
    }

    @Test
    void places_are_files_and_web_servers_and_hold_no_password() {
        for (String wrong :
                List.of("ftp://example.com/x", "home.spore", "mailto:x", "http:/x", "file://host/x", "file:x")) {
            assertThatThrownBy(() -> new SeedPlaces(List.of(URI.create(wrong))))
                    .as(wrong)
                    .isInstanceOf(MalformedDocument.class)
                    .hasMessageContaining("invalid seed spore location");
        }
        assertThatThrownBy(() -> new SeedPlaces(List.of(URI.create("https://me:secret@example.com/x"))))
                .hasMessageContaining("password")
                .hasMessageNotContaining("secret");
    }

    @Test
    void text_keeps_document_and_ticket_and_passes_over_the_rest() {
        byte[] envelope = {1, 2, 3};
        String text = new SeedText(Optional.of(envelope), Optional.of("mycelium2-abc")).toString();
        SeedText read = SeedText.parse("hello\r\n" + text.replace("\n", "  \r\n") + "mycelium2-later\n");
        assertThat(read.envelope().orElseThrow()).isEqualTo(envelope);
        assertThat(read.ticket()).contains("mycelium2-abc");
        assertThat(SeedText.parse("mycelium2-abc").envelope()).isEmpty();
        assertThat(text.lines()).hasSize(3).first().asString().startsWith("# A seed spore");
    }

    @Test
    void text_that_is_no_seed_spore_is_refused_with_why() {
        assertThatThrownBy(() -> SeedText.parse("<html>not found</html>"))
                .hasMessageContaining("invalid seed spore: expected");
        assertThatThrownBy(() -> SeedText.parse("mycelium-seed1-%%%")).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> SeedText.parse("x".repeat(SeedText.MAX_SIZE + 1)))
                .hasMessageContaining("at most 64 KiB");
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        byte[] envelope = Envelope.seal(key(1), SeedDocument.DOMAIN, new byte[0], sample().toBytes());
        Map<String, byte[]> all = new TreeMap<>();
        all.put("network", NETWORK.bytes());
        all.put("tag", SeedDocument.tag(NETWORK).bytes());
        all.put("spore", sample().toBytes());
        all.put("envelope", envelope);
        all.put("places", places().toBytes());
        VectorPage.check("seed.md", all);
    }
}
