package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Ignored;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.health.HealthCheck.Finding;
import network.mycelium.node.health.HealthCheck.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkCheckTest {
    private static final PeerId ME = PeerId.parse("12D3KooWAYjxA62dWgahX1Sef6ruxhtoU2J1B7isUVrS6HNGJxKS");

    private static void well(Finding finding) {
        assertThat(finding.problems()).isEmpty();
    }

    private static Problem one(Finding finding) {
        assertThat(finding.problems()).hasSize(1);
        return finding.problems().getFirst();
    }

    private static NodeReport node(String name, boolean alive, Running... running) {
        return new NodeReport(name, name, alive, Optional.empty(), Set.of(), Map.of(), List.of(running), 0);
    }

    private static Finding network(List<NodeReport> nodes, Ignored... ignored) {
        Director director = Fakes.of(
                Director.class,
                Map.of("directives", a -> List.of(), "nodes", a -> nodes, "ignored", a -> List.of(ignored)));
        var check = new NetworkCheck();
        check.director = director;
        check.host = Fakes.of(Host.class, Map.of("id", a -> ME));
        return check.look();
    }

    @Test
    void a_member_that_is_not_heard_is_a_problem_unless_it_is_in_maintenance() {
        well(new NetworkCheck().look());
        well(network(List.of(node(ME.toString(), true), node("you", true))));
        assertThat(one(network(List.of(node(ME.toString(), false), node("you", false))))
                        .problem())
                .isEqualTo("0 of 2 members are alive; unreachable: " + ME + ", you");
        NodeReport away =
                new NodeReport("you", "you", false, Optional.of(Instant.EPOCH), Set.of(), Map.of(), List.of(), 0);
        well(network(List.of(node(ME.toString(), true), away)));
    }

    @Test
    void what_is_directed_and_not_done_or_not_followed_is_a_problem() {
        Running missing = new Running("tuner", "", "MISSING", "no index has it");
        assertThat(one(network(List.of(node(ME.toString(), true, missing)))).problem())
                .isEqualTo("tuner is directed to run here and is MISSING: no index has it");
        well(network(List.of(node(ME.toString(), true), node("you", true, missing))));
        Ignored typo = new Ignored("directive", "tuner", List.of(), "'[1' is no version range");
        assertThat(one(network(List.of(node(ME.toString(), true)), typo)).problem())
                .isEqualTo("directive tuner is not followed: '[1' is no version range");
        well(network(List.of(node(ME.toString(), true)), new Ignored("report", "x", List.of(), "y")));
        NodeReport idle = new NodeReport(
                ME.toString(), "me", true, Optional.empty(), Set.of(), Map.of("keeper", "no disk"), List.of(), 0);
        assertThat(one(network(List.of(idle))).problem()).isEqualTo("the role keeper is not taken: no disk");
    }

    @Test
    void a_director_that_completes_no_pass_is_a_problem() {
        assertThat(NetworkCheck.stalled(Duration.ofSeconds(119))).isEmpty();
        assertThat(NetworkCheck.stalled(Duration.ofMinutes(2)).map(Problem::problem))
                .contains("this node has not applied the directives for 120 s");
    }

    @Test
    void a_component_that_is_being_loaded_is_named_and_is_no_problem() {
        Finding finding = network(List.of(node(ME.toString(), true, new Running("tuner", "", "STARTING", "it loads"))));

        well(finding);
        assertThat(finding.detail()).isEqualTo("1 of 1 members alive; still starting here: tuner");
    }

    @ParameterizedTest
    @CsvSource({"member, 2", "guest, 0", "revoked, 0"})
    void the_operators_directives_are_no_problem_of_a_guest_or_a_revoked_node(String role, int problems) {
        var directive = new Directive(
                "tuner",
                "",
                Directive.Selector.EVERY,
                1,
                0,
                Optional.empty(),
                Instant.MAX,
                1,
                Instant.EPOCH,
                List.of());
        var check = new NetworkCheck();
        check.director = Fakes.of(
                Director.class,
                Map.of(
                        "nodes", _ -> List.of(node(role.equals("revoked") ? "you" : ME.toString(), true)),
                        "directives", _ -> List.of(directive),
                        "shortfall", _ -> List.of("no node has a GPU"),
                        "placement", _ -> List.of(),
                        "ignored", _ -> List.of(new Ignored("directive", "radio", List.of(), "a typo"))));
        check.host = Fakes.of(Host.class, Map.of("id", _ -> ME));
        check.identity = Fakes.of(NetworkIdentity.class, Map.of("isGuest", _ -> role.equals("guest")));
        assertThat(check.look().problems()).hasSize(problems);
    }
}
