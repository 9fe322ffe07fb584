package network.mycelium.shell.provider.command;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// `help`: every command that Gogo knows, of whatever bundle, and those that a component would bring.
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
                        List.of(Command.of(
                                "help",
                                "[SCOPE|COMMAND]",
                                "List all commands or those of a scope, or describe one",
                                0,
                                1)))
                .allow(Access.RESTRICTED, "help")
                .answers("[command, access, from, loads, summary]", "help");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "help" -> help(a.word(0, ""));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return new Commands(context)
                .known("").values().stream().map(KnownCommand::scope).toList();
    }

    private Object help(String topic) throws ReflectiveOperationException {
        String name = topic.toLowerCase(Locale.ROOT);
        Map<String, KnownCommand> all = new Commands(context).known(name.split(":", 2)[0]);
        List<KnownCommand> ofScope = all.values().stream()
                .filter(command -> name.isEmpty() || command.scope().equals(name))
                .toList();
        if (!ofScope.isEmpty()) {
            return table(ofScope);
        }
        KnownCommand command = Optional.ofNullable(all.get(name))
                .or(() -> Commands.unscoped(all, name))
                .orElseThrow(() -> new UsageException("There is no scope %s, nor such a command; the scopes are: %s."
                        .formatted(
                                topic,
                                all.values().stream()
                                        .map(KnownCommand::scope)
                                        .distinct()
                                        .collect(Collectors.joining(", ")))));
        return new Shown(describe(command), table(List.of(command)));
    }

    private static Table table(List<KnownCommand> commands) {
        Table table = Table.of("command", "access", "from", "loads", "summary");
        commands.forEach(c -> table.row(
                c.name(),
                c.access().text(),
                c.remote() && !c.usesKey() ? "anywhere" : "this node",
                c.component(),
                c.summary()));
        return table;
    }

    private String describe(KnownCommand command) throws ReflectiveOperationException {
        if (command.ours()) {
            return "%s%nUsage: %s".formatted(command.summary(), (command.name() + " " + command.usage()).strip());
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
