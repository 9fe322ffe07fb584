package network.mycelium.node.provider.health;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.ServiceMissingException;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.provider.health.HealthCheckRunner.Result;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `node:health` what all checks find, of whatever bundle.
@Component
public final class HealthCommands implements CommandGroup {
    private final HealthCheckRunner checkup;

    @Activate
    public HealthCommands(@Reference HealthCheckRunner checkup) {
        this.checkup = checkup;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("health", "Run the health checks, and show each problem with its remedy")
                        .details(
                                "The exit code is 1 if a check finds a problem, and 69 while the node is still starting.")
                        .access(Access.READ_ONLY)
                        .answers("[check, well:flag, problem, do, detail]")
                        .runs(this::health));
    }

    private Object health(Arguments arguments, PrintStream out) throws InterruptedException, CommandException {
        boolean starting = checkup.isStarting();
        List<Result> results = checkup.results();
        Table table = Table.of("check", "well", "problem", "do", "detail");
        List<String> problems = new ArrayList<>();
        for (Result result : results) {
            String detail = result.finding().detail();
            if (result.finding().problems().isEmpty()) {
                table.row(result.check(), true, "", "", detail);
            }
            for (HealthCheck.Problem one : result.finding().problems()) {
                table.row(result.check(), false, one.problem(), one.remedy(), detail);
                problems.add(TerminalText.line(
                        "problem: %s; do: %s; check: %s".formatted(one.problem(), one.remedy(), result.check())));
            }
        }
        if (problems.isEmpty()) {
            return arguments.has("--json") ? table : shortened(results);
        }
        String message = starting ? "The node is still starting." : "The node is unhealthy.";
        if (arguments.has("--json")) {
            out.println(table.json());
        } else {
            message += "\n" + String.join("\n", problems);
        }
        if (starting) {
            throw new CommandException(ServiceMissingException.EXIT, message);
        }
        throw new IllegalStateException(message);
    }

    private static Table shortened(List<Result> results) {
        Table table = Table.of("check", "well", "detail");
        results.forEach(
                result -> table.row(result.check(), true, result.finding().detail()));
        return table;
    }
}
