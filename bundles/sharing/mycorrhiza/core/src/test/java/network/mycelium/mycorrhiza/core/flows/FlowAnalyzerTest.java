package network.mycelium.mycorrhiza.core.flows;

import static network.mycelium.mycorrhiza.core.flows.Transfer.Outcome.BROKEN;
import static network.mycelium.mycorrhiza.core.flows.Transfer.Outcome.COMPLETED;
import static network.mycelium.mycorrhiza.core.flows.Transfer.Outcome.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import network.mycelium.mycorrhiza.core.flows.FlowReport.Bottleneck;
import network.mycelium.mycorrhiza.core.flows.FlowReport.Pair;
import network.mycelium.mycorrhiza.core.flows.FlowReport.TypeShare;
import org.junit.jupiter.api.Test;

class FlowAnalyzerTest {
    private final List<Transfer> transfers = new ArrayList<>();

    private void served(String provider, String requester, String type, int times) {
        transfers.addAll(
                Collections.nCopies(times, new Transfer(15, provider, requester, List.of(type), COMPLETED, true)));
    }

    private FlowReport report() {
        FlowAnalyzer analyzer = new FlowAnalyzer(10, 20);
        transfers.forEach(analyzer::add);
        return analyzer.report();
    }

    @Test
    void the_report_counts_the_transfers_of_the_window() {
        transfers.addAll(List.of(
                new Transfer(9, "old", "ash", List.of("cpu"), BROKEN, false),
                new Transfer(10, "oak", "ash", List.of("cpu", "memory"), COMPLETED, true),
                new Transfer(12, "oak", "ash", List.of("cpu"), BROKEN, true),
                new Transfer(14, "elm", "oak", List.of("cpu"), RUNNING, false),
                new Transfer(20, "ash", "oak", List.of("memory"), RUNNING, true),
                new Transfer(21, "new", "ash", List.of("cpu"), BROKEN, false)));
        FlowReport report = report();
        assertThat(report.totalTransfers()).isEqualTo(4);
        assertThat(report.mostActivePairs())
                .containsExactly(new Pair("oak", "ash", 2), new Pair("ash", "oak", 1), new Pair("elm", "oak", 1));
        assertThat(report.resourceTypeDistribution())
                .containsExactly(new TypeShare("cpu", 3, 0.75), new TypeShare("memory", 2, 0.5));
        assertThat(report.transferEfficiency()).hasValue(0.5);
        assertThat(report.optimalRoutingPercentage()).hasValue(75);
        assertThat(report.bottleneckNodes()).isEmpty();
    }

    @Test
    void a_bottleneck_is_the_only_provider_of_a_type_or_serves_twice_as_much_as_the_others() {
        served("oak", "ash", "cpu", 20);
        served("elm", "ash", "cpu", 10);
        served("fir", "ash", "cpu", 10);
        served("elm", "ash", "disk", 10);
        served("oak", "ash", "memory", 19);
        served("fir", "ash", "memory", 10);
        assertThat(report().bottleneckNodes())
                .containsExactly(new Bottleneck("elm", "disk", 10, 1), new Bottleneck("oak", "cpu", 20, 0.5));
    }

    @Test
    void any_order_gives_the_same_ten_busiest_pairs() {
        for (int pair = 10; pair < 40; pair++) {
            served("p" + pair, "ash", "cpu", pair / 4);
        }
        FlowReport first = report();
        assertThat(first.mostActivePairs()).hasSize(10).startsWith(new Pair("p36", "ash", 9));
        assertThat(first.mostActivePairs()).endsWith(new Pair("p29", "ash", 7));
        Collections.shuffle(transfers, new Random(1));
        assertThat(report()).isEqualTo(first);
    }

    @Test
    void an_empty_window_has_no_rates() {
        assertThat(report().totalTransfers()).isZero();
        assertThat(report().transferEfficiency()).isEmpty();
        assertThat(report().optimalRoutingPercentage()).isEmpty();
    }

    @Test
    void a_window_that_ends_before_it_starts_is_refused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new FlowAnalyzer(2, 1));
    }
}
