package network.mycelium.federation.core;

import static network.mycelium.federation.core.Samples.A;
import static network.mycelium.federation.core.Samples.B;
import static network.mycelium.federation.core.Samples.half;
import static network.mycelium.federation.core.Samples.side;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantTest {
    private static Grant grant(Level own, Level partner) {
        return new Grant(
                half(side(A, own, "service/shop", "namespace/lab", "cid/" + Samples.CID), B),
                half(side(B, partner), A));
    }

    private static String allowed(Grant grant) {
        List<String> allowed = new ArrayList<>();
        if (grant.exportsService("shop.default")) {
            allowed.add("names");
        }
        for (Operation operation : Operation.values()) {
            if (grant.allows(operation)) {
                allowed.add(operation.text());
            }
        }
        if (!grant.exportedContent().isEmpty()) {
            allowed.add("cid");
        }
        if (grant.exportsService("any.lab")) {
            allowed.add("namespace");
        }
        return String.join(" ", allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCKED, ''",
        "DISCOVERY, names",
        "SERVICE_ACCESS, names service",
        "DATA_SHARING, names service blocks cid",
        "FULL_BRIDGE, names service blocks cid namespace",
        "MIGRATION, names service blocks migrate cid namespace"
    })
    void the_lower_level_decides_whichever_side_has_it(Level level, String expected) {
        assertThat(allowed(grant(level, Level.MIGRATION))).isEqualTo(expected);
        assertThat(allowed(grant(Level.MIGRATION, level))).isEqualTo(expected);
    }

    @Test
    void an_export_covers_nothing_else_and_only_one_direction() {
        Grant grant = grant(Level.MIGRATION, Level.MIGRATION);
        assertThat(List.of("shop.other", "shop2.default", "lab.default", "shop.default.svc.acme.internal", "x.y.lab"))
                .noneMatch(grant::exportsService);
        assertThat(grant.importsService("shop.default")).isFalse();
        assertThat(grant.importedContent()).isEmpty();
        assertThat(new Grant(/* own= */ grant.partner(), /* partner= */ grant.own()).importsService("shop.default"))
                .isTrue();
    }

    @Test
    void halves_match_only_with_the_same_networks_offer_and_terms() {
        Agreement own = half(side(A, Level.DISCOVERY), B);
        Side other = side(B, Level.DISCOVERY);
        assertThat(proven(half(other, A), 0, 1).mismatch(own)).isEmpty();
        assertThat(proven(half(other, "c".repeat(64)), 0, 1).mismatch(own))
                .contains("the proof is for another pair of networks");
        assertThat(proven(half(other, A, "9".repeat(32), "Research only."), 0, 1)
                        .mismatch(own))
                .contains("the networks signed different offers");
        assertThat(proven(half(other, A, Samples.NONCE, "Anything."), 0, 1).mismatch(own))
                .contains("the networks signed different terms");
    }

    @Test
    void an_older_charter_or_an_older_statement_is_a_rollback() {
        Agreement half = half(side(B, Level.DISCOVERY), A);
        ProvenAgreement newest = proven(half, 3, 5);
        assertThat(proven(half, 3, 5).rollbackFrom(newest)).isEmpty();
        assertThat(proven(half, 4, 6).rollbackFrom(newest)).isEmpty();
        assertThat(proven(half, 2, 1_000).rollbackFrom(newest)).contains("the proof has charter 2, but 3 was seen");
        assertThat(proven(half, 4, 4).rollbackFrom(newest))
                .contains(
                        "the proof has the revision of 1970-01-01T00:00:04Z, but that of 1970-01-01T00:00:05Z was seen");
        Agreement next = half(side(B, Level.DISCOVERY), A, "9".repeat(32), "");
        assertThat(proven(next, 3, 1).rollbackFrom(newest)).isEmpty();
        assertThat(proven(next, 2, 9).rollbackFrom(newest)).isPresent();
    }

    @Test
    void a_revision_is_later_than_the_last_even_if_the_clock_went_back() {
        Agreement last = half(side(B, Level.DISCOVERY), A).revisedAt(Samples.END);
        assertThat(last.revisedAt(Instant.EPOCH).revised()).isAfter(Samples.END);
    }

    private static ProvenAgreement proven(Agreement half, int charter, long second) {
        return new ProvenAgreement(half.revisedAt(Instant.ofEpochSecond(second)), charter);
    }
}
