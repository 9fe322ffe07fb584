package network.mycelium.component.provider.plan;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.ComponentSpec;
import network.mycelium.component.provider.state.NodeSet.Earlier;
import network.mycelium.component.provider.state.NodeSet.Rejected;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// Works out what a change will do, and changes nothing.
public final class Planner {
    private static final VersionRange ANY = new VersionRange("0");

    private final RepositoryIndex index;
    private final BundleStore store;
    private final InstalledBundles installed;

    public Planner(RepositoryIndex index, BundleStore store, InstalledBundles installed) {
        this.index = index;
        this.store = store;
        this.installed = installed;
    }

    /// @param held names of components and their holders besides the wishes in the set
    public Draft draft(Change change, NodeSet set, Map<String, List<String>> held) throws ComponentException {
        return draft(change, set, held, _ -> {});
    }

    /// @param progress told every few seconds how far a long search is
    public Draft draft(Change change, NodeSet set, Map<String, List<String>> held, Consumer<String> progress)
            throws ComponentException {
        var planning = new Planning(
                change, unaliased(spec(change)), new InstalledState(installed, withLeftovers(set)), progress);
        return switch (change.kind()) {
            case LOAD -> planning.load();
            case UNLOAD -> planning.unload(held);
            case UPDATE -> planning.update();
            case ROLLBACK -> planning.rollback();
        };
    }

    /// An extension stays installed when no component needs it any more, and the next one may use it again.
    private NodeSet withLeftovers(NodeSet set) {
        Map<String, BundleRef> known = new HashMap<>(set.bundles());
        installed
                .all()
                .forEach((digest, bundle) -> known.computeIfAbsent(
                        digest,
                        d -> index.search(bundle.getSymbolicName()).stream()
                                .filter(ref -> ref.sha256().equals(digest))
                                .findFirst()
                                .orElse(null)));
        return new NodeSet(set.generation(), set.components(), known, set.rejected(), set.links(), set.earlier());
    }

    private static ComponentSpec spec(Change change) throws ComponentException {
        try {
            return ComponentSpec.parse(change.spec());
        } catch (IllegalArgumentException e) {
            throw new ComponentException(
                    Kind.NOT_FOUND,
                    "%s names no component: %s. Write NAME, NAME@VERSION or NAME@RANGE."
                            .formatted(change.spec(), e.getMessage()),
                    e);
        }
    }

    /// A feature is also known by its symbolic name, which no other component can take.
    private ComponentSpec unaliased(ComponentSpec spec) {
        if (!spec.name().startsWith(FeatureManifest.FEATURE + ".")) {
            return spec;
        }
        return index.search(spec.name()).stream()
                .filter(ref -> ref.symbolicName().equals(spec.name()))
                .flatMap(ref -> index.componentOf(ref).stream())
                .map(name -> new ComponentSpec(name, spec.range()))
                .findFirst()
                .orElse(spec);
    }

    /// What an update or a rollback starts from: a loaded component, or a library that components depend on.
    ///
    /// @param root the digest of its root bundle, or of the version of the library that was last updated to
    private record Current(Optional<ComponentRecord> component, String name, Version version, String root) {}

    /// The planning of one change.
    private final class Planning {
        private final Change change;
        private final ComponentSpec spec;
        private final InstalledState now;
        private final NodeSet set;
        private final Drafts drafts;
        private final Consumer<String> progress;
        /// What failed too often here and must not be chosen: force lets in what is asked for by its name.
        private final Map<String, Rejected> rejected;

        Planning(Change change, ComponentSpec spec, InstalledState now, Consumer<String> progress) {
            this.progress = progress;
            this.change = change;
            this.spec = spec;
            this.now = now;
            this.set = now.set();
            this.drafts = new Drafts(change, now, installed, store);
            this.rejected = new HashMap<>(set.rejected());
            rejected.values().removeIf(r -> change.force() && r.component().equals(spec.name()));
        }

        Draft load() throws ComponentException {
            Optional<ComponentRecord> loaded =
                    set.matching(spec).stream().filter(c -> !c.quarantined()).findFirst();
            if (loaded.isPresent()) {
                ComponentRecord held =
                        change.holder().isEmpty() ? loaded.get() : loaded.get().withWish(change.holder());
                return drafts.unchanged(held.name(), held.version(), Optional.of(held), List.of());
            }
            return solve(spec, forward(spec, Optional.empty(), List.of()));
        }

        Draft unload(Map<String, List<String>> held) throws ComponentException {
            ComponentRecord component = only(spec);
            List<String> holders = new ArrayList<>(component.wishes());
            holders.remove(change.holder());
            holders.addAll(held.getOrDefault(component.key(), List.of()));
            if (!holders.isEmpty() && !change.force()) {
                throw new ComponentException(
                        Kind.HELD,
                        "%s stays: it is held by %s. `component why %s` shows details; `component unload --force` unloads it anyway."
                                .formatted(component.key(), String.join(", ", holders), component.name()));
            }
            // A forced unload must not depend on a download.
            var removal = new FeatureRemoval(now, component);
            return drafts.unload(removal, change.force() ? Solution.unchanged(now) : removal.solve(index));
        }

        Draft update() throws ComponentException {
            Current current = current(new ComponentSpec(spec.name(), ANY));
            List<BundleRevision> outgoing = outgoing(current);
            if (!spec.range().includes(current.version())) {
                // A network rolls back by directing the earlier version.
                Optional<Earlier> earlier = earlier(current).filter(e -> isDowngradeTo(current, e));
                return earlier.isPresent()
                        ? back(current, earlier.get())
                        : solve(spec, forward(spec, current.component(), outgoing));
            }
            if (current.component().isEmpty()) {
                return solve(spec, forward(spec, Optional.empty(), outgoing));
            }
            var newer = new VersionRange(VersionRange.LEFT_OPEN, current.version(), null, VersionRange.RIGHT_OPEN);
            var wanted = new ComponentSpec(spec.name(), spec.range().intersection(newer));
            if (!wanted.range().isEmpty() && isOffered(wanted)) {
                return solve(wanted, forward(wanted, current.component(), outgoing));
            }
            ComponentRecord component = current.component().get();
            if (outgoing.size() > 1 && !component.quarantined()) {
                ComponentSpec same = ComponentSpec.parse(component.key());
                return solve(same, forward(same, current.component(), outgoing));
            }
            List<String> warnings = new ArrayList<>(Warnings.outdated(index, set, component));
            rejected.values().stream().filter(r -> r.matches(wanted)).forEach(r -> warnings.add(explain(r)));
            return drafts.unchanged(component.name(), component.version(), current.component(), warnings);
        }

        private boolean isDowngradeTo(Current current, Earlier earlier) {
            Version version = version(current, earlier);
            return spec.range().includes(version)
                    && version.compareTo(current.version()) < 0
                    && !rejected.containsKey(earlier.root());
        }

        private Version version(Current current, Earlier earlier) {
            return Version.parseVersion(current.component()
                    .map(ComponentRecord::previousVersion)
                    .filter(version -> !version.isEmpty())
                    .orElseGet(() -> set.bundles().get(earlier.root()).version()));
        }

        private boolean isOffered(ComponentSpec wanted) {
            return index.search(wanted.name()).stream()
                    .filter(ref -> ref.symbolicName().equals(wanted.name()) || isRootOf(wanted.name(), ref))
                    .filter(ref -> !rejected.containsKey(ref.sha256()))
                    .anyMatch(ref -> wanted.range().includes(Version.parseVersion(ref.version())));
        }

        Draft rollback() throws ComponentException {
            Current current = current(spec);
            Earlier earlier = earlier(current)
                    .orElseThrow(() -> new ComponentException(
                            Kind.NOT_FOUND,
                            "%s was not updated, so there is nothing to go back to."
                                    .formatted(ComponentRecord.key(
                                            current.name(), current.version().toString()))));
            if (rejected.containsKey(earlier.root())) {
                throw new ComponentException(Kind.REJECTED, explain(rejected.get(earlier.root())) + ".");
            }
            return back(current, earlier);
        }

        /// A journal of format 2 has the earlier bundles without their wires; the root is the last of them.
        private Optional<Earlier> earlier(Current current) {
            return Optional.ofNullable(set.earlier().get(current.root()))
                    .or(() -> current.component()
                            .map(ComponentRecord::previousBundles)
                            .filter(bundles -> !bundles.isEmpty())
                            .map(bundles -> new Earlier(bundles.getLast(), Map.of(Link.NONE, asLinks(bundles)))))
                    .filter(earlier -> set.bundles().containsKey(earlier.root()));
        }

        private Draft back(Current current, Earlier earlier) throws ComponentException {
            BundleRef root = set.bundles().get(earlier.root());
            var exact = ComponentSpec.parse(root.symbolicName() + "@" + root.version());
            Set<String> avoid = new HashSet<>(rejected.keySet());
            List<Resource> cached = new ArrayList<>();
            for (String digest : earlier.bundles()) {
                BundleRef ref = set.bundles().get(digest);
                if (ref == null || now.digests().contains(digest)) {
                    continue;
                }
                boolean isCached = store.contains(digest) && !rejected.containsKey(digest);
                index.search(ref.symbolicName()).stream()
                        .filter(listed -> listed.id().equals(ref.id()))
                        .map(BundleRef::sha256)
                        .filter(listed -> isCached || !listed.equals(digest))
                        .forEach(avoid::add);
                if (isCached) {
                    cached.add(describe(ref));
                }
            }
            return solve(
                    exact,
                    new Goal(
                            requirement(Resources.IDENTITY, exact),
                            exact.range(),
                            current.component(),
                            now.bundle(current.root()).stream().toList(),
                            Optional.of(earlier),
                            cached,
                            avoid));
        }

        private Current current(ComponentSpec which) throws ComponentException {
            Optional<BundleRevision> library = now.named(which.name()).stream()
                    .filter(bundle -> which.range().includes(bundle.getVersion()))
                    .filter(bundle ->
                            set.running().contains(Wires.digest(bundle).orElseThrow()))
                    .max(Comparator.comparing((BundleRevision bundle) -> set.earlier()
                                    .containsKey(Wires.digest(bundle).orElseThrow()))
                            .thenComparing(BundleRevision::getVersion));
            if (set.matching(which).isEmpty() && library.isPresent()) {
                String digest = Wires.digest(library.get()).orElseThrow();
                Optional<ComponentRecord> component = set.components().values().stream()
                        .filter(c -> c.root().equals(digest))
                        .findFirst();
                return new Current(component, which.name(), library.get().getVersion(), digest);
            }
            ComponentRecord component = only(which);
            return new Current(
                    Optional.of(component),
                    component.name(),
                    Version.parseVersion(component.version()),
                    component.root());
        }

        /// The installed versions of the root bundle, without those that are other components.
        private List<BundleRevision> outgoing(Current current) {
            Set<String> others = set.components().values().stream()
                    .filter(c -> !c.quarantined() && !c.root().equals(current.root()))
                    .map(ComponentRecord::root)
                    .collect(Collectors.toSet());
            return now.bundle(current.root()).stream()
                    .flatMap(root -> now.named(root.getSymbolicName()).stream())
                    .filter(bundle -> !others.contains(Wires.digest(bundle).orElseThrow()))
                    .toList();
        }

        private ComponentRecord only(ComponentSpec which) throws ComponentException {
            List<ComponentRecord> found = set.matching(which);
            if (found.isEmpty()) {
                throw new ComponentException(
                        Kind.NOT_FOUND,
                        "No component %s is loaded; `component list` shows those that are.".formatted(which.name()));
            }
            if (found.size() > 1) {
                throw new ComponentException(
                        Kind.NOT_FOUND,
                        "Several versions of %s are loaded: %s. Name one."
                                .formatted(
                                        which.name(),
                                        found.stream().map(ComponentRecord::key).toList()));
            }
            return found.getFirst();
        }

        /// Asks for a component by its capability; where no such is known, for a bundle by its symbolic name.
        private Goal forward(ComponentSpec wanted, Optional<ComponentRecord> replaced, List<BundleRevision> outgoing) {
            boolean isComponent = now.present().stream()
                            .flatMap(bundle -> bundle.getCapabilities(Resources.COMPONENT).stream())
                            .anyMatch(
                                    c -> wanted.name().equals(c.getAttributes().get(Resources.COMPONENT)))
                    || index.search(wanted.name()).stream().anyMatch(ref -> isRootOf(wanted.name(), ref));
            return new Goal(
                    requirement(isComponent ? Resources.COMPONENT : Resources.IDENTITY, wanted),
                    spec.range(),
                    replaced,
                    outgoing,
                    Optional.empty(),
                    List.of(),
                    rejected.keySet());
        }

        private Draft solve(ComponentSpec wanted, Goal goal) throws ComponentException {
            try {
                return drafts.install(goal, new Solver(index, now, goal, progress).solve());
            } catch (Unresolvable e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new ComponentException(Kind.UNAVAILABLE, "Cancelled; nothing was changed.", e);
                }
                for (Rejected one : rejected.values()) {
                    if (one.matches(wanted)) {
                        throw new ComponentException(Kind.REJECTED, explain(one) + ".", e);
                    }
                }
                boolean isKnown = isOffered(new ComponentSpec(spec.name(), ANY)) || !goal.isLoad();
                String why = isKnown ? e.getMessage() : "nothing offers it; `repo search` lists the components";
                throw new ComponentException(
                        Kind.UNRESOLVABLE, "%s cannot be loaded: %s.".formatted(spec.name(), why), e);
            }
        }
    }

    private static Set<Link> asLinks(List<String> bundles) {
        return bundles.stream().map(digest -> new Link(Link.SERVICE, digest)).collect(Collectors.toSet());
    }

    private Resource describe(BundleRef ref) throws ComponentException {
        try (InputStream jar = store.load(ref, received -> {}).content().open()) {
            return index.describe(ref, jar);
        } catch (IOException | RepositoryException e) {
            throw new ComponentException(
                    Kind.UNAVAILABLE, "%s cannot be read from the cache: %s".formatted(ref.id(), e.getMessage()), e);
        }
    }

    private boolean isRootOf(String component, BundleRef ref) {
        return index.componentOf(ref).filter(component::equals).isPresent();
    }

    private static String requirement(String namespace, ComponentSpec spec) {
        String versions = spec.range().equals(ANY) ? "" : spec.range().toFilterString("version");
        return "%1$s;filter:=\"(&(%1$s=%2$s)%3$s)\"".formatted(namespace, spec.name(), versions);
    }

    private static String explain(Rejected rejected) {
        return "%s failed too often on this node and is not loaded again: %s. `component history %s` shows details; --force retries it"
                .formatted(
                        ComponentRecord.key(rejected.component(), rejected.version()),
                        rejected.problem(),
                        rejected.component());
    }

    public static String id(Bundle bundle) {
        return bundle.getSymbolicName() + " " + bundle.getVersion();
    }
}
