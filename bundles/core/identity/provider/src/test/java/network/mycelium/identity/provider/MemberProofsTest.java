package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MemberProofsTest extends TestNodes {
    @Test
    void a_stranger_learns_of_operators_rotated_keys_and_revocations() throws Exception {
        TestNode founder = founder();
        TestNode rotating = joined(founder, "rotating", Access.STANDARD);
        PeerId revoked = joined(founder, "revoked", Access.STANDARD).swarm.id();
        joined(founder, "unrelated", Access.STANDARD);
        PeerId next = rotating.identity.rotateKey(List.of());
        rotating.restart();
        rotating.swarm.connect(founder.swarm.id(), founder.swarm.addresses());
        await().until(() -> founder.identity.member(next).isPresent());
        founder.identity.revoke(revoked);
        TestNode stranger = node("stranger");

        byte[] proof = founder.identity.proveMembers(List.of(next, revoked, stranger.swarm.id()));
        var proven = stranger.identity.verifyMembers(proof);
        assertThat(proven.network().id())
                .isEqualTo(founder.identity.network().orElseThrow().id());
        assertThat(proven.members())
                .extracting(Member::peer, Member::revoked)
                .containsExactlyInAnyOrder(tuple(founder.swarm.id(), false), tuple(next, false), tuple(revoked, true));
        assertThatThrownBy(() -> stranger.identity.verifyMembers(Arrays.copyOf(proof, proof.length - 1)))
                .isInstanceOf(IdentityException.class);
    }
}
