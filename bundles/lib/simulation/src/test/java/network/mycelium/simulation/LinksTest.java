package network.mycelium.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.simulation.Links.Conditions;
import org.junit.jupiter.api.Test;

class LinksTest {
    private final Simulation simulation = new Simulation(11);
    private final List<Integer> arrived = new ArrayList<>();

    private void send(Links links, int messages) {
        for (int i = 0; i < messages; i++) {
            int number = i;
            links.send(1, 2, 100, () -> arrived.add(number));
        }
        simulation.run(Duration.ofMinutes(10));
    }

    @Test
    void streams_keep_order_and_lose_nothing() {
        send(new Links(simulation, Conditions.INTERNET), 1_000);
        assertThat(arrived).hasSize(1_000).isSorted();
    }

    @Test
    void datagrams_are_lost_doubled_and_overtake_each_other() {
        send(new Links(simulation, Conditions.INTERNET.datagrams(0.1, 0)), 1_000);
        assertThat(arrived)
                .hasSizeBetween(800, 980)
                .isNotEqualTo(arrived.stream().sorted().toList());
        arrived.clear();
        send(new Links(simulation, Conditions.INTERNET.datagrams(0, 0.1)), 1_000);
        assertThat(arrived).hasSizeBetween(1_020, 1_200).contains(0, 999);
    }

    @Test
    void a_cut_has_a_direction() {
        var links = new Links(simulation, Conditions.LOCAL);
        links.cut(1, 2);
        assertThat(links.carries(1, 2)).isFalse();
        assertThat(links.carries(2, 1)).isTrue();
        send(links, 1);
        assertThat(arrived).isEmpty();
        links.heal();
        send(links, 1);
        assertThat(arrived).hasSize(1);
    }

    @Test
    void what_is_under_way_when_a_link_is_cut_is_lost() {
        var links = new Links(simulation, Conditions.LOCAL);
        links.send(1, 2, 100, () -> arrived.add(1));
        links.cut(1, 2);
        simulation.run(Duration.ofSeconds(1));
        assertThat(arrived).isEmpty();
    }
}
