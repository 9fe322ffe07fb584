package network.mycelium.federation.provider.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.service.ServiceRequest;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.identity.IdentityException;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProofsTest extends TwoNetworks {
    private Host host(int number) {
        return lab.internet.host(PeerId.ofPublicKey(new byte[] {(byte) number}));
    }

    private byte[] proof(LabNetwork of, LabNetwork about) throws IdentityException {
        return of.founder.services.statements().prove(Agreement.KIND, about.id());
    }

    private Stream greet(Host from, LabNode to, int version, String network) throws IOException {
        Stream stream = from.open(to.key, Handshake.PROTOCOL);
        Delimited.write(
                stream,
                new ProtoWriter()
                        .varint(1, version)
                        .text(2, network)
                        .text(3, acme.id())
                        .toBytes());
        Reply.expect(stream.input());
        return stream;
    }

    /// Starts a session as a bridge of bob.
    private void present(Host from, LabNode to, byte[] proof) throws IOException {
        try (Stream stream = greet(from, to, 1, bob.id())) {
            Delimited.write(stream, proof);
            Reply.expect(stream.input());
        }
    }

    /// Stops bob's bridge, and returns a host with its key.
    private Host takeOverBridge() {
        bob.founder.bridge(false);
        await().until(() -> bob.founder.bridgeHost.connections().isEmpty());
        return lab.internet.host(bob.founder.key);
    }

    @Test
    void a_copied_proof_is_useless_without_a_listed_key() throws Exception {
        exportShop();
        Host stranger = host(1);
        assertThatThrownBy(() -> present(stranger, acme.founder, proof(bob, acme)))
                .hasMessage("the agreement does not list the bridge");
        assertThatIOException().isThrownBy(() -> {
            Stream stream = stranger.open(acme.founder.key, BridgeStreams.PROTOCOL);
            byte[] request = new ServiceRequest(SHOP, 80, false).toBytes();
            Delimited.write(stream, new StreamRequest(bob.id(), "service", request).toBytes());
            Reply.expect(stream.input());
        });
        assertThat(acme.founder.gateway.served).hasValue(0);
        shop(bob.founder).close();
    }

    @Test
    void an_older_proof_is_refused_also_after_a_restart_and_by_a_bridge_that_never_saw_the_newer() throws Exception {
        exportShop();
        byte[] old = proof(bob, acme);
        bob.founder.ok("update", "acme", "--level", "discovery");
        await().until(() -> acme.founder.audit("proof").getLast().endsWith("level discovery"));
        Host bridge = takeOverBridge();

        acme.founder.federation.close();
        acme.founder.start();
        LabNode second = acme.member("second").bridge(true);
        acme.founder.ok("update", "bob");
        await().until(() -> !second.audit("proof").isEmpty());

        for (LabNode node : List.of(acme.founder, second)) {
            assertThatThrownBy(() -> present(bridge, node, old))
                    .hasMessageMatching("the proof has the revision of .*, but that of .* was seen");
            assertThat(node.audit("refusal")).anyMatch(entry -> entry.endsWith("was seen"));
        }
        present(bridge, acme.founder, proof(bob, acme));
    }

    @Test
    void a_proof_under_an_older_charter_is_refused() throws Exception {
        exportShop();
        byte[] old = proof(bob, acme);
        bob.operator("ben");
        await().until(() -> acme.founder.audit("proof").getLast().contains("charter 1"));

        assertThatThrownBy(() -> present(takeOverBridge(), acme.founder, old))
                .hasMessage("the proof has charter 0, but 1 was seen");
    }

    @Test
    void proofs_of_and_for_a_third_network_are_refused() throws Exception {
        LabNetwork carol = lab.network("carol");
        exportShop();
        FederationLab.federate(acme, carol, "--export", "service/db");
        FederationLab.federate(bob, carol);
        byte[] request =
                new StreamRequest(bob.id(), "service", new ServiceRequest(SHOP, 80, false).toBytes()).toBytes();
        try (Stream stream = carol.founder.bridgeHost.open(acme.founder.key, BridgeStreams.PROTOCOL)) {
            Delimited.write(stream, request);
            assertThatThrownBy(() -> Reply.expect(stream.input())).hasMessage("the bridges have no session");
        }
        assertThatThrownBy(() -> carol.founder.gateway.dial("acme", SHOP)).hasMessage("shop.default is not exported");

        Host bridge = takeOverBridge();
        for (byte[] foreign : List.of(proof(carol, acme), proof(bob, carol), proof(acme, bob))) {
            assertThatThrownBy(() -> present(bridge, acme.founder, foreign))
                    .hasMessage("the proof is for another pair of networks");
        }
        assertThatThrownBy(() -> present(bridge, acme.founder, new byte[] {1, 2, 3}))
                .hasMessageStartingWith("Invalid proof");
    }

    @Test
    void another_version_is_refused_with_what_to_do() {
        exportShop();
        assertThatThrownBy(() -> greet(host(1), acme.founder, 2, bob.id()))
                .hasMessageStartingWith("Unsupported protocol version 2: expected 1. Update the component federation");
    }

    @Test
    void a_damaged_record_of_the_newest_proof_stops_the_agreement_until_it_is_deleted() throws Exception {
        exportShop();
        acme.founder.federation.close();
        Path file = Files.write(acme.founder.directory.resolve(bob.id() + ".proof"), new byte[] {1, 2, 3});
        acme.founder.start();

        await().until(() -> acme.founder.problems().stream().anyMatch(text -> text.contains(file.toString())));
        assertThat(acme.founder.federation.grants()).isEmpty();

        Files.delete(file);
        acme.founder.awaitState("bob", Partner.CONNECTED);
    }

    @Test
    void strangers_are_bounded_and_partners_are_served_as_before() throws Exception {
        exportShop();
        ServiceConnection open = shop(bob.founder);
        List<Host> strangers = new ArrayList<>();
        for (int i = 0; i < Strangers.MAX_CONNECTIONS; i++) {
            strangers.add(host(i));
            strangers.getLast().connect(acme.founder.key, List.of());
        }
        assertThatThrownBy(() -> host(99).connect(acme.founder.key, List.of()))
                .hasMessageContaining("16 connections without an agreement");
        for (int i = 0; i < Strangers.MAX_REQUESTS; i++) {
            greet(strangers.get(i), acme.founder, 1, bob.id());
        }
        assertThatThrownBy(() -> greet(strangers.getLast(), acme.founder, 1, bob.id()))
                .hasMessageContaining("too many requests");

        EchoGateway.assertEchoes(open);
        bob.founder.reachable = false;
        bob.founder.federation.close();
        bob.founder.start();
        bob.founder.awaitState("acme", Partner.CONNECTED);
        shop(bob.founder).close();
        await().until(() ->
                strangers.stream().allMatch(host -> host.connections().isEmpty()));
    }

    @Test
    void an_oversized_proof_is_refused_before_it_is_read() throws Exception {
        exportShop();
        Stream stream = greet(host(1), acme.founder, 1, bob.id());
        stream.write(new byte[] {-1, -1, -1, 0x7f}, 0, 4);
        assertThatThrownBy(() -> Reply.expect(stream.input())).isInstanceOf(Libp2pException.class);
    }
}
