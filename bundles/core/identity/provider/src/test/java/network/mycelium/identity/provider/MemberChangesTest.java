package network.mycelium.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import network.mycelium.identity.Charters.Change;
import network.mycelium.identity.Member;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

/// Names and labels change while a member keeps its key, access and roles.
class MemberChangesTest extends TestNodes {
    private static Member seenBy(TestNode node, PeerId peer) {
        return node.identity.member(peer).orElseThrow();
    }

    @Test
    void a_member_with_a_rotated_key_is_renamed_and_relabelled() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.READ_ONLY);
        PeerId peer = birch.identity.rotateKey();
        await().until(() -> founder.identity.named("birch").peer().equals(peer));

        founder.identity.rename(peer, "oak");
        founder.identity.relabel(peer, Map.of("zone", "b"));

        Member changed = founder.identity.named("oak");
        assertThat(changed.peer()).isEqualTo(peer);
        assertThat(changed.labels()).isEqualTo(Map.of("zone", "b"));
        assertThat(changed.access()).isEqualTo(Access.READ_ONLY);
        assertThat(changed.roles()).containsExactly("hypha");
    }

    @Test
    void names_stay_unique_and_only_operators_change_them() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        PeerId peer = birch.swarm.id();

        assertThatThrownBy(() -> founder.identity.rename(peer, "Founder")).hasMessageContaining("another member's");
        assertThatThrownBy(() -> founder.charters.propose(new Change.Rename(founder.swarm.id(), "birch"), codes))
                .hasMessageContaining("another member's");
        assertThatThrownBy(() -> founder.identity.relabel(peer, Map.of("a", "\n")))
                .hasMessageContaining("printable");
        assertThatThrownBy(() -> birch.identity.relabel(peer, Map.of("a", "b"))).hasMessageContaining("operator");
        founder.identity.revoke(peer);
        assertThatThrownBy(() -> founder.identity.rename(peer, "oak")).hasMessageContaining("revoked");
        assertThatThrownBy(() -> founder.identity.revoke(peer)).hasMessageContaining("birch is already revoked");
    }

    @Test
    void an_operator_is_renamed_by_a_charter_and_its_statements_stay() throws Exception {
        TestNode founder = founder();
        TestNode birch = joined(founder, "birch", Access.STANDARD);
        PeerId peer = founder.swarm.id();
        assertThatThrownBy(() -> founder.identity.rename(peer, "oak")).hasMessageContaining("network charter rename");

        var rename = new Change.Rename(peer, "oak");
        assertThat(founder.charters.preview(rename).falls()).isEmpty();
        assertThat(founder.charters.propose(rename, List.of(codes.getFirst())).missing())
                .isZero();
        founder.identity.relabel(peer, Map.of("zone", "a"));

        await().until(() -> seenBy(birch, peer).labels().equals(Map.of("zone", "a")));
        assertThat(seenBy(birch, peer).name()).isEqualTo("oak");
        assertThat(seenBy(birch, peer).roles()).containsExactly("sclerotium");
        assertThat(birch.identity.named("birch").revoked()).isFalse();
    }

    @Test
    void an_operator_without_a_certificate_gets_labels() throws Exception {
        TestNode founder = founder();
        PeerId peer = Keys.envelopes(7).self();
        founder.charters.propose(new Change.Add("elm", peer), List.of(codes.getFirst()));

        founder.identity.relabel(peer, Map.of("zone", "c"));

        assertThat(founder.identity.named("elm").labels()).isEqualTo(Map.of("zone", "c"));
    }

    @Test
    void the_founder_chooses_its_name() throws Exception {
        TestNode node = node("first");
        assertThatThrownBy(() -> node.identity.init("home", true, OptionalInt.empty(), " "))
                .hasMessageContaining("name");

        node.identity.init("home", true, OptionalInt.of(2), "oak");

        assertThat(node.identity.members()).extracting(Member::name).containsExactly("oak");
    }
}
