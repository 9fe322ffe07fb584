package network.mycelium.component.provider;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.provider.framework.HaltedComponents;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.settings.DescribedSettings;
import network.mycelium.component.provider.settings.HeldTerms;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.repository.BundleStore;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;

/// What directives say of this node's components, carried out.
final class Directed implements DirectedComponents, AutoCloseable {
    private static final Logger LOG = System.getLogger(Directed.class.getName());

    private final Changes changes;
    private final InstalledBundles installed;
    private final BundleFetcher fetcher;
    private final BundleStore store;
    private final HeldTerms terms;
    /// There while this node belongs to a network.
    private final Path genesis;
    /// Each deployment checks settings of the same component, and planning and parsing would delay its start.
    private volatile Described lastDescribed;

    Directed(
            BundleContext context,
            ConfigurationAdmin configurations,
            Changes changes,
            InstalledBundles installed,
            BundleFetcher fetcher,
            BundleStore store) {
        this.changes = changes;
        this.installed = installed;
        this.fetcher = fetcher;
        this.store = store;
        Path state = Path.of(context.getProperty("mycelium.home"), "state");
        this.genesis = state.resolve("network/genesis");
        this.terms = new HeldTerms(
                context,
                configurations,
                state.resolve("directed"),
                bundle -> InstalledBundles.digest(bundle).isPresent(),
                this::isLoaded,
                () -> OwnerPolicy.read(state.getParent()).isPresent());
    }

    private boolean isLoaded(String component) {
        return changes.set().components().values().stream()
                .anyMatch(record -> record.name().equals(component) && !record.quarantined());
    }

    /// A singleton does not start with the node, because it needs a fence first. If the record of singletons is
    /// lost, no component starts that only the network wanted, until the network directs it again.
    void holdBack() {
        if (Files.notExists(genesis) && !terms.held().isEmpty()) {
            forget();
            return;
        }
        terms.held().stream()
                .filter(one -> one.once() && !one.isOfInstance())
                .forEach(one -> installed.halted().put(one.component(), "it must run once, and waits for its fence"));
        if (terms.isLost()) {
            leaveOut(record -> !record.quarantined() && record.wishes().isEmpty(), "they may need a fence first");
        }
    }

    /// What was loaded before the owner's policy forbade it does not start again.
    void leaveOut(OwnerVeto veto) {
        leaveOut(
                record -> veto.objection(record.name(), record.bundles()).isPresent(),
                "the owner's policy forbids them");
    }

    /// This node left the network that directed it.
    private void forget() {
        try {
            terms.hold(List.of());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the directives of the former network were not removed from the disk", e);
        }
    }

    private void leaveOut(Predicate<ComponentRecord> which, String why) {
        NodeSet set = changes.set();
        Map<String, ComponentRecord> staying = new TreeMap<>(set.components());
        if (!staying.values().removeIf(which)) {
            return;
        }
        changes.lock().lock();
        try {
            changes.replace(set.next(staying, set.bundles()));
            Set<String> left = new TreeSet<>(set.components().keySet());
            left.removeAll(staying.keySet());
            LOG.log(Level.INFO, "not started, as {0}: {1}", why, String.join(", ", left));
        } catch (ComponentException e) {
            // Starting them all the same could run a singleton twice, or override the owner.
            throw new IllegalStateException("Components cannot be excluded from the start: " + e.getMessage(), e);
        } finally {
            changes.lock().unlock();
        }
    }

    @Override
    public void hold(List<Terms> all) throws ComponentException {
        try {
            terms.hold(all);
        } catch (IOException e) {
            throw new ComponentException(
                    Kind.STORAGE, "The directed settings cannot be stored: %s.".formatted(e.getMessage()), e);
        }
    }

    @Override
    public List<Terms> held() {
        return terms.held();
    }

    @Override
    public Map<String, List<String>> problems() {
        return terms.problems();
    }

    @Override
    public Map<String, String> qualified(String spec, Map<String, String> settings) throws ComponentException {
        Described last = lastDescribed;
        if (last != null && last.spec().equals(spec) && last.set().equals(changes.set())) {
            try {
                return last.qualified(settings);
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "Reading the descriptions again, because a service may have added one", e);
            }
        }
        Draft draft;
        NodeSet set;
        changes.lock().lock();
        try {
            set = changes.set();
            draft = draft(spec, set);
        } finally {
            changes.lock().unlock();
        }
        var described = new DescribedSettings();
        try (var held = fetcher.hold(draft.install())) {
            fetcher.fetchMissing(draft.install(), Progress.NONE);
            Map<String, Bundle> there = installed.all();
            for (String digest : draft.subject().orElseThrow().bundles()) {
                Bundle bundle = there.get(digest);
                if (bundle != null) {
                    described.add(bundle);
                } else {
                    addCached(digest, described);
                }
            }
        } catch (IOException e) {
            throw new ComponentException(
                    Kind.UNAVAILABLE, "The bundles of %s cannot be read: %s".formatted(spec, e), e);
        }
        var result = new Described(spec, set, described);
        lastDescribed = draft.install().isEmpty() ? result : null;
        return result.qualified(settings);
    }

    private Draft draft(String spec, NodeSet set) throws ComponentException {
        try {
            return changes.draft(new Change(Change.Kind.LOAD, spec, "", false));
        } catch (ComponentException e) {
            // A singleton cannot load beside its running version, which the directive will replace.
            String name = spec.split("@", 2)[0];
            if (set.components().values().stream()
                    .noneMatch(loaded -> loaded.name().equals(name))) {
                throw e;
            }
            return changes.draft(new Change(Change.Kind.UPDATE, spec, "", false));
        }
    }

    /// The settings that a loaded component describes, while the node has this set of components.
    private record Described(String spec, NodeSet set, DescribedSettings settings) {
        synchronized Map<String, String> qualified(Map<String, String> values) {
            return settings.qualified(values);
        }
    }

    private void addCached(String digest, DescribedSettings described) throws IOException {
        SeekableByteChannel cached = store.open(digest).orElse(null);
        if (cached != null) {
            try (InputStream in = Channels.newInputStream(cached)) {
                described.add(in, changes.set().id(digest));
            }
        }
    }

    @Override
    public void halt(String component, String why) {
        installed.halted().put(component, why);
        Set<String> digests = own(component);
        Map<String, Bundle> there = installed.all();
        // One that is being loaded belongs to no component yet.
        there.forEach((digest, bundle) -> {
            if (HaltedComponents.isRoot(bundle, component)) {
                digests.add(digest);
            }
        });
        digests.stream()
                .filter(there::containsKey)
                .map(there::get)
                .filter(bundle -> bundle.getState() == Bundle.ACTIVE || bundle.getState() == Bundle.STARTING)
                .forEach(this::stop);
    }

    /// The bundles that no other component needs, each before those that it needs itself.
    private Set<String> own(String component) {
        Set<String> own = new LinkedHashSet<>();
        Set<String> others = new HashSet<>();
        changes.set()
                .components()
                .values()
                .forEach(record -> (record.name().equals(component) ? own : others)
                        .addAll(record.bundles().reversed()));
        own.removeAll(others);
        return own;
    }

    @Override
    public boolean hasStopped(String component) {
        Set<String> own = own(component);
        return installed.stuck().stream()
                .noneMatch(bundle -> HaltedComponents.isRoot(bundle, component)
                        || InstalledBundles.digest(bundle).filter(own::contains).isPresent());
    }

    @Override
    public Map<String, String> halted() {
        return installed.halted().all();
    }

    @Override
    public void allow(String component) {
        List<ComponentRecord> waiting = changes.set().components().values().stream()
                .filter(record ->
                        installed.whyHalted(record.name(), record.bundles()).isPresent())
                .toList();
        if (installed.halted().remove(component)) {
            waiting.forEach(record -> changes.runtimes().of(record.key()).startAfresh());
        }
    }

    private void stop(Bundle bundle) {
        String problem = installed.halt(bundle);
        LOG.log(Level.INFO, "{0} is halted{1}", Planner.id(bundle), problem.isEmpty() ? "" : ", but " + problem);
    }

    @Override
    public void close() {
        terms.close();
    }
}
