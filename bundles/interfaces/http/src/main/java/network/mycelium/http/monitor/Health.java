package network.mycelium.http.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.End;
import network.mycelium.node.command.JsonText;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Whether this node is well, as `node health` finds it; asked once in [#FRESH] at most, however many want to know.
/// Thread-safe.
@Component(service = Health.class)
public final class Health {
    static final Duration FRESH = Duration.ofSeconds(1);
    private static final List<String> COMMAND = List.of("node", "health");
    /// Longer than each check may take.
    private static final CommandRunner.Limits LIMITS = new CommandRunner.Limits(Duration.ofSeconds(8), 256 << 10);

    private static final CommandRunner.Caller CALLER =
            new CommandRunner.Caller("healthz", "http healthz", Access.READ_ONLY);

    private final CommandRunner runner;
    private final LongSupplier nanos;
    private Finding last;
    private long at;

    /// @param problems each with its check, what is wrong, and what to do; empty although the node is unhealthy if the
    ///     question was not answered
    record Finding(boolean well, List<Map<String, ?>> problems) {}

    @Activate
    public Health(@Reference CommandRunner runner) {
        this(runner, System::nanoTime);
    }

    Health(CommandRunner runner, LongSupplier nanos) {
        this.runner = runner;
        this.nanos = nanos;
    }

    synchronized Finding look() {
        if (last == null || nanos.getAsLong() - at > FRESH.toNanos()) {
            Answer answer = runner.run(COMMAND, CALLER, LIMITS);
            boolean answered = answer.end() == End.BY_ITSELF;
            last = new Finding(answered && answer.exit() == 0, answered ? problems(answer.output()) : List.of());
            at = nanos.getAsLong();
        }
        return last;
    }

    private static List<Map<String, ?>> problems(String output) {
        List<Map<String, ?>> problems = new ArrayList<>();
        if (!output.isEmpty() && JsonText.parse(output) instanceof List<?> results) {
            for (Object result : results) {
                if (result instanceof Map<?, ?> found && Boolean.FALSE.equals(found.get("well"))) {
                    problems.add(Map.of(
                            "check", String.valueOf(found.get("check")),
                            "problem", String.valueOf(found.get("problem")),
                            "do", String.valueOf(found.get("do"))));
                }
            }
        }
        return problems;
    }
}
