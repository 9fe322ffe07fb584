package network.mycelium.shell.provider.terminal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.CommandHelp;
import network.mycelium.node.command.Declaration;
import network.mycelium.node.command.Parameter;
import network.mycelium.node.command.TerminalText;
import network.mycelium.shell.Shell.User;
import network.mycelium.shell.provider.command.CommandGroups;
import network.mycelium.shell.provider.command.Commands;
import network.mycelium.shell.provider.command.CompletionQuery;
import network.mycelium.shell.provider.command.KnownCommand;
import network.mycelium.shell.provider.command.Usage;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/// Ends words at the prompt: commands that the user may give, and of each what its usage says: its options, and the
/// names of components, members, settings and the like that there are.
public final class CommandCompleter implements Completer {
    private final Commands commands;
    private final CommandGroups groups;
    private final User user;

    public CommandCompleter(Commands commands, CommandGroups groups, User user) {
        this.commands = commands;
        this.groups = groups;
        this.user = user;
    }

    @Override
    public void complete(LineReader ignored, ParsedLine line, List<Candidate> candidates) {
        List<String> before = line.words().subList(0, line.wordIndex());
        Map<String, KnownCommand> all =
                CompletionQuery.ask("commands for who types", () -> commands.known(scope(before)), commands.all());
        if (before.isEmpty()) {
            begin(all, line.word(), candidates);
            return;
        }
        String first = before.getFirst();
        if (before.size() == 1 && !first.contains(":")) {
            ofScope(all, first)
                    .forEach(c -> add(c.name().substring(first.length() + 1), marked(c.component()), candidates));
        }
        Commands.find(all, before)
                .filter(called -> mayGive(called.command()) && called.command().ours())
                .ifPresent(called -> word(called, candidates));
    }

    private static String scope(List<String> before) {
        return before.isEmpty() || before.getFirst().contains(":") ? "" : before.getFirst();
    }

    /// @param component what has to be loaded first, or empty
    private static String marked(String component) {
        return component.isEmpty() ? null : "loads " + component;
    }

    private boolean mayGive(KnownCommand command) {
        return user.access().compareTo(command.access()) >= 0;
    }

    private List<KnownCommand> ofScope(Map<String, KnownCommand> all, String scope) {
        return all.values().stream()
                .filter(command -> command.scope().equals(scope) && mayGive(command))
                .toList();
    }

    /// Scopes, or where one was written with its colon the commands of it.
    private void begin(Map<String, KnownCommand> all, String word, List<Candidate> candidates) {
        if (word.contains(":")) {
            all.values().stream().filter(this::mayGive).forEach(c -> add(c.name(), marked(c.component()), candidates));
            return;
        }
        all.values().stream()
                .filter(this::mayGive)
                .map(KnownCommand::scope)
                .distinct()
                .forEach(s -> add(s, candidates));
        ofScope(all, "shell").forEach(c -> add(c.name().substring("shell:".length()), candidates));
    }

    private void word(Commands.Called called, List<Candidate> candidates) {
        Optional<CommandHelp> page = called.command().page(called.arguments());
        if (page.isPresent()) {
            addAll(declared(called, page.get()), candidates);
            return;
        }
        String command = called.command().name();
        Usage usage = Usage.parse(called.command().usage());
        List<String> before = new ArrayList<>();
        String option = "";
        for (String word : called.arguments()) {
            if (!option.isEmpty()) {
                option = "";
            } else if (!word.startsWith("--")) {
                before.add(word);
            } else if (!usage.options().getOrDefault(word, "").isEmpty()) {
                option = word;
            }
        }
        if (!option.isEmpty()) {
            addAll(groups.names(command, option, before), candidates);
            return;
        }
        Usage.Next next = usage.next(before);
        addAll(next.words(), candidates);
        next.kinds().forEach(kind -> addAll(groups.names(command, kind, before), candidates));
        usage.options().keySet().stream()
                .filter(name -> !called.arguments().contains(name))
                .forEach(name -> add(name, candidates));
        addAll(List.of("--json", "--help"), candidates);
    }

    private List<String> declared(Commands.Called called, CommandHelp page) {
        List<String> before = new ArrayList<>();
        Optional<Parameter> pending = Optional.empty();
        for (String word : called.arguments()) {
            if (pending.isEmpty() && !word.startsWith("-")) {
                before.add(word);
            }
            pending = pending.isPresent()
                    ? Optional.empty()
                    : page.options().stream()
                            .filter(option -> !option.isFlag() && option.names().contains(word))
                            .findFirst();
        }
        if (pending.isPresent()) {
            return values(called, pending.get(), before);
        }
        List<String> next = new ArrayList<>(List.of("--json", "--help"));
        Declaration declaration = page.command().declaration();
        // The path has the scope, the name and each subcommand.
        int position = before.size() - (page.path().split(" ", -1).length - 2);
        if (position == 0) {
            declaration.subcommands().forEach(subcommand -> next.add(subcommand.name()));
        }
        List<Parameter> arguments = declaration.arguments();
        for (int i = 0; i < arguments.size(); i++) {
            if (i == position || i < position && arguments.get(i).repeated()) {
                next.addAll(values(called, arguments.get(i), before));
            }
        }
        page.options().stream()
                .filter(option -> option.repeated() || option.names().stream().noneMatch(called.arguments()::contains))
                .forEach(option -> next.add(option.name()));
        return next;
    }

    private List<String> values(Commands.Called called, Parameter parameter, List<String> before) {
        List<String> values = new ArrayList<>(parameter.type().keywords());
        parameter
                .names()
                .forEach(kind -> values.addAll(groups.names(called.command().name(), kind, before)));
        return values.stream().distinct().toList();
    }

    private static void addAll(Collection<String> words, List<Candidate> candidates) {
        words.forEach(word -> add(word, candidates));
    }

    /// Names are told by others: what would steer a terminal is left out.
    private static void add(String word, List<Candidate> candidates) {
        add(word, null, candidates);
    }

    private static void add(String word, String mark, List<Candidate> candidates) {
        if (TerminalText.line(word + mark).equals(word + mark)) {
            candidates.add(new Candidate(word, word, null, mark, null, null, !word.endsWith("=")));
        }
    }
}
