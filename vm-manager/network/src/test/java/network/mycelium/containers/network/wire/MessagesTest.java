package network.mycelium.containers.network.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/containers/v1/tcp.proto");

    private static InetSocketAddress at(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    @Test
    void messages_follow_their_schema() {
        assertThat(SCHEMA.objections()).isEmpty();
        Seeds.each(3, seed -> {
            var random = new Random(seed);
            var messages = new RandomMessages(random)
                    .with("Open.client")
                    .where("Open.port", RandomMessages.numbers(1, 0xffff))
                    .where("Open.client_port", RandomMessages.numbers(0, 0xffff))
                    .where("Open.peer", RandomMessages.bytes(4))
                    .where("Open.client", RandomMessages.bytes(4));
            try {
                Comparisons.check(SCHEMA.message("Open"), messages, random, Open::parse, Open::toBytes);
                Comparisons.check(SCHEMA.message("Opened"), messages, random, Opened::parse, Opened::toBytes);
            } catch (Exception e) {
                throw new AssertionError(e.getMessage(), e);
            }
        });
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        var open = new Open("web.default", "web-2", 80, false, "shop.default", false, at("10.97.4.2", 40_000));
        VectorPage.check(
                "containers-tcp.md",
                Map.of(
                        "open", open.toBytes(),
                        "ready", Opened.READY.toBytes(),
                        "refused", new Opened(Opened.Status.REFUSED, "not from there").toBytes()));
    }

    /// As HAProxy's `proxy-protocol.txt` describes it, read back by hand.
    @Test
    void a_container_hears_who_its_client_is() throws Exception {
        assertThat(HexFormat.of().formatHex(ProxyHeader.of(at("10.97.4.2", 40_000), at("10.96.0.16", 80))))
                .isEqualTo("0d0a0d0a000d0a515549540a" + "2111000c" + "0a610402" + "0a600010" + "9c40" + "0050");
        assertThat(HexFormat.of().formatHex(ProxyHeader.local())).isEqualTo("0d0a0d0a000d0a515549540a" + "20000000");
        ByteBuffer six = ByteBuffer.wrap(ProxyHeader.of(at("fd00::1", 1), at("10.96.0.16", 80)));
        assertThat(six.get(13)).isEqualTo((byte) 0x21);
        assertThat(six.getShort(14)).isEqualTo((short) 36).isEqualTo((short) (six.limit() - 16));
        byte[] address = new byte[16];
        six.get(16, address);
        assertThat(InetAddress.getByAddress(address)).isEqualTo(InetAddress.ofLiteral("fd00::1"));
    }
}
