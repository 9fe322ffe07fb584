package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.identity.JoinRelay;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.identity.provider.membership.Tickets;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

/// Tickets of an issuer that has a relay.
class RelayedJoinTest extends TestNodes {
    private static final Multiaddr CIRCUIT = Multiaddr.parse(
            "/ip4/127.0.0.1/tcp/1/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA/p2p-circuit");

    @Test
    void a_ticket_keeps_its_relay_among_many_addresses_and_has_a_pass_without_its_secret() throws Exception {
        TestNode founder = founder();
        assertThat(Tickets.read(founder.envelopes, founder.invite(1)).relayPass())
                .isEmpty();
        for (int port = 1; port <= 20; port++) {
            founder.swarm.addressManager().add(Multiaddr.parse("/ip4/127.0.0.1/tcp/" + port));
        }
        founder.swarm.addressManager().add(CIRCUIT);

        Ticket ticket = Tickets.read(founder.envelopes, founder.invite(1));

        Envelopes.Opened pass = founder.envelopes.open(JoinRelay.PASS_DOMAIN, ticket.relayPass());
        assertThat(ticket.addresses()).hasSize(16).endsWith(CIRCUIT);
        assertThat(pass.signer()).isEqualTo(founder.swarm.id());
        assertThat(pass.payload())
                .isEqualTo(new ProtoWriter()
                        .bytes(1, ticket.network().bytes())
                        .varint(2, ticket.expires().toEpochMilli())
                        .toBytes());
    }

    @Test
    void only_such_a_ticket_uses_the_relay_service_and_a_node_without_it_joins_directly() throws Exception {
        TestNode founder = founder();
        String plain = founder.invite(1);
        founder.swarm.addressManager().add(CIRCUIT);
        String relayed = founder.invite(2);
        List<String> passes = new ArrayList<>();
        for (String ticket : List.of(plain, relayed)) {
            TestNode member = node("member" + nodes.size());
            member.identity.relay = (issuer, addresses, pass) -> {
                passes.add(Arrays.toString(pass));
                return member.swarm.connect(issuer, addresses);
            };
            member.identity.join(ticket, "member" + nodes.size());
        }

        assertThat(passes)
                .containsExactly(
                        Arrays.toString(Tickets.read(founder.envelopes, relayed).relayPass()));
        assertThat(node("old").identity.join(relayed, "old").name()).isEqualTo("test");
    }
}
