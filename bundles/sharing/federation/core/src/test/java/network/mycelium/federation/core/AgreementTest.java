package network.mycelium.federation.core;

import static network.mycelium.federation.core.Samples.A;
import static network.mycelium.federation.core.Samples.B;
import static network.mycelium.federation.core.Samples.half;
import static network.mycelium.federation.core.Samples.side;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// How the changes of one half affect suspensions, and the match with the other half.
class AgreementTest {
    private final Agreement own = half(side(A, Level.DISCOVERY), B);
    private final Agreement partner = half(side(B, Level.DISCOVERY), A);

    static Stream<UnaryOperator<Agreement>> changes() {
        return Stream.of(
                half -> half.with(side(half.own().network(), Level.MIGRATION, "namespace/lab"), Limits.DEFAULT),
                half -> half.expiring(Samples.END.plus(Duration.ofDays(90))),
                half -> half.revisedAt(Samples.END));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void an_update_or_a_renewal_lifts_no_suspension(UnaryOperator<Agreement> change) {
        assertThat(change.apply(own).suspension()).isEqualTo(own.suspension());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void an_update_or_a_renewal_undoes_no_revocation(UnaryOperator<Agreement> change) {
        assertThat(change.apply(own.asRevoked()).revoked()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void a_network_changes_its_half_without_its_partner(UnaryOperator<Agreement> change) {
        assertThat(new ProvenAgreement(change.apply(partner), 1).mismatch(own)).isEmpty();
    }

    @Test
    void no_earlier_suspension_stops_a_resumed_agreement() {
        assertThat(Stream.iterate(own, Agreement::resumed).limit(3).map(Agreement::suspension))
                .doesNotHaveDuplicates();
    }

    @Test
    void the_own_half_does_not_prove_the_partner() {
        assertThat(new ProvenAgreement(own, 1).mismatch(own)).isPresent();
    }

    @Test
    void a_third_network_cannot_answer_for_the_partner() {
        Agreement third = half(side("c".repeat(64), Level.DISCOVERY), A);

        assertThat(new ProvenAgreement(third, 1).mismatch(own)).isPresent();
    }

    @Test
    void the_half_before_a_revocation_in_the_same_millisecond_is_a_rollback() {
        Agreement before = partner.revisedAt(Samples.END);
        Agreement revoked = Agreement.parse(
                before.asRevoked().revisedAt(Samples.END.plusNanos(1)).toBytes());

        assertThat(new ProvenAgreement(before, 1).rollbackFrom(new ProvenAgreement(revoked, 1)))
                .isPresent();
    }

    @Test
    void a_bridge_is_known_by_its_separate_key_and_not_by_that_of_its_member() {
        BridgeEntry bridge = partner.own().bridges().getFirst();

        assertThat(List.of(bridge.key(), bridge.member()))
                .map(partner.own()::hasBridge)
                .containsExactly(true, false);
    }
}
