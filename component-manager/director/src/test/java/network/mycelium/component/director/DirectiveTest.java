package network.mycelium.component.director;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.UpdateOrder;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.NodeSelector;
import org.junit.jupiter.api.Test;

class DirectiveTest {
    private static final Instant EXPIRY = Instant.ofEpochSecond(100);

    @Test
    void the_builder_starts_with_any_version_on_every_member() {
        assertThat(Directive.builder("weather", EXPIRY).build())
                .isEqualTo(new Directive(
                        "weather", "", Selector.EVERY, Directive.ALL, 0, Optional.empty(), EXPIRY, 0, List.of()));
    }

    @Test
    void a_copy_keeps_every_field() {
        var directive = new Directive(
                "weather",
                "1.0.0",
                new Selector(List.of("web"), Map.of()),
                2,
                3,
                Optional.of(new Directive.Rollout("0.9.0", 1, 50, 60, 0, false)),
                EXPIRY,
                4,
                Instant.ofEpochSecond(5),
                List.of("signer"),
                Map.of("pid/key", "value"),
                Directive.Once.FENCED,
                "north",
                new Directive.Needs(6, 0.5, Map.of()),
                new Directive.Spread("zone", 1),
                List.of(new Directive.Preference("zone=a", 7)),
                Directive.State.of(Directive.State.Kind.NONE),
                new Lifecycle(UpdateOrder.AUTOMATIC, List.of(), 8));

        assertThat(directive.toBuilder().build()).isEqualTo(directive);
    }

    @Test
    void the_architecture_and_the_grant_are_no_labels_of_a_node() {
        var selector = new Selector(
                List.of("web"), Map.of("zone", "a", Architectures.LABEL, "x86_64|arm64", Grants.LABEL, "r-1"));

        assertThat(selector.nodes())
                .isEqualTo(new NodeSelector(List.of("web"), Map.of("zone", "a"), List.of("amd64", "arm64")));
    }
}
