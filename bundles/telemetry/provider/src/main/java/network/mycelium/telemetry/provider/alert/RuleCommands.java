package network.mycelium.telemetry.provider.alert;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.document.SourceReader;
import network.mycelium.identity.IdentityException;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.core.alert.BuiltInRules;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.core.alert.RuleFileCodec;
import network.mycelium.telemetry.core.alert.RuleGroup;
import network.mycelium.telemetry.core.alert.RuleSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `alert rules`.
@Component
public final class RuleCommands implements CommandGroup {
    private static final int MAX_WARNINGS = 20;

    private final SourceReader reader;
    private final Supplier<RuleFiles> files;
    private final Supplier<RuleSet> rules;
    private final AlertNode node;

    @Activate
    public RuleCommands(@Reference AlertComponent alerts, @Reference SourceReader reader) {
        this(alerts.node(), alerts::rules, alerts::files, reader);
    }

    RuleCommands(AlertNode node, Supplier<RuleSet> rules, Supplier<RuleFiles> files, SourceReader reader) {
        this.node = node;
        this.rules = rules;
        this.files = files;
        this.reader = reader;
    }

    @Override
    public CommandList commands() {
        Command add = Command.named("add", "Add a Prometheus rule file to the network, or replace it")
                .argument("FILE", ValueType.PATH, "The file in YAML or JSON, or - for the standard input")
                .option("--name NAME", "Its name in the network. Default: the file's name without its extension")
                .option("--dry-run", "Only check the file")
                .example("house.yml")
                .runs(this::add);
        Command show = Command.named("show", "Print a rule file as YAML")
                .argument("NAME", "The name of the rule file, or builtin")
                .example("builtin")
                .runs(a -> show(a.text("NAME")));
        Command remove = Command.named("remove", "Remove a rule file; its alerts resolve")
                .alias("rm")
                .argument("NAME", "The name of the rule file")
                .example("house")
                .runs(a -> remove(a.text("NAME")));
        return CommandList.of(
                "alert",
                Command.named("rules", "List, add, show or remove the network's alerting and recording rules")
                        .subcommand(add)
                        .subcommand(Command.named("list", "List the rule groups, and the member that evaluates each")
                                .runs(_ -> list()))
                        .subcommand(show)
                        .subcommand(remove)
                        .usesKey()
                        .answers("[file, group, rules:integer, firing:integer, evaluator, problem]"
                                + " | {name, rules:integer, warnings:texts, outcome} | text")
                        .example("add house.yml")
                        .runs(_ -> list()));
    }

    private Shown add(Arguments a) throws IOException, IdentityException {
        String path = a.text("FILE");
        String name = a.has("--name") ? a.text("--name") : defaultName(path);
        RuleFiles.checkName(name);
        var source = new RuleSource(
                reader, name, path.equals("-") ? "the standard input" : path, a.textOf(path, RuleFileCodec.MAX_TEXT));
        int count = source.file().rules().size();
        String counted = count + (count == 1 ? " rule" : " rules");
        String outcome;
        if (a.has("--dry-run")) {
            RuleFileCodec.encode(source.file());
            outcome = "The file is valid, and has %s. Nothing was changed.".formatted(counted);
        } else {
            String verb = files.get().has(name) ? "Replaced" : "Added";
            outcome = "%s %s with %s. %s"
                    .formatted(verb, name, counted, files.get().set(source.file()));
        }
        List<String> warnings = source.warnings();
        var text = new StringBuilder();
        warnings.stream()
                .limit(MAX_WARNINGS)
                .forEach(warning -> text.append("Warning: " + TerminalText.line(warning) + "\n"));
        if (warnings.size() > MAX_WARNINGS) {
            text.append("%d more warnings are in the output of --json.\n".formatted(warnings.size() - MAX_WARNINGS));
        }
        return new Shown(
                text + outcome,
                AlertText.fields("name", name, "rules", count, "warnings", warnings, "outcome", outcome));
    }

    private static String defaultName(String path) {
        String name = path.replaceFirst("(?s).*[/\\\\]", "").replaceFirst("(?i)\\.(ya?ml|json|rules)$", "");
        // Replacing other letters could give two files one name.
        if (!name.matches("[A-Za-z0-9][\\w .-]{0,63}")) {
            throw new UsageException("Give the rule file a name with --name.");
        }
        return name.replace(' ', '-');
    }

    private Table list() {
        RuleSet set = rules.get();
        Map<String, List<MergedAlerts.RuleState>> states = node.alerts.rules(set, _ -> true).stream()
                .collect(Collectors.groupingBy(state -> state.group().id()));
        Table table = Table.of("file", "group", "rules", "firing", "evaluator", "problem");
        for (RuleGroup group : set.groups()) {
            List<MergedAlerts.RuleState> own = states.getOrDefault(group.id(), List.of());
            long firing = own.stream()
                    .flatMap(state -> state.active().stream())
                    .filter(alert -> alert.state() == Alert.State.FIRING)
                    .count();
            String problem = own.stream()
                    .flatMap(state -> state.errors().values().stream()
                            .map(error -> state.rule().name() + ": " + error))
                    .findFirst()
                    .orElse("");
            table.row(group.file(), group.name(), own.size(), firing, node.members.evaluatorName(group), problem);
        }
        set.files().stream()
                .filter(file -> file.groups().isEmpty())
                .forEach(file -> table.row(file.name(), "", 0, 0, "", ""));
        set.unreadable().forEach((name, reason) -> table.row(name, "", 0, 0, "", reason));
        return table;
    }

    private String show(String name) throws CommandException {
        RuleSet set = rules.get();
        if (set.unreadable().containsKey(name)) {
            throw new CommandException(
                    1,
                    "This node cannot read the rule file: " + set.unreadable().get(name));
        }
        return RuleFileCodec.yaml(set.files().stream()
                .filter(file -> file.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name)));
    }

    private String remove(String name) throws CommandException, IdentityException {
        if (name.equals(BuiltInRules.FILE)) {
            throw new CommandException(
                    1, "The built-in rules cannot be removed. List them under `disable` in a rule file.");
        }
        if (!files.get().has(name)) {
            throw unknown(name);
        }
        return files.get().remove(name);
    }

    private static CommandException unknown(String name) {
        return new CommandException(
                1, "There is no rule file %s. `alert rules list` lists them.".formatted(TerminalText.line(name)));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME")
                ? rules.get().files().stream().map(RuleFile::name).toList()
                : List.of();
    }
}
