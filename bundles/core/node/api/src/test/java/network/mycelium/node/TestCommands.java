package network.mycelium.node;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.UsageException;

/// Gives the commands of a group as a shell does, without one.
public record TestCommands(CommandGroup group) {
    /// What a command answered.
    public record Answer(int exit, String out, String err) {}

    /// @throws AssertionError if the group has no such command
    public Command command(String name) {
        return group.commands().commands().stream()
                .filter(command -> command.hasName(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no command " + name));
    }

    /// @param words scope, name and arguments
    public Answer run(String... words) {
        if (!words[0].equals(group.commands().scope())) {
            throw new AssertionError("no scope " + words[0]);
        }
        Command command = command(words[1]);
        var out = new ByteArrayOutputStream();
        var print = new PrintStream(out, true, StandardCharsets.UTF_8);
        try {
            Arguments arguments = Arguments.parse(
                    command, List.of(words).subList(2, words.length), InputStream.nullInputStream(), Path.of(""));
            Object result = group.run(command.name(), arguments, print);
            if (result != null) {
                print.println(arguments.has("--json") ? Json.write(result) : result);
            }
            return new Answer(0, out.toString(StandardCharsets.UTF_8), "");
        } catch (Exception e) {
            int exit = switch (e) {
                case UsageException _ -> UsageException.EXIT;
                case CommandException told -> told.exit();
                default -> 1;
            };
            return new Answer(exit, out.toString(StandardCharsets.UTF_8), String.valueOf(e.getMessage()));
        }
    }
}
