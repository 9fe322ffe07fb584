package network.mycelium.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.simulation.Links.Conditions;
import org.junit.jupiter.api.Test;

class FaultsTest {
    private final Simulation simulation = new Simulation(3);
    private final Links links = new Links(simulation, Conditions.LOCAL);
    private final List<Machine> machines = IntStream.rangeClosed(1, 5)
            .mapToObj(number -> new Machine(simulation, number, () -> {}))
            .toList();
    private final List<String> said = new ArrayList<>();
    private final Faults faults =
            new Faults(simulation, links, machines, name -> 4).action("say", words -> said.addAll(words));

    private void at(int second) {
        simulation.run(Duration.ofSeconds(second).minusNanos(simulation.nowMicros() * 1000));
    }

    @Test
    void a_scenario_happens_line_by_line() {
        machines.forEach(Machine::start);
        faults.play(Scenario.parse("""
                        # Two halves that only node 3 can talk to
                        1s  cut 1,2 <-> 4,5
                        3s  cut 3 -> 1     # and one of these no more
                        5s  heal
                        5s  crash 1,leader
                        7s  start 1
                        9s  say that is all
                        """));
        at(2);
        assertThat(links.carries(1, 5) || links.carries(4, 2)).isFalse();
        assertThat(links.carries(1, 3) && links.carries(3, 5)).isTrue();
        at(4);
        assertThat(links.carries(3, 1)).isFalse();
        assertThat(links.carries(1, 3)).isTrue();
        at(6);
        assertThat(links.carries(1, 5)).isTrue();
        assertThat(machines.stream().filter(Machine::isUp).map(Machine::number)).containsExactly(2, 3, 5);
        at(8);
        assertThat(machines.getFirst().isUp()).isTrue();
        at(10);
        assertThat(said).containsExactly("that", "is", "all");
        faults.healAll();
        assertThat(machines).allMatch(Machine::isUp);
    }

    @Test
    void a_flapping_link_comes_and_goes_until_it_heals() {
        faults.play(Scenario.parse("0s flap 1 <-> 2 300ms\n2s heal"));
        int changes = 0;
        boolean before = true;
        for (int i = 0; i < 60; i++) {
            simulation.run(Duration.ofMillis(50));
            changes += links.carries(1, 2) == before ? 0 : 1;
            before = links.carries(1, 2);
        }
        assertThat(changes).isEqualTo(8);
        assertThat(before).isTrue();
    }

    @Test
    void a_scenario_is_the_text_that_it_was_read_from() {
        String text = "300ms     cut 1,2 -> 3\n2s        jump 1 10s";
        assertThat(Scenario.parse(text)).hasToString(text);
        assertThat(Scenario.parse(text).end()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void what_makes_no_sense_is_refused_with_its_line() {
        assertThatThrownBy(() -> Scenario.parse("soon crash 1")).hasMessageContaining("Invalid time 'soon'");
        assertThatThrownBy(() -> Scenario.parse("1s")).hasMessageContaining("'1s' has no action");
        assertThatThrownBy(() -> Scenario.parse("2s heal\n1s heal")).hasMessageContaining("comes before");
        assertThatThrownBy(() -> faults.play(Scenario.parse("1s explode 1")))
                .hasMessageContaining("explode 1")
                .hasMessageContaining("crash, cut");
    }
}
