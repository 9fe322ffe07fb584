package network.mycelium.libp2p.core.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import org.junit.jupiter.api.Test;

class DnsaddrResolverTest {
    private static final PeerId ONE = new NodeKey(new byte[32]).peerId();
    private static final PeerId OTHER = new NodeKey("x".repeat(32).getBytes(StandardCharsets.UTF_8)).peerId();
    private static final String TCP = "/ip4/192.0.2.1/tcp/1";

    private final Map<String, List<String>> zone = new HashMap<>();
    private final List<String> lookups = new ArrayList<>();

    private List<String> resolve(String address) throws IOException {
        TxtRecords records = name -> {
            lookups.add(name);
            if (name.contains("down")) {
                throw new IOException("no answer");
            }
            return zone.getOrDefault(name, List.of());
        };
        return new DnsaddrResolver(records)
                .resolve(Multiaddr.parse(address)).stream()
                        .map(Multiaddr::toString)
                        .toList();
    }

    private void publish(String name, String... addresses) {
        zone.put(
                "_dnsaddr." + name,
                Arrays.stream(addresses).map(text -> "dnsaddr=" + text).toList());
    }

    @Test
    void other_peers_invalid_records_and_failing_names_are_skipped() throws Exception {
        publish("a", "/dnsaddr/down", "/dnsaddr/b/p2p/" + ONE, "/dnsaddr/c/p2p/" + OTHER, "/unknown/1", "");
        publish("b", TCP + "/p2p/" + ONE, TCP + "0/p2p/" + OTHER);
        assertThat(resolve("/dnsaddr/a/p2p/" + ONE)).containsExactly(TCP + "/p2p/" + ONE);
        assertThat(lookups).doesNotContain("_dnsaddr.c");
        assertThat(resolve("/dnsaddr/a")).hasSize(2);
        assertThatThrownBy(() -> resolve("/dnsaddr/down")).hasMessage("no answer");
    }

    @Test
    void four_levels_are_followed_and_five_are_not() throws Exception {
        IntStream.range(1, 5).forEach(i -> publish("n" + i, "/dnsaddr/n" + (i + 1)));
        publish("n5", TCP);
        assertThat(resolve("/dnsaddr/n2")).containsExactly(TCP);
        assertThatThrownBy(() -> resolve("/dnsaddr/n1")).hasMessageContaining("more than 4 levels");
    }

    @Test
    void a_cycle_is_looked_up_once() {
        publish("a", "/dnsaddr/A");
        assertThatThrownBy(() -> resolve("/dnsaddr/a")).hasMessage("_dnsaddr.a has no TXT record dnsaddr=MULTIADDR");
        assertThat(lookups).hasSize(1);
    }

    @Test
    void results_and_lookups_are_limited() throws Exception {
        publish("wide", IntStream.range(0, 100).mapToObj(i -> TCP + i).toArray(String[]::new));
        assertThat(resolve("/dnsaddr/wide")).hasSize(32);
        lookups.clear();
        publish("fan", IntStream.range(0, 100).mapToObj(i -> "/dnsaddr/n" + i).toArray(String[]::new));
        assertThatThrownBy(() -> resolve("/dnsaddr/fan")).isInstanceOf(UnknownHostException.class);
        assertThat(lookups).hasSize(32);
    }

    @Test
    void the_strings_of_a_record_from_a_name_server_are_joined() throws Exception {
        try (var server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> answer(server, "dnsaddr=/ip4/19", "2.0 \"x\"", "/tcp"));
            TxtRecords records = TxtRecords.server(new InetSocketAddress("127.0.0.1", server.getLocalPort()));
            assertThat(records.of("_dnsaddr.example.test")).containsExactly("dnsaddr=/ip4/192.0 \"x\"/tcp");
            assertThatThrownBy(() -> records.of("a:b")).hasMessageContaining("invalid DNS name");
        }
    }

    private static void answer(DatagramSocket server, String... strings) {
        try {
            var query = new DatagramPacket(new byte[512], 512);
            server.receive(query);
            ByteBuffer reply = ByteBuffer.wrap(query.getData()).position(query.getLength());
            reply.putShort(2, (short) 0x8180).putShort(6, (short) 1);
            reply.putShort((short) 0xc00c)
                    .putShort((short) 16)
                    .putShort((short) 1)
                    .putInt(60);
            reply.putShort((short) (String.join("", strings).length() + strings.length));
            for (String string : strings) {
                reply.put((byte) string.length()).put(string.getBytes(StandardCharsets.UTF_8));
            }
            server.send(new DatagramPacket(reply.array(), reply.position(), query.getSocketAddress()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
