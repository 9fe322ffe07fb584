package network.mycelium.mycorrhiza.provider.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import network.mycelium.mycorrhiza.provider.simulate.GrowthSimulation.Parameters;
import network.mycelium.mycorrhiza.provider.simulate.GrowthSimulation.Sample;
import org.junit.jupiter.api.Test;

class GrowthSimulationTest {
    @Test
    void five_nodes_with_four_links_each_form_a_complete_graph() throws Exception {
        Sample last = GrowthSimulation.run(new Parameters(2, 3, 50, 4, 64, 1)).getLast();
        assertThat(last.nodes()).isEqualTo(5);
        assertThat(last.edges()).isEqualTo(10);
        assertThat(last.clustering()).isEqualTo(1);
        assertThat(last.pathLength()).isEqualTo(1);
        assertThat(last.degrees()).isEqualTo(Map.of(4, 5));
    }

    @Test
    void a_large_network_has_capped_hubs_and_short_paths() throws Exception {
        List<Sample> samples = GrowthSimulation.run(new Parameters(10, 990, 3, 4, 32, 1));
        assertThat(samples).extracting(Sample::step).containsExactly(0, 330, 660, 990);
        Sample last = samples.getLast();
        assertThat(last.edges()).isEqualTo(4 * 1000 - 10);
        assertThat(last.degrees().lastKey()).isEqualTo(32);
        assertThat(last.pathLength()).isBetween(3.0, 4.0);
        assertThat(last.flowEfficiency()).isBetween(0.7, 1.0);
    }

    @Test
    void the_number_of_samples_does_not_change_the_network() throws Exception {
        assertThat(GrowthSimulation.run(new Parameters(10, 90, 1, 4, 64, 5)).getLast())
                .isEqualTo(GrowthSimulation.run(new Parameters(10, 90, 7, 4, 64, 5))
                        .getLast());
    }

    @Test
    void an_interrupt_ends_the_run() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> GrowthSimulation.run(new Parameters(10, 50, 50, 4, 64, 1)))
                .isInstanceOf(InterruptedException.class);
    }
}
