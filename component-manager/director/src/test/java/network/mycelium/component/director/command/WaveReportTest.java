package network.mycelium.component.director.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.instance.Revisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

class WaveReportTest {
    private static final Rollout ROLLOUT =
            new Rollout("1.0.0", 1, 50, 60, 0, true, List.of("first", "gone", "failed", "quiet", "last"));
    private static final Directive DIRECTIVE = new Directive(
            "tuner",
            "1.1.0",
            new Directive.Selector(List.of(), Map.of(), Directive.Resources.NONE),
            Directive.ALL,
            0,
            Optional.of(ROLLOUT),
            Instant.MAX,
            7,
            Instant.EPOCH,
            List.of(),
            Map.of(),
            Directive.Once.NO);

    private static NodeReport node(String name, boolean alive, Running... runs) {
        return new NodeReport(name, name, alive, Optional.empty(), Set.of(), Map.of(), List.of(runs), 0);
    }

    private static Running tuner(String version, String state, String problem) {
        return new Running("tuner", version, state, problem);
    }

    @Test
    void each_member_stands_in_its_wave_with_how_it_came_along() {
        List<NodeReport> nodes = List.of(
                node("first", true, tuner("1.1.0", "ACTIVE", "")),
                node("failed", true, tuner("1.0.0", "ACTIVE", ""), tuner("7", "REJECTED", "no strings")),
                node("quiet", false, tuner("1.1.0", "ACTIVE", "")),
                node("last", true, tuner("1.0.0", "ACTIVE", ""), tuner("6", "REJECTED", "long ago")));
        List<List<String>> waves = List.of(List.of("first"), List.of("gone", "failed"), List.of("quiet", "last"));
        assertThat(rows(DIRECTIVE, waves, nodes))
                .extracting(row -> row.subList(3, row.size()))
                .containsExactly(
                        List.of(true, 1, "first", "runs", ""),
                        List.of(true, 2, "failed", "rejected", "no strings"),
                        List.of(true, 3, "quiet", "silent", ""),
                        List.of(true, 3, "last", "waits", ""));
    }

    @Test
    void an_instance_changes_its_settings_as_a_component_its_version() {
        Map<String, String> before = Map.of("containers~web/document", "before");
        Map<String, String> now = Map.of("containers~web/document", "now");
        Directive web = DIRECTIVE
                .with(Rollout.ofSettings(before, 1, 50, 60, 0))
                .set(now)
                .of("web", Directive.Needs.NONE, Directive.Spread.NODES, List.of());
        List<NodeReport> nodes = List.of(
                node("first", true, new Running("tuner/web", Revisions.of(now), "ACTIVE", "")),
                node("last", true, new Running("tuner/web", Revisions.of(before), "ACTIVE", "")));
        assertThat(rows(web, List.of(List.of("first"), List.of("last")), nodes))
                .containsExactly(
                        List.of("tuner/web", Revisions.of(before), Revisions.of(now), false, 1, "first", "runs", ""),
                        List.of("tuner/web", Revisions.of(before), Revisions.of(now), false, 2, "last", "waits", ""));
    }

    private static List<List<Object>> rows(Directive directive, List<List<String>> waves, List<NodeReport> nodes) {
        var report = new WaveReport(Fakes.of(NetworkIdentity.class, Map.of("members", a -> List.of())));
        report.director = Fakes.of(
                Director.class,
                Map.of("nodes", a -> nodes, "directives", a -> List.of(directive), "waves", a -> waves));
        return report.waves().rows();
    }
}
