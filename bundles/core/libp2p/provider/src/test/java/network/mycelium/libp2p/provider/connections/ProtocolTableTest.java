package network.mycelium.libp2p.provider.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mycelium.node.metrics.Metric;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import org.junit.jupiter.api.Test;

class ProtocolTableTest {
    private final ProtocolTable table = new ProtocolTable();

    private ProtocolTable.Offer offer(String protocol) {
        var codec = new MessageCodec<byte[]>(1, bytes -> bytes, bytes -> bytes);
        var rpc = new RequestResponse<>(protocol, Duration.ZERO, codec, codec);
        return table.add(protocol, rpc.server((peer, request) -> request));
    }

    private List<String> countedProtocols() {
        return table.metrics().getFirst().samples().stream()
                .map(sample -> sample.labels().get("protocol"))
                .distinct()
                .toList();
    }

    @Test
    void the_metrics_of_the_registered_handlers_are_merged_by_name() {
        table.add("/plain", stream -> {});
        offer("/one");
        ProtocolTable.Offer two = offer("/two");
        assertThat(table.metrics())
                .extracting(Metric::name)
                .containsExactly("mycelium_libp2p_requests_sent_total", "mycelium_libp2p_requests_served_total");
        assertThat(countedProtocols()).containsExactlyInAnyOrder("/one", "/two");
        table.remove("/two", two);
        assertThat(countedProtocols()).containsExactly("/one");
    }
}
