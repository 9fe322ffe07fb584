package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity.AuditEntry;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.NetworkIdentity.TicketInfo;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MovingMemberTest extends TestNodes {
    private TestNode from;
    private TestNode to;
    private TestNode mover;
    private PeerId peer;

    @BeforeEach
    void networks() throws Exception {
        from = founder();
        to = founder();
        mover = joined(from, "mover", Access.STANDARD);
        peer = mover.swarm.id();
    }

    private void awaitJoined() {
        await().until(() ->
                mover.identity.network().equals(to.identity.network()) && Files.notExists(temp.resolve("mover-next")));
    }

    @Test
    void a_redeemed_ticket_joins_the_node_after_its_restart_with_one_audit_log() throws Exception {
        String ticket = to.invite(1);
        from.statements.publish("note", "private", new byte[] {1}, Duration.ofHours(1));
        await().until(() -> mover.statements.find("note", "private").isPresent());
        List<AuditEntry> before = mover.identity.audit();
        TicketInfo info = mover.identity.readTicket(ticket);
        assertThat(info.network()).isEqualTo(to.identity.network().orElseThrow().id());
        assertThat(info.issuer()).isEqualTo(to.swarm.id());

        to.identity.redeem(ticket, peer, "moved", true);
        assertThat(to.identity.member(peer)).isEmpty();
        to.identity.redeem(ticket, peer, "moved", false);
        to.identity.redeem(ticket, peer, "moved", false);
        mover.identity.leaveFor(ticket, "moved");
        mover.restart();

        awaitJoined();
        assertThat(mover.identity.member(peer).map(Member::name)).contains("moved");
        assertThat(mover.identity.audit()).startsWith(before.toArray(AuditEntry[]::new));
        assertThat(mover.identity.audit()).extracting(AuditEntry::action).containsExactly("join", "move", "join");
        assertThat(mover.statements.of("note")).isEmpty();
        assertThatThrownBy(() -> to.identity.redeem(ticket, from.swarm.id(), "", true))
                .hasMessageContaining("used up");
    }

    @Test
    void a_dry_run_refuses_what_the_redemption_would() throws Exception {
        assertThatThrownBy(() -> to.identity.redeem(to.invite(1), peer, "founder", true))
                .hasMessageContaining("founder");
        assertThatThrownBy(() -> to.identity.redeem(from.invite(1), peer, "", true))
                .hasMessageContaining("another node or for another network");
        assertThat(to.identity.members()).hasSize(1);
    }

    @Test
    void an_admitted_node_joins_after_its_ticket_has_expired_and_no_other_does() throws Exception {
        String ticket =
                to.identity.invite(new Invitation(Access.STANDARD, List.of(), Map.of(), 2, Duration.ofSeconds(3)));
        to.identity.redeem(ticket, peer, "", false);
        mover.identity.leaveFor(ticket, "");
        Instant expires = mover.identity.readTicket(ticket).expires();
        await().until(() -> Instant.now().isAfter(expires));

        mover.restart();

        awaitJoined();
        assertThatThrownBy(() -> node("late").identity.join(ticket, "late")).hasMessageContaining("expired");
    }

    @Test
    void no_network_is_joined_while_the_home_has_data_of_the_former_one() throws Exception {
        String ticket = to.invite(1);
        Path journal = Files.writeString(temp.resolve("move"), "");
        mover.identity.leaveFor(ticket, "");
        mover.restart();

        assertThatThrownBy(() -> mover.identity.join(ticket, "early")).hasMessageContaining("former network");
        assertThatThrownBy(() -> mover.identity.init("early", false)).hasMessageContaining("former network");

        Files.delete(journal);
        mover.restart();
        awaitJoined();
    }

    @Test
    void a_node_whose_ticket_fails_takes_another_and_keeps_its_log_or_ends_the_move() throws Exception {
        String used = to.invite(1);
        to.identity.redeem(used, from.swarm.id(), "", false);
        mover.identity.leaveFor(used, "");
        mover.restart();

        mover.identity.join(to.invite(1), "second");
        assertThat(mover.identity.audit()).extracting(AuditEntry::action).containsExactly("join", "move", "join");

        mover.identity.leaveFor(from.invite(1), "");
        mover.identity.leave();
        assertThat(temp.resolve("mover-next")).doesNotExist();
        assertThat(mover.folder).doesNotExist();
    }
}
