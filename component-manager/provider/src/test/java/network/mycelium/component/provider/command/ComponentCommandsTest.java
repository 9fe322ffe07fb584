package network.mycelium.component.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Plan;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Arguments;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryIndex;
import org.junit.jupiter.api.Test;

class ComponentCommandsTest {
    private final AtomicInteger plans = new AtomicInteger();
    /// How many changes of others come between a plan and its turn.
    private int others;

    private final ComponentCommands commands = new ComponentCommands(
            Fakes.of(ComponentManager.class, Map.of("plan", a -> plan((Change) a.getFirst()), "run", a -> {
                if (((Plan) a.getFirst()).generation() <= others) {
                    throw new ComponentException(Kind.STALE, "Something else changed. Plan again.");
                }
                return null;
            })),
            Fakes.of(DirectedComponents.class, Map.of()),
            Fakes.of(RepositoryIndex.class, Map.of()),
            Fakes.of(BundleStore.class, Map.of()));

    private Plan plan(Change change) {
        List<String> none = List.of();
        return new Plan(
                change,
                plans.incrementAndGet(),
                "weather",
                "1.0.0",
                none,
                0,
                List.of("weather 1.0.0"),
                none,
                none,
                none,
                none,
                none);
    }

    private Object load() throws Exception {
        var arguments =
                Arguments.parse(new Object[] {"weather"}, 1, 1, Set.of(), Set.of(), InputStream.nullInputStream());
        return commands.run(
                "load", arguments, new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
    }

    @Test
    void what_the_network_directs_meanwhile_stops_nobody_from_loading_a_component() throws Exception {
        others = 3;
        assertThat(load()).isEqualTo("weather 1.0.0 is loaded.");
        assertThat(plans).hasValue(4);
    }

    @Test
    void a_cut_history_says_so() throws Exception {
        var event = new ComponentEvent(Instant.EPOCH, ComponentEvent.Type.LOADED, "weather", "1.0.0", "operator", "");
        commands.history = (component, limit) -> Collections.nCopies(Math.min(limit, 3), event);

        assertThat(history("2")).hasLineCount(4).endsWith("raise --limit.");
        assertThat(history("3")).hasLineCount(4).doesNotContain("--limit");
    }

    private String history(String limit) throws Exception {
        var arguments = Arguments.parse(
                new Object[] {"--limit", limit}, 0, 1, Set.of(), Set.of("--limit"), InputStream.nullInputStream());
        return commands.run(
                        "history",
                        arguments,
                        new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8))
                .toString();
    }

    @Test
    void who_never_gets_his_turn_is_told_so() {
        others = Integer.MAX_VALUE;
        assertThatThrownBy(this::load).isInstanceOf(ComponentException.class).hasMessageContaining("Plan again");
    }
}
