package network.mycelium.nat.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Reserve;
import network.mycelium.nat.relay.RelayMessage.Reserved;
import network.mycelium.nat.relay.RelayMessage.Status;
import org.junit.jupiter.api.Test;

class RelayMessageTest {
    private static final PeerId PEER = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void hop_and_stop_use_the_numbers_of_the_specification() {
        String peer = "12280a26" + HEX.formatHex(PEER.bytes());

        assertThat(HEX.formatHex(new Reserve().toBytes(Leg.HOP))).isEqualTo("0800");
        assertThat(HEX.formatHex(new Connect(PEER).toBytes(Leg.HOP))).isEqualTo("0801" + peer);
        assertThat(HEX.formatHex(new Connect(PEER).toBytes(Leg.STOP))).isEqualTo("0800" + peer);
        assertThat(HEX.formatHex(new Status(RelayStatus.OK).toBytes(Leg.HOP))).isEqualTo("08022864");
        assertThat(HEX.formatHex(new Status(RelayStatus.OK).toBytes(Leg.STOP))).isEqualTo("08012064");
    }

    @Test
    void a_limit_and_an_address_of_an_unknown_protocol_are_skipped() {
        assertThat(RelayMessage.parse(HEX.parseHex("0802" + "22020878" + "2864"), Leg.HOP))
                .isEqualTo(new Status(RelayStatus.OK));
        var reserved =
                (Reserved) RelayMessage.parse(HEX.parseHex("0802" + "1a06" + "0805" + "1202ff7f" + "2864"), Leg.HOP);
        assertThat(reserved.expires()).isEqualTo(5);
        assertThat(reserved.addresses()).isEmpty();
    }

    @Test
    void damaged_messages_are_parsed_or_refused_as_invalid() {
        Multiaddr address = Multiaddr.parse("/ip4/192.0.2.1/tcp/1").of(PEER);
        List<byte[]> valid = List.of(
                new Connect(PEER).toBytes(Leg.HOP),
                new Reserved(5, List.of(address), new byte[8]).toBytes(Leg.HOP),
                new AutoNatMessage.DialRequest(List.of(address.bytes()), -1).toBytes(),
                new AutoNatMessage.DialResponse(200, 1, 200).toBytes());
        var random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            byte[] bytes = valid.get(round % valid.size()).clone();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            Leg leg = Leg.values()[random.nextInt(2)];
            for (Throwable failure : new Throwable[] {
                catchThrowable(() -> RelayMessage.parse(bytes, leg)), catchThrowable(() -> AutoNatMessage.parse(bytes))
            }) {
                assertThat(failure == null || failure instanceof IllegalArgumentException)
                        .as("%s: %s", HEX.formatHex(bytes), failure)
                        .isTrue();
            }
        }
    }
}
