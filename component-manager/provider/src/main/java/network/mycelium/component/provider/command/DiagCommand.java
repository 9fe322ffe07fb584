package network.mycelium.component.provider.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentHistory;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.provider.framework.StartFailures;
import network.mycelium.component.provider.readiness.BundleDiagnosis;
import network.mycelium.component.provider.readiness.Extenders;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `component:diag` why a component, a bundle or a DS component is not up.
@Component(service = CommandGroup.class)
public final class DiagCommand implements CommandGroup {
    /// How many events of a component are searched for a failure.
    private static final int HISTORY_DEPTH = 1000;

    private final ComponentManager manager;
    private final RepositoryIndex index;
    private final BundleDiagnosis diagnosis;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile ComponentHistory history;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile StartFailures startFailures;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Extenders extenders;

    @Activate
    public DiagCommand(BundleContext context, @Reference ComponentManager manager, @Reference RepositoryIndex index) {
        this.index = index;
        this.manager = manager;
        this.diagnosis = new BundleDiagnosis(context);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "component",
                Command.named("diag", "Show why a component, bundle or DS component is not up, and its last failure")
                        .argument("NAME", "A component, a bundle or a DS component")
                        .access(Access.READ_ONLY)
                        .answers("{name, state, problem, bundles:texts, findings:texts, last failure}")
                        .example("ipfs")
                        .runs(this::diagnose));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return manager.components().stream().map(ComponentStatus::name).toList();
    }

    private Object diagnose(Arguments arguments) throws ComponentException {
        String name = arguments.word(0);
        List<ComponentStatus> loaded = manager.components().stream()
                .filter(c -> name.equals(c.name()) || name.equals(c.name() + "@" + c.version()))
                .toList();
        List<Bundle> bundles = loaded.isEmpty()
                ? diagnosis.find(name)
                : diagnosis.withIds(
                        loaded.stream().flatMap(c -> c.bundles().stream()).toList());
        Optional<ComponentEvent> failed = lastFailure(name.replaceFirst("@.*", ""));
        Optional<String> lastFailure = history == null
                ? Optional.of("unknown, because the database is not available; see `node log`")
                : failed.map(e -> "%s, version %s: %s".formatted(e.time(), e.version(), e.detail()));
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("name", name);
        if (!loaded.isEmpty()) {
            values.put("state", loaded.stream().map(c -> c.state().name()).collect(Collectors.joining(", ")));
            values.put(
                    "problem",
                    loaded.stream()
                            .map(ComponentStatus::problem)
                            .filter(problem -> !problem.isEmpty())
                            .collect(Collectors.joining("; ")));
        } else {
            values.put("state", bundles.isEmpty() ? "not loaded" : "installed");
            values.put("problem", bundles.isEmpty() ? obstacle(ComponentName.at(arguments, 0), lastFailure) : "");
        }
        values.put("bundles", bundles.stream().map(BundleDiagnosis::state).toList());
        values.put(
                "findings", findings(bundles, failed.map(ComponentEvent::detail).orElse("")));
        values.put("last failure", lastFailure.orElse(""));
        return Table.single(values);
    }

    private List<String> findings(List<Bundle> bundles, String lastFailure) {
        StartFailures failures = startFailures;
        List<String> ids = bundles.stream()
                .map(bundle -> bundle.getSymbolicName() + " " + bundle.getVersion())
                .toList();
        List<String> findings = new ArrayList<>(failures == null ? List.of() : failures.traces(ids, lastFailure));
        findings.addAll(diagnosis.findings(bundles));
        Optional.ofNullable(extenders).ifPresent(there -> findings.addAll(BundleDiagnosis.findings(bundles, there)));
        return findings;
    }

    /// Why a load could not even be planned, or empty.
    private String obstacle(String spec, Optional<String> lastFailure) throws ComponentException {
        try {
            manager.plan(new Change(Change.Kind.LOAD, spec, "operator", false));
            return "";
        } catch (ComponentException e) {
            if (lastFailure.isEmpty() && !isOffered(spec.replaceFirst("@.*", ""))) {
                throw new ComponentException(
                        ComponentException.Kind.NOT_FOUND,
                        "No bundle or DS component %s is installed, and no repository offers it. See `component list` and `repo search`."
                                .formatted(spec),
                        e);
            }
            return e.getMessage();
        }
    }

    private boolean isOffered(String name) {
        return index.search(name).stream()
                .anyMatch(ref -> ref.symbolicName().equals(name)
                        || index.componentOf(ref).filter(name::equals).isPresent());
    }

    private Optional<ComponentEvent> lastFailure(String component) {
        ComponentHistory available = history;
        // An empty name would stand for all components.
        List<ComponentEvent> events =
                available == null || component.isEmpty() ? List.of() : available.recent(component, HISTORY_DEPTH);
        return events.stream()
                .filter(e -> e.type() == Type.CHANGE_FAILED || e.type() == Type.FAILED || e.type() == Type.QUARANTINED)
                .findFirst();
    }
}
