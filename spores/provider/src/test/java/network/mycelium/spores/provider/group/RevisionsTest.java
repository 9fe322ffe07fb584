package network.mycelium.spores.provider.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import network.mycelium.component.fence.FencingAuthority.Grant;
import org.junit.jupiter.api.Test;

class RevisionsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    @Test
    void a_group_without_data_begins_after_all_that_earlier_groups_issued() {
        long second = Revisions.first(2, 500, NOW);
        assertThat(Revisions.first(3, 0, NOW)).isGreaterThan(second + 1_000_000_000);
        assertThat(Revisions.first(2, 0, NOW.plusSeconds(3_600))).isGreaterThan(second + 1_000_000);
        assertThat(Revisions.first(2, 0, Instant.EPOCH)).isGreaterThan(1_000_000_000);
        assertThat(Revisions.first(2, 9 * second, NOW)).isGreaterThan(9 * second);
        assertThat(second).as("earlier versions grant fences only up to here").isLessThan(Grant.MAX_NUMBER);
    }
}
