package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IpfsHttpTest {
    @TempDir
    Path folder;

    private static IpfsConfig config(String gateway, String api) {
        return config(gateway, api, "");
    }

    private static IpfsConfig config(String gateway, String api, String tokenFile) {
        return Fakes.of(
                IpfsConfig.class,
                Map.of(
                        "gateway", a -> gateway,
                        "gateway_domains", a -> new String[0],
                        "gateway_dnslink", a -> new String[0],
                        "dnslink_resolvers", a -> new String[0],
                        "api", a -> api,
                        "api_token_file", a -> tokenFile,
                        "api_origins", a -> new String[0],
                        "fetch_timeout_seconds", a -> 0,
                        "patience_seconds", a -> 1,
                        "refused", a -> new String[0]));
    }

    @Test
    void the_fetch_timeout_overrides_its_older_name() {
        assertThat(IpfsNode.fetchTimeout(config("off", "off"))).hasSeconds(1);
        IpfsConfig both =
                Fakes.of(IpfsConfig.class, Map.of("fetch_timeout_seconds", a -> 7, "patience_seconds", a -> 1));
        assertThat(IpfsNode.fetchTimeout(both)).hasSeconds(7);
    }

    @Test
    void content_is_served_where_the_settings_say_and_health_tells_if_that_fails() throws Exception {
        try (var network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
                var node = new TestNode(network, folder)) {
            Cid cid = node.ipfs.add(new ByteArrayInputStream("hello".getBytes(UTF_8)));

            var off = new IpfsHttp(config("off", "off"), node.ipfs, node.host, "test");
            off.activate();
            assertThat(off.look().problems()).isEmpty();
            assertThat(off.access()).isEmpty();

            var http = new IpfsHttp(config("127.0.0.1:0", "off"), node.ipfs, node.host, "test");
            http.activate();
            int port = http.access().orElseThrow().gateway().orElseThrow().getPort();
            try (var in = URI.create("http://127.0.0.1:%d/ipfs/%s".formatted(port, cid))
                    .toURL()
                    .openStream()) {
                assertThat(in.readAllBytes()).asString(UTF_8).isEqualTo("hello");
            }

            var taken = new IpfsHttp(config("off", "127.0.0.1:" + port), node.ipfs, node.host, "test");
            taken.activate();
            assertThat(taken.look().problems()).hasSize(1);
            http.deactivate();

            var nonsense = new IpfsHttp(config("nonsense", "off"), node.ipfs, node.host, "test");
            nonsense.activate();
            assertThat(nonsense.look().problems().getFirst().problem()).contains("nonsense");

            var locked = new IpfsHttp(config("off", "127.0.0.1:0", folder + "/missing"), node.ipfs, node.host, "test");
            locked.activate();
            assertThat(locked.access()).isEmpty();
            assertThat(locked.look().problems().getFirst().problem()).contains("api.token.file");
        }
    }
}
