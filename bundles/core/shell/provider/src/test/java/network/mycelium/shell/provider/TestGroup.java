package network.mycelium.shell.provider;

import java.io.PrintStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;

/// Commands that a test makes.
public final class TestGroup implements CommandGroup {
    /// What they do.
    public interface Runner {
        Object run(String command, Arguments arguments, PrintStream out) throws Exception;
    }

    private final Runner runner;
    private final Map<String, List<String>> names = new HashMap<>();
    private CommandList list;

    public TestGroup(String scope, Runner runner, List<Command> commands) {
        this.runner = runner;
        this.list = CommandList.of(scope, commands);
    }

    public TestGroup allow(Access level, String... names) {
        list = list.allow(level, names);
        return this;
    }

    public TestGroup usesKey(String... names) {
        list = list.usesKey(names);
        return this;
    }

    public TestGroup localOnly(String... names) {
        list = list.localOnly(names);
        return this;
    }

    /// What there is of a kind.
    public TestGroup has(String kind, String... words) {
        names.put(kind, List.of(words));
        return this;
    }

    public TestGroup register(TestShell shell) {
        shell.add(this);
        return this;
    }

    @Override
    public CommandList commands() {
        return list;
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return names.getOrDefault(kind, List.of());
    }

    @Override
    public Object run(String command, Arguments arguments, PrintStream out) throws Exception {
        return runner.run(command, arguments, out);
    }
}
