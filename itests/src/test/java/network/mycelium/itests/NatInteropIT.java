package network.mycelium.itests;

import static network.mycelium.itests.NatPeers.address;
import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.itests.NatPeer.Foreign;
import network.mycelium.itests.NatPeer.Node;
import network.mycelium.itests.NatPeers.Kind;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.Router;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// go-libp2p and js-libp2p in each role of relaying, AutoNAT v2 and hole punching, with the component `nat` in the
/// others.
@Tag("reach")
@Timeout(900)
class NatInteropIT {
    /// Far more than the 128 KiB that their relays allow.
    private static final long BULK = 4 << 20;

    @TempDir
    Path temp;

    private RouterLab lab;
    private NatPeers peers;

    @BeforeEach
    void begin() throws IOException {
        Optional<String> missing = RouterLab.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        lab = new RouterLab(temp);
        peers = new NatPeers(temp);
    }

    @AfterEach
    void end() throws Exception {
        if (lab != null) {
            try (RouterLab _ = lab) {
                peers.close();
            }
        }
    }

    private Host behind(Nat nat) throws IOException {
        return lab.router(nat).host();
    }

    /// Both are behind symmetric NAT, so the connection stays on the relay.
    private static void relays(String relay, NatPeer listener, NatPeer dialler) throws IOException {
        dialler.connect("%s/p2p-circuit/p2p/%s".formatted(relay, listener.id()));
        dialler.ping(listener);
        await().atMost(SOON).until(() -> listener.isRelayed(dialler).isPresent());
        listener.ping(dialler);
        assertThat(dialler.isRelayed(listener)).contains(true);
        assertThat(listener.isRelayed(dialler)).contains(true);
    }

    @ParameterizedTest
    @EnumSource
    void a_foreign_relay_with_its_usual_limits_carries_each_pair(Kind kind) throws Exception {
        Host open = lab.publicHost();
        String relay = address(open, peers.foreign(kind, open, "relay", "limited"));
        Foreign foreignListener = peers.foreign(kind, behind(Nat.SYMMETRIC));
        Foreign foreignDialler = peers.foreign(kind, behind(Nat.SYMMETRIC));
        Node listener = peers.node(behind(Nat.SYMMETRIC));
        Node dialler = peers.node(behind(Nat.SYMMETRIC));
        listener.reserve(relay);
        foreignListener.reserve(relay);

        relays(relay, listener, dialler);
        relays(relay, listener, foreignDialler);
        relays(relay, foreignListener, dialler);
    }

    @ParameterizedTest
    @EnumSource
    void our_relay_carries_foreign_listeners_and_diallers_without_a_byte_limit(Kind kind) throws Exception {
        Host open = lab.publicHost();
        Foreign foreignListener = peers.foreign(kind, behind(Nat.SYMMETRIC));
        Foreign foreignDialler = peers.foreign(kind, behind(Nat.SYMMETRIC));
        String relay = address(open, peers.node(open, "relay = always"));
        Node ours = peers.node(behind(Nat.SYMMETRIC));
        ours.reserve(relay);
        foreignListener.reserve(relay);

        relays(relay, foreignListener, foreignDialler);
        relays(relay, foreignListener, ours);
        relays(relay, ours, foreignDialler);

        assertThat(foreignDialler
                        .process()
                        .askObject("perf", "peer", foreignListener.id(), "up", BULK, "down", BULK)
                        .getLong("came"))
                .isEqualTo(BULK);
    }

    @ParameterizedTest
    @EnumSource
    void a_foreign_autonat_server_tells_a_reachable_node_from_one_behind_nat(Kind kind) throws Exception {
        Host open = lab.publicHost();
        String server = address(open, peers.foreign(kind, open, "autonat", true));
        Node reachable = peers.node(lab.publicHost());
        Node hidden = peers.node(behind(Nat.PORT_RESTRICTED));

        reachable.connect(server);
        hidden.connect(server);

        await().atMost(SOON).until(reachable::reachability, "reachable"::equals);
        await().atMost(SOON).until(hidden::reachability, "unreachable"::equals);
    }

    @Test
    void our_autonat_server_dials_go_libp2p_back() throws Exception {
        Host open = lab.publicHost();
        Router forwarding = lab.router(Nat.SYMMETRIC);
        Host inside = forwarding.host();
        forwarding.forward(NatPeers.PORT, inside);
        Foreign reachable = peers.foreign(Kind.GO, inside, "autonat", true);
        Router closed = lab.router(Nat.PORT_RESTRICTED);
        Foreign hidden = peers.foreign(Kind.GO, closed.host(), "autonat", true);
        String server = address(open, peers.node(open));

        reachable.connect(server);
        hidden.connect(server);

        assertThat(reachable.process().ask("check", "address", address(forwarding.publicAddress())))
                .isEqualTo("Public");
        assertThat(hidden.process().ask("check", "address", address(closed.publicAddress())))
                .isEqualTo("Private");
    }

    @Test
    void js_libp2p_announces_its_public_address_after_our_dial_back() throws Exception {
        Host open = lab.publicHost();
        Host own = lab.publicHost();
        Foreign client = peers.foreign(Kind.JS, own, "autonat", true);
        String server = address(open, peers.node(open));
        assertThat(client.process().ask("addresses").toString()).doesNotContain(own.address());

        client.connect(server);

        await().atMost(SOON)
                .until(() -> client.process().ask("addresses").toString().contains(own.address()));
    }

    private static void awaitDirect(NatPeer one, NatPeer other) throws IOException {
        await().atMost(SOON).until(() -> one.isDirect(other) && other.isDirect(one));
        one.ping(other);
        other.ping(one);
    }

    @Test
    void go_libp2p_starts_and_answers_a_hole_punch_between_port_restricted_routers() throws Exception {
        Host open = lab.publicHost();
        String relay = address(open, peers.foreign(Kind.GO, open, "relay", "limited"));
        Foreign listener = peers.foreign(Kind.GO, behind(Nat.PORT_RESTRICTED), "punch", true);
        Foreign dialler = peers.foreign(Kind.GO, behind(Nat.PORT_RESTRICTED), "punch", true);
        Node ours = peers.node(behind(Nat.PORT_RESTRICTED));
        String ourCircuit = ours.reserve(relay);
        String theirCircuit = listener.reserve(relay);
        dialler.connect(relay);
        listener.awaitHolePunching();
        dialler.awaitHolePunching();

        ours.connect(theirCircuit);
        awaitDirect(ours, listener);
        dialler.connect(ourCircuit);
        awaitDirect(ours, dialler);

        for (Foreign go : List.of(listener, dialler)) {
            await().atMost(SOON)
                    .until(() -> go.objects("punches").stream()
                            .anyMatch(outcome ->
                                    outcome.getString("kind").equals("punch") && outcome.getBoolean("success")));
        }
    }

    /// js-libp2p does not dial from its listening port, so one of the two routers has to let a dial in. Neither side
    /// learns that address other than by DCUtR.
    @Test
    void js_libp2p_starts_and_answers_a_hole_punch() throws Exception {
        Host open = lab.publicHost();
        String relay = address(open, peers.foreign(Kind.JS, open, "relay", "limited"));
        Router forwarding = lab.router(Nat.PORT_RESTRICTED);
        Host inside = forwarding.host();
        forwarding.forward(NatPeers.PORT, inside);
        Foreign listener =
                peers.foreign(Kind.JS, inside, "punch", true, "announce", List.of(address(forwarding.publicAddress())));
        Router closed = lab.router(Nat.PORT_RESTRICTED);
        Foreign dialler = peers.foreign(
                Kind.JS, closed.host(), "punch", true, "announce", List.of(address(closed.publicAddress())));
        Node restricted = peers.node(behind(Nat.PORT_RESTRICTED));
        Node cone = peers.node(behind(Nat.FULL_CONE));

        restricted.connect(listener.reserve(relay));
        awaitDirect(restricted, listener);
        dialler.connect(cone.reserve(relay));
        awaitDirect(cone, dialler);
    }
}
