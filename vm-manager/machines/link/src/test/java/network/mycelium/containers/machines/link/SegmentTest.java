package network.mycelium.containers.machines.link;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SegmentTest {
    static final InetAddress OWN = InetAddress.ofLiteral("10.96.5.16");
    static final InetAddress ROUTER = InetAddress.ofLiteral("10.96.0.1");
    static final Lease LEASE = new Lease("02:6d:0a:60:05:10", OWN, 16, ROUTER, ROUTER, "web", 1400);

    private static final String NODE = "026d6e6f6465";
    private static final String CARD = "026d0a600510";
    private static final String ALL = "ffffffffffff";

    private final List<String> heard = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final Segment segment = new Segment(LEASE, frame -> heard.add(hex(frame)), packet -> sent.add(hex(packet)));

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private boolean take(String hex) {
        return segment.take(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))));
    }

    /// A packet of TCP, with two bytes.
    static ByteBuffer packet(InetAddress from, InetAddress to) {
        return Packet.address(ByteBuffer.allocate(22), (byte) 6, Packet.number(from), Packet.number(to));
    }

    @Test
    void a_machine_learns_one_neighbour_for_all_addresses_but_its_own() {
        String question = ALL + CARD + "0806 0001080006040001" + CARD + "0a600510" + "000000000000";
        assertThat(take(question + "0a600001")).isTrue();
        assertThat(heard)
                .containsExactly((CARD + NODE + "0806 0001080006040002" + NODE + "0a600001" + CARD + "0a600510")
                        .replace(" ", ""));
        assertThat(take(question + "0a600510")).isTrue();
        assertThat(heard).hasSize(1);
    }

    @Test
    void a_guest_is_up_while_it_responds_to_probes() {
        GuestPresence presence = segment.presence();
        long timeout = GuestPresence.TIMEOUT.toNanos();
        segment.probe();
        assertThat(heard)
                .containsExactly((CARD + NODE + "0806 0001080006040001" + NODE + "0a600001 000000000000 0a600510")
                        .replace(" ", ""));
        String response = NODE + CARD + "0806 0001080006040002" + CARD + "%s" + NODE + "0a600001";
        take(response.formatted("0a600511"));
        assertThat(presence.probed(0)).as("another address").isFalse();

        take(response.formatted("0a600510"));
        assertThat(presence.probed(10 * timeout)).isTrue();
        assertThat(presence.probed(11 * timeout - 1)).isTrue();
        assertThat(presence.probed(11 * timeout)).isFalse();

        take(response.formatted("0a600510"));
        presence.reset();
        assertThat(presence.probed(12 * timeout)).as("QEMU restarted").isFalse();
    }

    @Test
    void firmware_that_tries_a_network_boot_is_no_booted_guest() {
        discover("5d020007");
        segment.presence().responded();
        assertThat(segment.presence().probed(0)).isFalse();

        discover("");
        assertThat(segment.presence().probed(0)).isTrue();
    }

    private void discover(String options) {
        byte[] message = HexFormat.of().parseHex("01010600" + "00".repeat(232) + "63825363350101" + options);
        ByteBuffer packet = ByteBuffer.allocate(28 + message.length)
                .putShort(22, Dhcp.SERVER)
                .put(28, message);
        assertThat(take(ALL + CARD + "0800" + hex(Packet.address(packet, Packet.UDP, 0, -1))))
                .isTrue();
    }

    @Test
    void packets_go_out_without_what_fills_up_their_frames() {
        String packet = hex(packet(OWN, ROUTER));
        assertThat(take(NODE + CARD + "0800" + packet + "00000000")).isTrue();
        assertThat(sent).containsExactly(packet);
    }

    @Test
    void wrong_frames_are_dropped() {
        assertThat(take(CARD + CARD + "0800" + hex(packet(OWN, ROUTER)))).isFalse();
        assertThat(take(NODE + CARD + "0800" + hex(packet(ROUTER, ROUTER)))).isFalse();
        assertThat(take(NODE + CARD + "0800" + hex(packet(OWN, OWN)))).isFalse();
        assertThat(take(NODE + CARD + "0800" + hex(packet(OWN, InetAddress.ofLiteral("224.0.0.1")))))
                .isFalse();
        assertThat(take(NODE + CARD + "86dd" + hex(packet(OWN, ROUTER)))).isFalse();
        assertThat(take(NODE + CARD + "0800" + hex(packet(OWN, ROUTER)).substring(0, 42)))
                .isFalse();
        assertThat(take(NODE)).isFalse();
        assertThat(sent).isEmpty();
        assertThat(heard).isEmpty();
    }

    /// @param options after the type of the message
    private ByteBuffer ask(int type, int using, String options) {
        ByteBuffer message = ByteBuffer.allocate(240 + 3 + options.length() / 2 + 1);
        message.putInt(0x01010600).putInt(0x12345678).putInt(0x00008000).putInt(using);
        message.position(28).put(HexFormat.of().parseHex(CARD));
        message.position(236).putInt(0x63825363);
        message.put((byte) 53).put((byte) 1).put((byte) type);
        message.put(HexFormat.of().parseHex(options)).put((byte) 255);
        String length = "%04x".formatted(8 + message.capacity());
        ByteBuffer whole = ByteBuffer.allocate(28 + message.capacity());
        whole.position(20)
                .put(HexFormat.of().parseHex("00440043" + length + "0000"))
                .put(message.flip());
        Packet.address(whole.rewind(), Packet.UDP, using, -1);
        heard.clear();
        take(ALL + CARD + "0800" + hex(whole));
        return heard.isEmpty()
                ? ByteBuffer.allocate(0)
                : ByteBuffer.wrap(HexFormat.of().parseHex(heard.getFirst())).position(14 + 28);
    }

    private static byte type(ByteBuffer answer) {
        return answer.get(answer.position() + 242);
    }

    @Test
    void a_machine_gets_its_address() {
        ByteBuffer offer = ask(1, 0, "");
        assertThat(type(offer)).isEqualTo((byte) 2);
        assertThat(offer.getInt(offer.position() + 4)).isEqualTo(0x12345678);
        assertThat(offer.getInt(offer.position() + 16)).isEqualTo(Packet.number(OWN));
        assertThat(offer.remaining()).isGreaterThanOrEqualTo(300);
        assertThat(hex(offer))
                .contains("0104ffff0000", "03040a600001", "06040a600001", "1a020578", "330400015180")
                .contains("0c03" + HexFormat.of().formatHex("web".getBytes(US_ASCII)));

        assertThat(type(ask(3, 0, "32040a600510" + "36040a600001"))).isEqualTo((byte) 5);
        assertThat(type(ask(3, Packet.number(OWN), ""))).isEqualTo((byte) 5);
        assertThat(type(ask(3, 0, "32040a600511"))).isEqualTo((byte) 6);
        assertThat(ask(3, 0, "32040a600510" + "36040a600009").hasRemaining())
                .as("it chose another server")
                .isFalse();
    }

    @Test
    void anything_may_come() {
        var random = new Random(Seeds.first());
        for (int i = 0; i < 100_000; i++) {
            byte[] frame = new byte[random.nextInt(400)];
            random.nextBytes(frame);
            ByteBuffer bytes = ByteBuffer.wrap(frame);
            if (frame.length > 60) {
                bytes.put(HexFormat.of().parseHex(random.nextBoolean() ? NODE : ALL));
                bytes.putShort(12, (short) (random.nextBoolean() ? 0x0800 : 0x0806));
                bytes.put(14, (byte) 0x45).putShort(16, (short) (frame.length - 14));
                bytes.put(23, random.nextBoolean() ? Packet.UDP : 6)
                        .putInt(30, -1)
                        .putInt(34, 0x00440043);
            }
            segment.take(bytes.rewind());
        }
        assertThat(sent).isEmpty();
    }

    @Test
    void errors_answer_packets_and_no_errors() {
        ByteBuffer packet = packet(ROUTER, OWN);
        ByteBuffer error = Packet.tooLarge(packet, 1400).orElseThrow();
        assertThat(hex(error)).contains("0304").endsWith("00000578" + hex(packet));
        assertThat(Packet.destination(error)).isEqualTo(Packet.number(ROUTER));
        assertThat(Packet.sum(error, 0, 20, 0)).isZero();
        assertThat(Packet.sum(error, 20, error.remaining() - 20, 0)).isZero();
        assertThat(Packet.tooLarge(error, 1400)).isEmpty();
    }

    @Test
    void a_packet_ends_after_as_many_nodes_as_it_says() {
        ByteBuffer packet = packet(ROUTER, OWN);
        for (int i = 1; i < 64; i++) {
            assertThat(Packet.hop(packet)).isTrue();
            assertThat(Packet.sum(packet, 0, 20, 0)).isZero();
        }
        assertThat(Packet.hop(packet)).isFalse();
    }
}
