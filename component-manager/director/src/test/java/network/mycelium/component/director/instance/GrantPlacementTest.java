package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.director.member.GrantSelector;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.Grants;
import org.junit.jupiter.api.Test;

/// The placement of an instance whose selector names a grant.
class GrantPlacementTest {
    private static final String HOLDER = Members.id(8);
    private static final String OTHER = Members.id(9);

    private static Directive inGrant(Instant issued, String... signers) {
        var selector = new Selector(List.of(), Map.of(Grants.LABEL, "r-1"));
        return new Directive(
                        "containers", "", selector, 1, 0, Optional.empty(), Instant.MAX, 1, issued, List.of(signers))
                .of("web", Needs.NONE, Spread.NODES, List.of());
    }

    private static Directive signedBy(String... signers) {
        return inGrant(Instant.ofEpochSecond(1), signers);
    }

    private static Grants.Provided grant(String id, String holder) {
        return new Grants.Provided(id, holder, Map.of());
    }

    /// As another member reads its report.
    private static LiveMember member(int number, Map<String, String> labels, Grants.Provided... provided) {
        LiveMember plain = Members.heard(Members.member(number, Access.STANDARD, List.of(), labels), 0);
        Set<String> grants = GrantSelector.reported(List.of(provided), List.of(signedBy(HOLDER)));
        byte[] report =
                plain.state().with(SimulatedInstances.OFFER.withGrants(grants)).toBytes();
        return new LiveMember(plain.member(), NodeState.parse(report), plain.roles(), false, 0);
    }

    private static Explanation placement(Directive directive, LiveMember... members) {
        return Explanation.of(directive, List.of(), List.of(members));
    }

    @Test
    void it_follows_the_grant_from_provider_to_provider() {
        Grants.Provided grant = grant("r-1", HOLDER);
        assertThat(placement(signedBy(HOLDER), member(0, Map.of(), grant), member(1, Map.of()))
                        .placed())
                .containsExactly(Members.id(0));
        assertThat(placement(signedBy(HOLDER), member(0, Map.of()), member(1, Map.of(), grant))
                        .placed())
                .containsExactly(Members.id(1));
    }

    @Test
    void neither_another_holder_nor_another_grant_nor_a_label_attracts_it() {
        Explanation placement = placement(
                signedBy(HOLDER),
                member(0, Map.of(), grant("r-1", OTHER)),
                member(1, Map.of(), grant("r-12", HOLDER)),
                member(2, Map.of(Grants.LABEL, "r-1")));
        assertThat(placement.placed()).isEmpty();
        assertThat(placement.objections()).hasSize(3).allMatch(why -> why.contains("does not provide the grant r-1"));
    }

    @Test
    void only_a_draft_is_placed_without_the_signature_of_the_holder() {
        LiveMember provider = member(0, Map.of(), grant("r-1", HOLDER));
        assertThat(placement(inGrant(Instant.EPOCH), provider).placed()).hasSize(1);
        assertThat(placement(signedBy(OTHER, HOLDER), provider).placed()).hasSize(1);
        assertThat(placement(signedBy(), provider).placed()).isEmpty();
    }

    @Test
    void a_grant_in_use_stays_in_the_report_among_many_newer_ones() {
        var grants = IntStream.rangeClosed(1, 500).mapToObj(number -> grant("r-" + number, HOLDER));
        LiveMember provider = member(0, Map.of(), grants.toArray(Grants.Provided[]::new));
        assertThat(provider.state().offer().grants()).hasSize(32).contains("r-500@" + HOLDER);
        assertThat(placement(signedBy(HOLDER), provider).placed()).hasSize(1);
    }
}
