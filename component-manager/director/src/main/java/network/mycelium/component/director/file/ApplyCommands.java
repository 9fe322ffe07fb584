package network.mycelium.component.director.file;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.DesiredKind;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Director;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.director.command.NetworkCommands;
import network.mycelium.component.director.statement.DirectiveCodec;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network apply` and `network export`: the desired state as one file.
@Component(service = CommandGroup.class)
public final class ApplyCommands implements CommandGroup {
    private static final String INPUT = "-";

    private final NetworkIdentity identity;
    private final DirectedComponents components;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    /// What other bundles bring.
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<DesiredKind> brought = List.of();

    @Activate
    public ApplyCommands(@Reference NetworkIdentity identity, @Reference DirectedComponents components) {
        this.identity = identity;
        this.components = components;
    }

    @Override
    public CommandList commands() {
        Command apply = Command.named("apply", "Apply the desired state from a file, after showing the changes")
                .details(
                        "The file is YAML, or JSON that may have comments. `network export` prints the current state in this format.")
                .argument("[FILE]", PATH, "The file to apply, or - for standard input")
                .option("--file FILE", PATH, "The file to apply, in place of the argument")
                .option("--plan|--dry-run", "Show the changes and apply nothing")
                .option("--prune", "Remove what this file created earlier and no longer contains")
                .option("--force", "Apply parts even if they cannot run now")
                .option("--yes", "Apply without asking for confirmation")
                .usesKey()
                .answers("[kind, name, step, differences:texts, outcome]")
                .example("home.yaml --plan")
                .example("home.yaml --prune --yes")
                .runs(this::apply);
        Command export = Command.named("export", "Print the desired state as a file for `network apply`")
                .access(Access.READ_ONLY)
                .answers("{name, ...}")
                .runs(a -> export(a.access()));
        return CommandList.of("network", apply, export).topic(NetworkCommands.DIRECTIVES);
    }

    /// In the order in which their parts are done: what protects and selects before what runs.
    private List<DesiredKind> kinds() {
        Director directs = NetworkIdentity.needed(director);
        List<DesiredKind> others =
                brought.stream().sorted(Comparator.comparing(DesiredKind::name)).toList();
        Set<String> claimed = others.stream()
                .filter(kind -> kind.statement().equals(DirectiveCodec.KIND))
                .flatMap(kind -> kind.present().keySet().stream().map(kind::key))
                .collect(Collectors.toSet());
        List<DesiredKind> all = new ArrayList<>(StatementParts.of(NetworkIdentity.needed(statements), components));
        all.add(new DirectiveParts(directs, components, claimed));
        all.addAll(others);
        return all;
    }

    private Shown export(Access caller) {
        Map<String, Object> file = new LinkedHashMap<>();
        String network = identity.network().map(Network::name).orElse("");
        file.put("name", network.replaceAll("[^A-Za-z0-9_.-]", "-"));
        for (DesiredKind kind : kinds()) {
            Map<String, Map<String, Object>> parts = kind.presentFor(caller);
            if (!parts.isEmpty()) {
                file.put(kind.name(), parts);
            }
        }
        return new Shown(Layout.of(file), file);
    }

    private Object apply(Arguments a, PrintStream out) throws Exception {
        StatePlan plan = StatePlan.of(
                file(a),
                kinds(),
                NetworkIdentity.needed(statements),
                NetworkIdentity.needed(director),
                a.has("--prune"),
                a.has("--force"));
        boolean isShown = false;
        if (a.has("--plan")) {
            return new Shown(plan.text(true), plan.table());
        }
        if (!plan.isDone() && !a.has("--yes")) {
            out.println(plan.text(true));
            isShown = true;
            if (!Confirmation.ask("Apply these changes?", a, out)) {
                return "Nothing was changed. Use --yes to apply without confirmation.";
            }
        }
        RefusedException forgotten = null;
        try {
            plan.run(a.has("--force"));
        } catch (RefusedException e) {
            forgotten = e;
        }
        return told(plan, a.has("--json"), !isShown, forgotten, out);
    }

    /// Whatever failed is told after all that was done.
    private static Object told(StatePlan plan, boolean json, boolean whole, RefusedException forgotten, PrintStream out)
            throws CommandException {
        if (plan.failed() == 0 && forgotten == null) {
            return new Shown(plan.text(whole), plan.table());
        }
        out.println(json ? plan.table().json() : plan.text(whole));
        throw new CommandException(
                1,
                forgotten == null
                        ? "%d of these failed. Apply the file again to retry.".formatted(plan.failed())
                        : "The list of parts that this file created was not stored, so --prune will miss them: "
                                + forgotten.getMessage());
    }

    private static StateFile file(Arguments a) throws IOException {
        String file = a.option("--file", a.word(0, ""));
        if (file.isEmpty()) {
            throw new UsageException("Missing argument FILE.");
        }
        if (a.has("--file") && a.has("FILE")) {
            throw new UsageException("FILE and --file are mutually exclusive.");
        }
        boolean isAsked = !a.has("--plan") && !a.has("--yes");
        if (isAsked && (a.has("--json") || file.equals(INPUT))) {
            throw new UsageException("Cannot ask for confirmation with --json or standard input. Add --plan or --yes.");
        }
        return StateFile.parse(
                file.equals(INPUT)
                        ? "the standard input"
                        : String.valueOf(Path.of(file).getFileName()),
                a.textOf(file, StateFile.MAX_SIZE));
    }
}
