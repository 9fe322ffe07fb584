package network.mycelium.libp2p.portmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import network.mycelium.libp2p.portmap.MappingProtocol.Mapping;
import network.mycelium.support.address.AddressScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UdpProtocolsTest {
    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final Mapping GRANTED = new Mapping(new InetSocketAddress("192.0.2.1", 5000), Duration.ofMinutes(2));

    private final MockRouter router = new MockRouter();
    private final UdpExchange patient = exchange(Duration.ofSeconds(10));

    UdpProtocolsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        router.close();
    }

    private UdpExchange exchange(Duration firstTimeout) {
        return new UdpExchange(MockRouter.LOOPBACK, router.udpAddress(), firstTimeout);
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private static byte[] pcpGrant() {
        return hex("02810000 00000078 00000001" + "00".repeat(12) + "07".repeat(12) + "06000000 0fa1 1388"
                + "00".repeat(10) + "ffff c0000201");
    }

    private static byte[] with(byte[] bytes, int at, String replacement) {
        return ByteBuffer.wrap(bytes.clone()).put(at, hex(replacement)).array();
    }

    /// Every truncation, and the given changes, each with another port so that taking one shows.
    private static List<byte[]> invalidThenValid(byte[] valid, int portAt, Map<Integer, String> changes) {
        byte[] decoy = with(valid, portAt, "0001");
        List<byte[]> replies = new ArrayList<>();
        IntStream.range(1, valid.length).forEach(length -> replies.add(Arrays.copyOf(decoy, length)));
        changes.forEach((at, replacement) -> replies.add(with(decoy, at, replacement)));
        replies.add(valid);
        return replies;
    }

    private static Pcp pcp(UdpExchange exchange) {
        return new Pcp(exchange, hex("07".repeat(12)));
    }

    @Test
    void pcp_skips_truncated_and_foreign_responses() throws Exception {
        var sent = new AtomicReference<byte[]>();
        router.udp = request -> {
            sent.set(request);
            return invalidThenValid(
                    pcpGrant(),
                    42,
                    Map.of(0, "03", 1, "01", 4, "00000000", 24, "08", 36, "11", 40, "0fa2", 42, "0000", 44, "20"));
        };
        assertThat(pcp(patient).map(4001, 4001, LIFETIME)).isEqualTo(GRANTED);
        String mapped = "00".repeat(10) + "ffff";
        assertThat(sent.get())
                .isEqualTo(hex("02010000 00000258" + mapped + "7f000001" + "07".repeat(12) + "06000000 0fa1 0fa1"
                        + mapped + "00000000"));
    }

    @Test
    void nat_pmp_skips_truncated_and_foreign_responses() throws Exception {
        router.udp = request -> request.length == 2
                ? List.of(hex("0080 0000 00000001 c0"), hex("0080 0000 00000001 c0000201"))
                : invalidThenValid(
                        hex("0082 0000 00000001 0fa1 1388 00000078"),
                        10,
                        Map.of(0, "01", 1, "81", 8, "0fa2", 10, "0000", 12, "00000000"));
        assertThat(new NatPmp(patient).map(4001, 4001, LIFETIME)).isEqualTo(GRANTED);
    }

    @Test
    void refusals_are_named() {
        router.udp = request -> List.of(hex("0081 0001 00000001"));
        assertThatThrownBy(() -> pcp(patient).map(4001, 4001, LIFETIME)).hasMessage("refused: unsupported version");
        router.udp = request -> List.of(with(pcpGrant(), 3, "02"));
        assertThatThrownBy(() -> pcp(patient).map(4001, 4001, LIFETIME)).hasMessage("refused: not authorized");
        router.udp = request -> List.of(hex("0080 0063 00000001 00000000"));
        assertThatThrownBy(() -> new NatPmp(patient).map(4001, 4001, LIFETIME)).hasMessage("refused: result 99");
    }

    @Test
    void a_lost_request_is_repeated_and_silence_ends() throws Exception {
        assertThatThrownBy(() -> pcp(exchange(Duration.ofMillis(5))).map(4002, 4002, LIFETIME))
                .hasMessage("no response");
        var requests = new AtomicInteger();
        router.udp = request ->
                request[41] == (byte) 0xa1 && requests.incrementAndGet() > 1 ? List.of(pcpGrant()) : List.of();
        assertThat(pcp(exchange(Duration.ofMillis(500))).map(4001, 4001, LIFETIME))
                .isEqualTo(GRANTED);
    }

    @Test
    void the_gateway_is_the_default_route_with_the_lowest_metric() {
        List<String> table = List.of(
                "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
                "wlan0\t00000000\t0102A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0",
                "eth0\t00000000\tFE01A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0",
                "tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0",
                "ppp0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0");
        assertThat(Route.defaultGateway(table)).contains(InetAddress.ofLiteral("192.168.1.254"));
        assertThat(Route.defaultGateway(table.subList(3, 5))).isEmpty();
    }

    @Test
    void private_shared_and_reserved_addresses_are_not_public() {
        assertThat(List.of(
                        "0.0.0.0",
                        "10.0.0.1",
                        "100.64.0.1",
                        "127.0.0.1",
                        "169.254.0.1",
                        "224.0.0.1",
                        "255.255.255.255"))
                .noneMatch(text -> AddressScope.isPublic(InetAddress.ofLiteral(text)));
        assertThat(AddressScope.isPublic(InetAddress.ofLiteral("192.0.2.1"))).isTrue();
    }
}
