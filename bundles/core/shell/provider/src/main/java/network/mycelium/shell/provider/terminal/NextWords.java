package network.mycelium.shell.provider.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.shell.Shell.Origin;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.CommandGroups;
import network.mycelium.shell.provider.command.Commands;
import org.jline.reader.Candidate;
import org.jline.reader.ParsedLine;
import org.jline.reader.impl.DefaultParser;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// `words`: what the shell of this node would offer for Tab, for the completion of other shells.
@Component(service = CommandGroup.class)
public final class NextWords implements CommandGroup {
    /// Only the node's owner can request completions.
    private static final User OWNER = new User("operator", "completion", Access.FULL, Origin.CONTROL_SOCKET);

    private final Commands commands;
    private final Supplier<CommandGroups> groups;

    /// The groups are looked up when somebody asks: they want this one first.
    @Activate
    public NextWords(BundleContext context) {
        this(new Commands(context), () -> context.getService(context.getServiceReference(CommandGroups.class)));
    }

    NextWords(Commands commands, Supplier<CommandGroups> groups) {
        this.commands = commands;
        this.groups = groups;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "shell",
                Command.named("words", "List the completions of a command line")
                        .argument("[-- WORD...]", "The command line so far. The last word is the one to complete")
                        .access(Access.READ_ONLY)
                        .localOnly()
                        .answers("texts")
                        .example("-- component lo")
                        .runs(this::complete));
    }

    private Object complete(Arguments arguments) {
        List<String> typed = new ArrayList<>(arguments.words());
        if (typed.isEmpty()) {
            typed.add("");
        }
        String last = typed.getLast();
        List<Candidate> all = new ArrayList<>();
        new CommandCompleter(commands, groups.get(), OWNER).complete(null, parsed(typed, last), all);
        List<String> next = all.stream()
                .map(Candidate::value)
                .filter(word -> word.startsWith(last))
                .distinct()
                .sorted()
                .toList();
        return new Shown(String.join("\n", next), next);
    }

    private static ParsedLine parsed(List<String> words, String last) {
        int end = last.length();
        return new DefaultParser()
        .new ArgumentList(String.join(" ", words), words, words.size() - 1, end, end, null, end, end);
    }
}
