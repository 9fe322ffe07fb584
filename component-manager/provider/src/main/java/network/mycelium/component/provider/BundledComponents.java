package network.mycelium.component.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.DistributionUpgrade;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.ComponentSpec;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.Version;

/// Makes the components that came with a distribution follow the installed one, and reports those that did not.
///
/// Bundles are replaced at boot, before they start. On a member of a network a higher version waits until the
/// directives are known, because one may pin the old version. Thread-safe.
final class BundledComponents implements HealthCheck {
    private static final Logger LOG = System.getLogger(BundledComponents.class.getName());
    private static final String CAUSE = "distribution";

    /// Why a component still runs the bundle of another distribution.
    ///
    /// @param isWaiting whether the directives decide, and may let it be updated later
    private record HeldBack(BundleRef bundled, String reason, String remedy, boolean isWaiting) {}

    private final RepositoryIndex index;
    private final Changes changes;
    /// By the digest of the component's old root.
    private final Map<String, HeldBack> heldBack = new ConcurrentHashMap<>();

    private final List<Runnable> bootEvents = new ArrayList<>();
    private Optional<ServiceRegistration<HealthCheck>> check = Optional.empty();

    BundledComponents(RepositoryIndex index, Changes changes) {
        this.index = index;
        this.changes = changes;
    }

    /// Writes the upgraded set to the journal. If that fails, the old set stays and health says why.
    void upgradeAtBoot(InstalledBundles installed, BundleFetcher fetcher, boolean isMember) {
        NodeSet set = changes.set();
        Map<String, BundleRef> all = successors(set);
        Map<String, BundleRef> successors = new HashMap<>(all);
        for (ComponentRecord component : set.components().values()) {
            Optional.ofNullable(all.get(component.root()))
                    .flatMap(bundled -> holdBack(set, component, bundled, isMember))
                    .ifPresent(why -> {
                        heldBack.put(component.root(), why);
                        successors.remove(component.root());
                        component.bundles().forEach(successors::remove);
                    });
        }
        if (successors.isEmpty()) {
            return;
        }
        try {
            NodeSet next = new DistributionUpgrade(set, successors, index, installed.present()).next();
            List<BundleRef> added = index.bundled().stream()
                    .filter(ref -> next.running().contains(ref.sha256()))
                    .toList();
            try (var _ = fetcher.hold(added)) {
                fetcher.fetchMissing(added, Progress.NONE);
                changes.replace(next);
            }
            set.components().values().stream()
                    .filter(old -> successors.containsKey(old.root()))
                    .forEach(old -> upgraded(old, successors.get(old.root())));
        } catch (ComponentException | Unresolvable e) {
            LOG.log(Level.ERROR, "the bundled components were not upgraded: {0}", e.getMessage());
            successors.forEach((digest, bundled) -> heldBack.put(
                    digest, new HeldBack(bundled, e.getMessage(), "fix that, then `node restart`", false)));
        }
    }

    /// The distribution's bundles, by the digests of those that came from another distribution.
    private Map<String, BundleRef> successors(NodeSet set) {
        Set<String> used = new HashSet<>(set.running());
        set.components().values().forEach(component -> used.add(component.root()));
        Map<String, BundleRef> successors = new HashMap<>();
        for (BundleRef old : set.bundles().values()) {
            if (used.contains(old.sha256()) && isInDistributionDirectory(old.location())) {
                index.bundled().stream()
                        .filter(ref -> ref.symbolicName().equals(old.symbolicName()))
                        .findFirst()
                        .filter(ref -> !ref.sha256().equals(old.sha256()) && !isFromAddedSource(old, ref))
                        .ifPresent(ref -> successors.put(old.sha256(), ref));
            }
        }
        return successors;
    }

    /// The earlier distribution may have had another path and another key, and may be gone.
    private static boolean isInDistributionDirectory(URI location) {
        return "file".equals(location.getScheme())
                && String.valueOf(location.getPath()).matches(".*/repository/bundles/[^/]+");
    }

    private boolean isFromAddedSource(BundleRef old, BundleRef bundled) {
        return index.sources().stream()
                .filter(source -> source.location().getScheme().equals("file"))
                .map(source -> source.location().resolve(".").getPath() + "bundles/")
                .anyMatch(directory -> old.location().getPath().startsWith(directory)
                        && !bundled.location().getPath().startsWith(directory));
    }

    private static Optional<HeldBack> holdBack(NodeSet set, ComponentRecord old, BundleRef bundled, boolean isMember) {
        String update = "`component update %s@%s".formatted(old.name(), bundled.version());
        if (set.rejected().containsKey(bundled.sha256())) {
            String problem = set.rejected().get(bundled.sha256()).problem();
            return Optional.of(
                    new HeldBack(bundled, "that build failed: " + problem, update + " --force` retries it", false));
        }
        if (Version.parseVersion(bundled.version()).compareTo(Version.parseVersion(old.version())) <= 0) {
            return Optional.empty();
        }
        if (old.previousBundles().contains(bundled.sha256())) {
            return Optional.of(new HeldBack(bundled, "it was rolled back", "run " + update + "`", false));
        }
        return isMember
                ? Optional.of(new HeldBack(
                        bundled,
                        "the node has not applied the network's directives yet",
                        "wait, or end its maintenance with `node maintenance off`",
                        true))
                : Optional.empty();
    }

    private void upgraded(ComponentRecord old, BundleRef bundled) {
        String detail = "from " + (old.version().equals(bundled.version()) ? "another build" : old.version());
        LOG.log(Level.INFO, "{0} {1} of the distribution, {2}", old.name(), bundled.version(), detail);
        bootEvents.add(() -> changes.events().tell(Type.UPDATED, old.name(), bundled.version(), CAUSE, detail));
    }

    /// Reports the upgrades of the boot, now that the history listens. Registers the check if something is left.
    void activate(BundleContext context) {
        bootEvents.forEach(Runnable::run);
        bootEvents.clear();
        if (!heldBack.isEmpty()) {
            check = Optional.of(context.registerService(HealthCheck.class, this, null));
        }
    }

    void deactivate() {
        check.ifPresent(ServiceRegistration::unregister);
    }

    /// Updates the waiting components that the directives let go. A failed update is not retried before the next boot.
    ///
    /// @param directed the versions that the network wants of a component; empty while that is not known
    void upgrade(Function<String, Optional<String>> directed) {
        for (ComponentRecord old : changes.set().components().values()) {
            HeldBack held = heldBack.get(old.root());
            if (held != null && held.isWaiting()) {
                directed.apply(old.name()).ifPresent(versions -> upgrade(old, held.bundled(), versions));
            }
        }
    }

    private void upgrade(ComponentRecord old, BundleRef bundled, String versions) {
        String spec = ComponentRecord.key(old.name(), bundled.version());
        if (!versions.isEmpty()
                && !ComponentSpec.parse(ComponentRecord.key(old.name(), versions))
                        .range()
                        .includes(Version.parseVersion(bundled.version()))) {
            String remedy = "when all nodes have the new distribution, run `network direct %s`".formatted(spec);
            heldBack.put(old.root(), new HeldBack(bundled, "a directive or role pins " + versions, remedy, true));
            return;
        }
        String remedy = "run `component update %s`".formatted(spec);
        changes.lock().lock();
        try {
            changes.carryOut(changes.draft(new Change(Change.Kind.UPDATE, spec, CAUSE, false)), CAUSE, Progress.NONE);
            // Shown only if the old root comes back.
            heldBack.put(old.root(), new HeldBack(bundled, "it was rolled back", remedy, false));
        } catch (ComponentException e) {
            heldBack.put(old.root(), new HeldBack(bundled, e.getMessage(), "fix that, then " + remedy, false));
        } finally {
            changes.lock().unlock();
        }
    }

    @Override
    public String name() {
        return "distribution";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        for (ComponentRecord old : changes.set().components().values()) {
            HeldBack held = heldBack.get(old.root());
            if (held != null) {
                problems.add(new Problem(
                        "%s %s was not upgraded to the distribution's %s: %s"
                                .formatted(
                                        old.name(),
                                        old.version(),
                                        held.bundled().version(),
                                        held.reason()),
                        held.remedy()));
            }
        }
        return new Finding(problems.size() + " bundled components not upgraded", problems);
    }
}
