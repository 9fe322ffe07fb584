package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.framework.Difference;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Capability;
import org.osgi.resource.Resource;

/// Turns the outcome of planning one change into its [Draft].
record Drafts(Change change, InstalledState now, InstalledBundles installed, BundleStore store) {

    /// No bundle changes.
    ///
    /// @param subject empty for a library that is no component
    Draft unchanged(String name, String version, Optional<ComponentRecord> subject, List<String> warnings) {
        NodeSet set = now.set();
        List<String> none = List.of();
        List<String> keep = subject.map(ComponentRecord::bundles).orElse(none).stream()
                .map(set::id)
                .toList();
        var plan = new Plan(change, set.generation(), name, version, none, 0, none, none, keep, none, none, warnings);
        NodeSet next = subject.map(set::replace).orElseGet(() -> set.next(set.components(), set.bundles()));
        return new Draft(plan, subject, Optional.empty(), List.of(), set, next, false);
    }

    Draft unload(FeatureRemoval removal, Solution solution) {
        ComponentRecord component = removal.component();
        NodeSet next = removal.next(solution);
        List<String> warnings = new ArrayList<>(removal.warnings(solution));
        component.bundles().stream()
                .filter(digest -> !next.running().contains(digest))
                .flatMap(digest -> now.bundle(digest).stream())
                .filter(Wires::isExtension)
                .map(bundle -> Resources.id(bundle) + " extends the framework and stays until the node restarts")
                .forEach(warnings::add);
        List<BundleRef> install =
                added(solution, next).stream().map(solution.offered()::get).toList();
        var difference = Difference.between(installed, now.set(), next);
        Plan plan = plan(component.name(), "", install, difference, List.of(), warnings);
        return new Draft(plan, Optional.empty(), Optional.of(component), install, now.set(), next, !install.isEmpty());
    }

    private static List<Resource> added(Solution solution, NodeSet next) {
        Set<String> running = next.running();
        return solution.graph().inStartOrder(solution.offered().keySet()).stream()
                .filter(bundle -> running.contains(solution.digest(bundle).orElseThrow()))
                .toList();
    }

    Draft install(Goal goal, Solver.Result result) throws ComponentException {
        Resource root = result.root();
        if (Resources.isCore(root)) {
            throw new ComponentException(
                    Kind.HELD, "%s is part of the core and always there.".formatted(Resources.id(root)));
        }
        Solution solution = result.solution();
        ComponentRecord record = record(solution, root, goal.replaced());
        Optional<ComponentRecord> subject = Optional.of(record).filter(r -> !goal.isLibrary());
        NodeSet next = next(goal, result, subject);
        List<Resource> added = added(solution, next);
        refuseSecondExtension(added);
        List<BundleRef> install = added.stream().map(solution.offered()::get).toList();
        var difference = Difference.between(installed, now.set(), next);
        List<String> warnings = new ArrayList<>(result.warnings());
        warnings.addAll(Warnings.of(goal, result, next));
        if (install.isEmpty() && difference.isEmpty() && isSameVersion(goal, record)) {
            String version = goal.replaced().map(ComponentRecord::version).orElseGet(() -> newest(goal));
            return unchanged(record.name(), version, goal.replaced(), warnings);
        }
        var order = new StopOrder(now, solution, added, difference);
        order.warning(change.order()).ifPresent(warnings::add);
        List<String> keep = record.bundles().stream()
                .filter(now.digests()::contains)
                .map(next::id)
                .toList();
        return new Draft(
                plan(record.name(), record.version(), install, difference, keep, warnings),
                subject.map(r -> next.components().get(r.key())),
                goal.replaced(),
                install,
                now.set(),
                next,
                order.stopsFirst(change.order()));
    }

    private static boolean isSameVersion(Goal goal, ComponentRecord record) {
        return goal.isLibrary()
                || goal.replaced()
                        .filter(old -> old.root().equals(record.root()))
                        .isPresent();
    }

    private static String newest(Goal goal) {
        return Collections.max(goal.outgoing().stream().map(Resources::version).toList())
                .toString();
    }

    private NodeSet next(Goal goal, Solver.Result result, Optional<ComponentRecord> subject) {
        Solution solution = result.solution();
        Map<String, ComponentRecord> components = new HashMap<>(now.set().components());
        goal.replaced().ifPresent(old -> components.remove(old.key()));
        subject.ifPresent(component -> components.put(component.key(), component));
        String root = solution.digest(result.root()).orElseThrow();
        // A rejected bundle that is forced in is judged again.
        NodeSet base = now.set().trusting(root);
        NodeSet next = solution.set(base, components);
        if (goal.isLoad()) {
            return next;
        }
        Optional<String> old = goal.replaced()
                .map(ComponentRecord::root)
                .or(() -> result.leaving().stream()
                        .filter(goal.outgoing()::contains)
                        .max(Comparator.comparing(Resources::version))
                        .flatMap(Wires::digest))
                .filter(digest -> !base.rejected().containsKey(digest));
        // Only the last update of a bundle can be rolled back.
        NodeSet history = base;
        for (Resource version : goal.outgoing()) {
            history = history.withEarlier(Wires.digest(version).orElseThrow(), Optional.empty());
        }
        return solution.set(
                history.withEarlier(root, old.map(d -> solution.earlier(d, result.root(), next))), components);
    }

    private void refuseSecondExtension(List<Resource> added) throws ComponentException {
        for (Resource bundle : added) {
            for (BundleRevision old : now.named(Resources.name(bundle))) {
                if (Wires.isExtension(old)) {
                    throw new ComponentException(
                            Kind.HELD,
                            "%s extends the framework and cannot be replaced while the node runs. Unload what uses it, stop and start the node, then load %s."
                                    .formatted(Resources.id(old), Resources.id(bundle)));
                }
            }
        }
    }

    private ComponentRecord record(Solution solution, Resource root, Optional<ComponentRecord> replaced) {
        NodeSet set = now.set();
        String name = Resources.name(root);
        String version = Resources.version(root).toString();
        for (Capability capability : root.getCapabilities(Resources.COMPONENT)) {
            name = String.valueOf(capability.getAttributes().get(Resources.COMPONENT));
            version = String.valueOf(capability.getAttributes().getOrDefault("version", version));
        }
        // There is no way back to a rejected version.
        Optional<ComponentRecord> previous =
                replaced.filter(old -> !set.rejected().containsKey(old.root()));
        String key = ComponentRecord.key(name, version);
        Optional<ComponentRecord> before =
                replaced.or(() -> Optional.ofNullable(set.components().get(key)));
        var fresh = new ComponentRecord(
                name,
                version,
                solution.digest(root).orElseThrow(),
                solution.closure(root),
                before.map(ComponentRecord::wishes).orElse(List.of()),
                before.filter(ComponentRecord::pinned).isPresent(),
                false,
                previous.map(ComponentRecord::version).orElse(""),
                previous.map(ComponentRecord::bundles).orElse(List.of()));
        return replaced.isEmpty() && !change.holder().isEmpty() ? fresh.withWish(change.holder()) : fresh;
    }

    private Plan plan(
            String component,
            String version,
            List<BundleRef> install,
            Difference difference,
            List<String> keep,
            List<String> warnings) {
        List<BundleRef> fetch =
                install.stream().filter(ref -> !store.contains(ref.sha256())).toList();
        List<Bundle> refreshed = new ArrayList<>(difference.remove());
        refreshed.addAll(difference.rewire());
        return new Plan(
                change,
                now.set().generation(),
                component,
                version,
                fetch.stream().map(BundleRef::id).toList(),
                fetch.stream().mapToLong(BundleRef::size).sum(),
                install.stream().map(BundleRef::id).toList(),
                difference.remove().stream().map(Planner::id).toList(),
                keep,
                InstalledBundles.refreshable(refreshed, installed.wiring()).stream()
                        .filter(difference.remove()::contains)
                        .map(Planner::id)
                        .toList(),
                difference.rewire().stream().map(Planner::id).toList(),
                warnings);
    }
}
