package network.mycelium.shell.provider.command;

import java.util.List;
import java.util.function.Supplier;
import network.mycelium.node.health.HealthCheck;

/// Whether every command that a bundle brings can be given.
public final class CommandsCheck implements HealthCheck {
    private final Supplier<List<String>> hidden;

    /// @param hidden commands that another bundle has under the same name
    public CommandsCheck(Supplier<List<String>> hidden) {
        this.hidden = hidden;
    }

    @Override
    public String name() {
        return "commands";
    }

    @Override
    public Finding look() {
        List<Problem> problems = hidden.get().stream()
                .map(name -> new Problem(
                        "two bundles provide the command %s; the first one is used".formatted(name),
                        "unload one of them, or rename its command"))
                .toList();
        return new Finding(problems.isEmpty() ? "each of its own name" : problems.size() + " hidden", problems);
    }
}
