package network.mycelium.federation.provider.move;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.LabNetwork;
import network.mycelium.federation.provider.lab.LabNode;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.libp2p.provider.SeparateHosts;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The mover and the issuer are no bridges.
@Tag("slow")
class TicketRedemptionTest {
    @TempDir
    Path temp;

    private FederationLab lab;
    private LabNetwork home;
    private LabNetwork farm;
    private LabNode mover;
    private LabNode issuer;
    private MoveEndpoints atIssuer;
    private FederatedDestination destination;

    private static MoveEndpoints endpoints(LabNode node) {
        var services = node.services;
        return new MoveEndpoints(
                node.federation, services.host(), services.envelopes(), node.sealing(), services.identity());
    }

    @BeforeEach
    void federate() throws Exception {
        lab = new FederationLab(temp);
        home = lab.network("home");
        farm = lab.network("farm");
        mover = home.member("mover");
        FederationLab.federate(home, farm, "--level", "migration");
        issuer = farm.operator("issuer");
        mover.awaitState("farm", Partner.CONNECTED);
        endpoints(farm.founder);
        atIssuer = endpoints(issuer);
        var services = mover.services;
        destination = new FederatedDestination(
                services.identity(),
                () -> Optional.of(mover.federation),
                new SeparateHosts(),
                new TicketRedemption(services.host(), services.envelopes(), mover.sealing(), services.identity()));
    }

    @AfterEach
    void close() {
        lab.close();
    }

    private static Request request(LabNode by) throws IdentityException {
        String ticket = by.services
                .identity()
                .invite(new Invitation(Access.LIMITED, List.of("edge"), Map.of(), 1, Duration.ofHours(1)));
        return new Request(ticket, "moved", false, Duration.ofMinutes(1));
    }

    private Optional<Member> admitted() {
        return issuer.services.identity().member(mover.id());
    }

    @Test
    void the_issuer_admits_the_key_that_signed_the_request_on_the_terms_of_the_ticket() throws Exception {
        Request request = request(issuer);

        destination.redeem(request, true);
        assertThat(admitted()).isEmpty();
        destination.redeem(request, false);
        destination.redeem(request, false);

        assertThat(admitted().map(member -> List.of(member.name(), member.access(), member.roles())))
                .contains(List.of("moved", Access.LIMITED, List.of("edge")));
    }

    @Test
    void a_third_network_an_absent_issuer_and_a_suspension_admit_nobody() throws Exception {
        Request third = request(lab.network("third").founder);
        assertThatThrownBy(() -> destination.redeem(third, false)).hasMessageContaining("No agreement");

        Request request = request(issuer);
        atIssuer.deactivate();
        assertThatThrownBy(() -> destination.redeem(request, false))
                .isNotInstanceOf(RefusedException.class)
                .hasMessageContaining("does not run the component federation");

        endpoints(issuer);
        farm.founder.ok("suspend", "home");
        await().until(() -> farm.founder.federation.grants().isEmpty());
        assertThatThrownBy(() -> destination.redeem(request, false)).isInstanceOf(IOException.class);
        assertThat(admitted()).isEmpty();
    }

    @Test
    void an_issuer_that_the_node_cannot_dial_is_found_before_the_ticket_is_used() throws Exception {
        Request request = request(issuer);
        issuer.close();

        assertThatThrownBy(() -> destination.redeem(request, true)).hasMessageContaining("unreachable from this node");
    }

    @Test
    void a_bridge_forwards_to_operators_only_and_the_issuer_refuses_a_forgery() throws Exception {
        byte[] member = farm.member("plain").id().toString().getBytes(UTF_8);
        assertThatThrownBy(() -> mover.federation.open("farm", Operation.MIGRATE, member))
                .hasMessageContaining("not an operator");

        try (BridgeStream stream = mover.federation.open(
                "farm", Operation.MIGRATE, issuer.id().toString().getBytes(UTF_8))) {
            stream.send(request(issuer).ticket().getBytes(UTF_8));
            assertThat(new String(stream.receive(1000), ISO_8859_1)).contains("damaged or forged");
        }
    }
}
