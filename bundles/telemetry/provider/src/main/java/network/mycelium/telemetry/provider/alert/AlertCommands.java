package network.mycelium.telemetry.provider.alert;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Suggestions;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.alert.Alerts;
import network.mycelium.telemetry.alert.Silence;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.Rule;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.alert.Selectors;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that show, acknowledge and silence alerts.
@Component
public final class AlertCommands implements CommandGroup {
    private static final ValueType DURATION = ValueType.duration(ChronoUnit.SECONDS);

    private final AlertNode node;
    private final Alerts alerts;
    private final Supplier<RuleSet> rules;

    @Activate
    public AlertCommands(@Reference AlertComponent component) {
        this(component.node(), component::rules);
    }

    AlertCommands(AlertNode node, Supplier<RuleSet> rules) {
        this.node = node;
        this.rules = rules;
        alerts = node.alerts;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "alert",
                selecting("list", "List the firing alerts, the most severe first", "[ALERT]")
                        .alias("ls")
                        .option("--pending", "Also list the alerts whose `for` has not passed")
                        .access(Access.READ_ONLY)
                        .answers(AlertText.ALERTS)
                        .example("--node elm")
                        .runs(this::list),
                selecting("history", "List the alerts that have resolved, the latest first", "[ALERT]")
                        .option("--since DURATION", DURATION.orElse("7d"), "How far to look back")
                        .option("--limit N", ValueType.integer(1).orElse(100), "The most alerts to list")
                        .access(Access.READ_ONLY)
                        .answers(AlertText.ALERTS)
                        .example("DiskFillsUp --since 1d")
                        .runs(this::history),
                selecting("why", "Show why an alert fires or not, and which channels have received it", "ALERT")
                        .access(Access.READ_ONLY)
                        .answers(AlertExplanation.SHAPE)
                        .example("DiskFillsUp --node elm")
                        .runs(this::why),
                selecting("ack", "Acknowledge firing alerts, which stops their repeats and escalation", "ALERT")
                        .details("An acknowledgement lasts until the alert resolves.")
                        .option("--comment TEXT", "A note for other operators")
                        .access(Access.STANDARD)
                        .answers(AlertText.ALERTS)
                        .example("DiskFillsUp --node elm")
                        .runs(this::acknowledge),
                selecting("silence", "Silence matching alerts for a time", "[ALERT]")
                        .option("--for DURATION", DURATION.between("1s", "366d").orElse("2h"), "How long it lasts")
                        .option("--comment TEXT", "A note for other operators")
                        .option("--remove ID", "End this silence instead")
                        .access(Access.STANDARD)
                        .answers("{" + AlertText.SILENCE + "} | text")
                        .example("--node elm --for 4h --comment 'new disk'")
                        .example("--remove 3f9c2a71b0de")
                        .runs(a -> a.has("--remove") ? unsilence(a) : silence(a)),
                Command.named("silences", "List the silences that are in effect")
                        .access(Access.READ_ONLY)
                        .answers("[" + AlertText.SILENCE + "]")
                        .runs(_ -> silences()));
    }

    private static CommandBuilder selecting(String name, String summary, String argument) {
        return Command.named(name, summary)
                .argument(argument, "The name of the alert")
                .option("--node NODE", "Only the alerts of this node")
                .option("--match MATCHER...", "Only alerts with a matching label, such as team=db or node=~e.*");
    }

    private static List<LabelMatcher> matchers(Arguments a) {
        List<LabelMatcher> matchers = new ArrayList<>();
        if (a.has("ALERT")) {
            matchers.add(LabelMatcher.equal(Alert.NAME, a.text("ALERT")));
        }
        if (a.has("--node")) {
            matchers.add(LabelMatcher.equal(Labels.NODE, a.text("--node")));
        }
        for (String text : a.all("--match")) {
            try {
                matchers.add(Selectors.matcher(text));
            } catch (IllegalArgumentException e) {
                throw new UsageException("Invalid --match: " + e.getMessage(), e);
            }
        }
        return matchers;
    }

    private static Predicate<Alert> filter(Arguments a) {
        var filter = new LabelFilter(matchers(a));
        return alert -> filter.test(alert.labels());
    }

    private Instant now() {
        return Instant.ofEpochMilli(node.now());
    }

    private Shown list(Arguments a) {
        return AlertText.active(
                alerts.active().stream()
                        .filter(filter(a))
                        .filter(alert -> a.has("--pending") || alert.state() == Alert.State.FIRING)
                        .toList(),
                now());
    }

    private Shown history(Arguments a) {
        Instant from = now().minus(a.duration("--since"));
        return AlertText.history(
                alerts.resolved().stream()
                        .filter(filter(a))
                        .filter(alert -> !alert.resolvedAt().orElseThrow().isBefore(from))
                        .limit(a.number("--limit"))
                        .toList(),
                now());
    }

    private Shown why(Arguments a) throws CommandException {
        String name = a.text("ALERT");
        List<MergedAlerts.RuleState> states =
                node.alerts.rules(rules.get(), rule -> rule.name().equals(name));
        if (states.isEmpty()) {
            throw new CommandException(
                    1, "There is no rule %s.%s".formatted(TerminalText.line(name), suggestion(name)));
        }
        return new AlertExplanation(node, filter(a), a.option("--node", "")).of(states);
    }

    private String suggestion(String name) {
        return ruleNames().contains(name) ? "" : TerminalText.line(Suggestions.didYouMean(name, ruleNames()));
    }

    private Shown acknowledge(Arguments a) throws CommandException {
        List<LabelMatcher> matchers = matchers(a);
        List<Alert> found = alerts.acknowledge(matchers, a.option("--comment", ""));
        if (found.isEmpty()) {
            throw new CommandException(
                    1,
                    "No firing alert matches %s.%s"
                            .formatted(TerminalText.line(Selectors.text(matchers)), suggestion(a.text("ALERT"))));
        }
        String text = found.size() == 1
                ? "Acknowledged 1 alert until it resolves."
                : "Acknowledged %d alerts until they resolve.".formatted(found.size());
        return new Shown(text, AlertText.data(found));
    }

    private Shown silence(Arguments a) {
        List<LabelMatcher> matchers = matchers(a);
        if (new LabelFilter(matchers).test(Labels.EMPTY)) {
            throw new UsageException("Name the alerts to silence with ALERT, --node or --match."
                    + " To silence all, use --match 'alertname=~.+'.");
        }
        Silence silence = alerts.silence(matchers, a.duration("--for"), a.option("--comment", ""));
        long count = alerts.active().stream().filter(filter(a)).count();
        String text = "Created the silence %s until %s. It matches %d active %s.%s"
                .formatted(
                        silence.id(),
                        silence.ends().truncatedTo(ChronoUnit.SECONDS),
                        count,
                        count == 1 ? "alert" : "alerts",
                        a.has("ALERT") ? suggestion(a.text("ALERT")) : "");
        return new Shown(text, AlertText.data(silence));
    }

    private String unsilence(Arguments a) throws CommandException {
        if (!matchers(a).isEmpty() || a.has("--for") || a.has("--comment")) {
            throw new UsageException("The option --remove takes no other options.");
        }
        String id = a.text("--remove");
        if (!alerts.unsilence(id)) {
            throw new CommandException(
                    1, "There is no silence %s. `alert silences` lists them.".formatted(TerminalText.line(id)));
        }
        return "Ended the silence " + id + ".";
    }

    private Shown silences() {
        List<Silence> silences = alerts.silences();
        Table table = Table.of("id", "matchers", "ends", "member", "comment");
        silences.forEach(silence -> table.row(
                silence.id(),
                Selectors.text(silence.matchers()),
                "in " + AlertText.remaining(now(), silence.ends()),
                silence.member(),
                silence.comment()));
        return new Shown(
                silences.isEmpty() ? "No silences." : table.text(),
                silences.stream().map(AlertText::data).toList());
    }

    private List<String> ruleNames() {
        return rules.get().groups().stream()
                .flatMap(group -> group.rules().stream())
                .filter(rule -> !rule.recording())
                .map(Rule::name)
                .distinct()
                .toList();
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "ALERT" -> ruleNames();
            case "NODE" -> node.members.members().keySet();
            case "ID" -> alerts.silences().stream().map(Silence::id).toList();
            default -> List.of();
        };
    }
}
