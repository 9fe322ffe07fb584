package network.mycelium.ipfs.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkReplicasTest {
    @TempDir
    private Path folder;

    private static ReplicationConfig config(String strategy) {
        return Fakes.of(
                ReplicationConfig.class,
                Map.of(
                        "storage_class", a -> "standard",
                        "percent", a -> 50,
                        "strategy", a -> strategy,
                        "layout", a -> "",
                        "threat", a -> "none"));
    }

    @Test
    @Tag("slow")
    void what_is_pinned_in_a_network_of_one_node_is_told_to_lack_replicas() throws Exception {
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var node = new TestNode(network, folder.resolve("node"));
                var stores = TestStores.in(folder.resolve("list"), "ipfs")) {
            PeerId self = node.host.id();
            AutoCloseable nothing = () -> {};
            var replicas = new NetworkReplicas(
                    config("adaptive"),
                    node.ipfs,
                    node.host,
                    envelopes(self),
                    stores.stores(),
                    identity(member(self, "ann")),
                    Fakes.of(Presence.class, Map.of("listen", a -> nothing)),
                    Fakes.of(
                            Statements.class,
                            Map.of("listen", a -> nothing, "of", a -> List.of(), "proposals", a -> List.of())));
            replicas.activate();

            Cid file = node.ipfs.add(new ByteArrayInputStream(new byte[] {1}));

            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() -> assertThat(replicas.overview()).isEqualTo(new Replicas.Overview(1, 2)));
            var status = new IpfsStatus(node.ipfs);
            status.replicas = replicas;
            assertThat(status.look().problems())
                    .as("nobody can do anything about it")
                    .isEmpty();
            String reason = "1 of 3 replicas: too few nodes store replicas (1)";
            assertThat(status.look().detail()).contains("1 pins are limited");
            assertThat(replicas.shortfall(file)).contains(reason);
            assertThat(replicas.of(file))
                    .containsExactly(
                            new Replicas.Replica("ann", "kept", "pinned there by a user"),
                            new Replicas.Replica("(network)", "limited", reason + "; class standard, pinned by ann"));
            assertThatThrownBy(() -> replicas.keep(file, "critical", true, Duration.ofMillis(1)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("1 of 4 replicas exist");
            assertThatThrownBy(() -> replicas.await(file, Duration.ofHours(1)))
                    .as("nobody is waited for in vain")
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("No other member can store it");
            assertThat(replicas.unpin(file)).isTrue();
            assertThat(replicas.pins()).isEmpty();
            assertThat(replicas.of(file)).extracting(Replicas.Replica::state).containsExactly("kept", "unpinned");
            replicas.deactivate();
        }
    }

    @Test
    void a_revoked_member_is_not_shown_as_an_owner() {
        List<PeerId> holders = List.of(PeerId.parse("12D3KooWAYjxA62dWgahX1Sef6ruxhtoU2J1B7isUVrS6HNGJxKS"));
        assertThat(NetworkReplicas.owner("birch", false, holders)).isEqualTo("birch");
        assertThat(NetworkReplicas.owner("birch", true, holders)).isEqualTo("the heirs of birch");
        assertThat(NetworkReplicas.owner("birch", true, List.of())).isEqualTo("birch (revoked)");
    }

    @Test
    void why_tells_what_the_network_decided() throws Exception {
        Cid root = Cid.parse("bafkreifzjut3te7nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e");
        AutoCloseable nothing = () -> {};
        try (var network = new MemoryNetwork(1, Conditions.LOCAL);
                var node = new TestNode(network, folder.resolve("node"));
                var stores = TestStores.in(folder.resolve("list"), "ipfs")) {
            PeerId ann = node.host.id();
            var alone = new PlacementRule(List.of(ann), List.of(), true, "licence");
            var elsewhere = new PlacementRule(List.of(), List.of(ann), false, "");
            var replicas = new NetworkReplicas(
                    config("adaptive"),
                    node.ipfs,
                    node.host,
                    envelopes(ann),
                    stores.stores(),
                    identity(member(ann, "ann")),
                    Fakes.of(Presence.class, Map.of("listen", a -> nothing)),
                    Fakes.of(
                            Statements.class,
                            Map.of(
                                    "listen", a -> nothing,
                                    "of", a -> List.of(statement(root, alone.body())),
                                    "proposals", a -> List.of(statement(root, elsewhere.body())))));
            replicas.activate();
            assertThat(replicas.of(root))
                    .containsExactly(
                            new Replicas.Replica("(network)", "decided", "on ann alone: licence"),
                            new Replicas.Replica("(network)", "proposed", "not on ann"));
            replicas.deactivate();
        }
    }

    private static Statement statement(Cid root, byte[] body) {
        return new Statement("placement", root.toString(), 1, Instant.EPOCH, Instant.MAX, body, List.of());
    }

    private static Member member(PeerId peer, String name) {
        return new Member(
                peer, name, Access.FULL, List.of(), Map.of(), peer, Instant.EPOCH, Instant.MAX, false, List.of());
    }

    private static NetworkIdentity identity(Member only) {
        return Fakes.of(NetworkIdentity.class, Map.of("members", a -> List.of(only), "member", a -> Optional.of(only)));
    }

    private static Envelopes envelopes(PeerId self) {
        return Fakes.of(
                Envelopes.class,
                Map.of(
                        "self", a -> self,
                        "seal", a -> a.get(2),
                        "open", a -> new Envelopes.Opened(self, new byte[0], (byte[]) a.get(1))));
    }

    @Test
    void a_strategy_that_there_is_not_is_named_with_those_that_there_are() {
        assertThatThrownBy(() -> NetworkReplicas.settings(config("fast"), 1))
                .hasMessageContaining("no strategy fast")
                .hasMessageContaining("ADAPTIVE");
    }
}
