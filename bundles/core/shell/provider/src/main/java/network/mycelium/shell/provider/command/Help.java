package network.mycelium.shell.provider.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// `help`: lists every command that Gogo knows, and those that a component would provide.
@Component(service = CommandGroup.class)
public final class Help implements CommandGroup {
    /// Has `felix:help`, which describes a command by the annotations of its methods. Its package is not exported.
    private static final String FELIX_HELP = "org.apache.felix.gogo.command.Basic";

    private final BundleContext context;

    @Activate
    public Help(BundleContext context) {
        this.context = context;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "shell",
                Command.named("help", "List the commands by topic, or describe one")
                        .argument("[SCOPE]", "List only this scope, or describe the command SCOPE:COMMAND")
                        .argument("[COMMAND...]", "Describe this command of the scope, or a subcommand of it")
                        .access(Access.RESTRICTED)
                        .answers("[command, access, from, loads, summary, topic]")
                        .example("network")
                        .example("container deploy")
                        .runs(a -> help(a.words())));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        String scope = before.isEmpty() ? "" : before.getFirst();
        return new Commands(context)
                .known(scope).values().stream()
                        .filter(known -> before.isEmpty() || before.equals(List.of(known.scope())))
                        .map(known -> before.isEmpty() ? known.scope() : known.shortName())
                        .toList();
    }

    private Object help(List<String> words) throws ReflectiveOperationException {
        String first = words.isEmpty() ? "" : words.getFirst().toLowerCase(Locale.ROOT);
        var commands = new Commands(context);
        Map<String, KnownCommand> all = commands.known(first.split(":", 2)[0]);
        List<KnownCommand> ofScope = all.values().stream()
                .filter(command -> first.isEmpty() || command.scope().equals(first))
                .toList();
        if (words.size() < 2 && !ofScope.isEmpty()) {
            return new Shown(listing(ofScope), table(ofScope));
        }
        int named = ofScope.isEmpty() ? 1 : 2;
        Optional<KnownCommand> found = Commands.named(all, String.join(":", words.subList(0, named)))
                .or(() -> ofScope.isEmpty() ? Commands.unscoped(all, first) : Optional.empty());
        KnownCommand command = found.orElseThrow(() -> new UsageException("There is no scope or command %s.%s"
                .formatted(String.join(" ", words.subList(0, named)), commands.didYouMean(words))));
        return new Shown(describe(command, words.subList(named, words.size())), table(List.of(command)));
    }

    private static Table table(List<KnownCommand> commands) {
        Table table = Table.of("command", "access", "from", "loads", "summary", "topic");
        commands.forEach(c -> table.row(
                c.name(),
                c.access().text(),
                c.remote() && !c.usesKey() ? "anywhere" : "this node",
                c.component(),
                c.summary(),
                c.topic()));
        return table;
    }

    /// One block for each scope and topic, with the access level that each command requires.
    private static String listing(List<KnownCommand> commands) {
        Map<String, List<KnownCommand>> blocks = new TreeMap<>();
        for (KnownCommand command : commands) {
            String heading = command.scope()
                    + (command.topic().isEmpty() ? "" : " / " + command.topic())
                    + (command.isThere() ? "" : " (loads the component " + command.component() + ")");
            blocks.computeIfAbsent(heading, key -> new ArrayList<>()).add(command);
        }
        int width = commands.stream().mapToInt(c -> c.name().length()).max().orElse(1);
        List<String> lines = new ArrayList<>();
        blocks.forEach((heading, block) -> {
            lines.add(heading);
            block.forEach(c -> lines.add("  %s%s  %-10s  %s"
                    .formatted(
                            c.name(),
                            " ".repeat(width - c.name().length()),
                            c.access().text(),
                            c.summary())));
            lines.add("");
        });
        lines.add("The second column is the required access. Run `SCOPE COMMAND --help` for arguments and options.");
        // An index may come from anywhere.
        return lines.stream()
                .map(line -> TerminalText.line(line).stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    private String describe(KnownCommand command, List<String> arguments) throws ReflectiveOperationException {
        if (command.ours()) {
            return command.help(arguments);
        }
        ServiceReference<?> felix = command.summary().isEmpty() ? context.getServiceReference(FELIX_HELP) : null;
        if (felix == null) {
            return command.name() + " - " + command.summary();
        }
        Object basic = context.getService(felix);
        try {
            Object text = basic.getClass().getMethod("help", String.class).invoke(basic, command.name());
            return text.toString().strip();
        } finally {
            context.ungetService(felix);
        }
    }
}
