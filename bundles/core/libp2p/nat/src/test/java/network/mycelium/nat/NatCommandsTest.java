package network.mycelium.nat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.node.TestCommands;
import network.mycelium.node.health.HealthCheck.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NatCommandsTest {
    @RegisterExtension
    final TestPeers peers = new TestPeers();

    private static void list(TestPeer node, String name, TestPeer member) {
        node.names.put(member.id(), name);
        node.alive.put(member.id(), member.host().addresses());
    }

    @Test
    void reach_dials_each_member_and_names_the_way_or_the_obstacle() throws Exception {
        TestPeer relay = peers.add().startRelay();
        TestPeer node = peers.add().start();
        list(node, "oak", relay);
        list(node, "birch", peers.add().startBehind(relay.address()));
        list(node, "cedar", peers.add());
        node.names.put(peers.add().id(), "elm");
        var commands = new TestCommands(new NatCommands(node.node()));
        assertThat(commands.run("p2p", "reach", "--no-dial").out().lines()).hasSize(2);

        assertThat(commands.run("p2p", "reach").out().lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).matches("birch +relayed +/ip4/127.0.0.1/tcp/\\d+ +through oak; .*"),
                        line -> assertThat(line)
                                .matches("cedar +unreachable +- +it accepts no dial and has no relay.*"),
                        line -> assertThat(line).matches("elm +unreachable +- +no member receives its heartbeats"),
                        line -> assertThat(line).matches("oak +direct .* this node dialled it"));
        assertThat(commands.run("p2p", "reach", "ash").err()).contains("There is no other member ash");
        assertThat(new TestCommands(new NatCommands(relay.node()))
                        .run("p2p", "nat")
                        .out())
                .containsPattern("is relay +true\nreservations +1\ncircuits +1");
    }

    @Test
    void the_health_check_names_the_relay_that_failed() throws Exception {
        TestPeer plain = peers.add().listening();
        TestPeer node = peers.add().start(NatSettings.Mode.AUTO, TestPeer.LIMITS, plain.address());
        list(node, "oak", plain);
        var monitor = new NatMonitor(node.node(), Duration.ZERO);

        await().untilAsserted(() -> assertThat(monitor.look().problems())
                .extracting(Problem::problem)
                .singleElement()
                .asString()
                .startsWith("This node accepts no dials and has no relay; oak: "));
        plain.start(NatSettings.Mode.ALWAYS, TestPeer.LIMITS);
        await().until(() -> monitor.look().problems().isEmpty());
    }

    @Test
    void an_invalid_setting_is_reported_and_replaced_by_its_default() {
        String valid = "/ip4/192.0.2.1/tcp/1/p2p/" + peers.add().id();
        Map<String, Object> values = Map.of(
                "relay", "sometimes",
                "relay_bandwidth", "fast",
                "relays", new String[] {valid + ", /ip4/192.0.2.2/tcp/1", ""});
        var config = (NatConfig) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NatConfig.class},
                (_, method, _) -> values.getOrDefault(method.getName(), method.getDefaultValue()));

        NatSettings settings = NatSettings.of(config);

        assertThat(settings.relay()).isEqualTo(NatSettings.Mode.AUTO);
        assertThat(settings.limits().bandwidth()).isEqualTo(64 << 20);
        assertThat(settings.relays()).isEqualTo(List.of(Multiaddr.parse(valid)));
        assertThat(settings.unusable()).hasSize(3);
    }
}
