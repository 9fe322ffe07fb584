package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/// The commands of one scope that one bundle brings, and who may give which.
///
/// @param scope the word before a command, such as `network`; several bundles may have commands in one
public record CommandList(String scope, List<Command> commands) {
    public CommandList {
        commands = List.copyOf(commands);
    }

    /// Commands that take full access, as long as nothing else is said.
    public static CommandList of(String scope, Collection<Command> commands) {
        return new CommandList(scope, List.copyOf(commands));
    }

    /// The commands of a scope.
    public static CommandList of(String scope, Command... commands) {
        return new CommandList(scope, List.of(commands));
    }

    /// Sets the heading under which `help` lists the commands that have none.
    public CommandList topic(String heading) {
        List<Command> listed = new ArrayList<>();
        for (Command command : commands) {
            listed.add(command.declaration().topic().isEmpty() ? command.inTopic(heading) : command);
        }
        return new CommandList(scope, listed);
    }

    /// Finds a command by its name or an alias.
    ///
    /// @throws IllegalArgumentException if there is none
    public Command command(String name) {
        return commands.stream()
                .filter(command -> command.hasName(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no command " + scope + ":" + name));
    }

    /// Which access some of the commands take.
    public CommandList allow(Access level, String... names) {
        return each(command -> command.rights(level, command.usesKey(), command.local()), names);
    }

    /// Which of them sign by this node's key, or speak to others in its name.
    public CommandList usesKey(String... names) {
        return each(command -> command.rights(command.access(), true, command.local()), names);
    }

    /// Restricts these commands to the node's own shell, even for remote callers that may sign.
    public CommandList localOnly(String... names) {
        return each(command -> command.rights(command.access(), command.usesKey(), true), names);
    }

    /// What some of them answer with `--json`.
    ///
    /// @param shape such as `[name, roles:texts, since:time?]`; see [AnswerSchema]
    public CommandList answers(String shape, String... names) {
        return each(command -> command.answering(shape), names);
    }

    private CommandList each(UnaryOperator<Command> change, String... names) {
        List<Command> changed = new ArrayList<>(commands);
        for (String name : names) {
            int at = -1;
            for (int i = 0; i < changed.size(); i++) {
                if (changed.get(i).name().equals(name)) {
                    at = i;
                }
            }
            if (at < 0) {
                throw new IllegalArgumentException("There is no command " + scope + ":" + name);
            }
            changed.set(at, change.apply(changed.get(at)));
        }
        return new CommandList(scope, changed);
    }
}
