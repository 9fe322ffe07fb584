package network.mycelium.component.provider;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.framework.ConfigHandover;
import network.mycelium.component.provider.framework.Difference;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;

/// Brings the framework back to a set that ran before, at boot and after a failed change. It reads from the cache and
/// waits for no source. One bad bundle stops no other.
record SetRestorer(BundleStore store, BundleFetcher fetcher, InstalledBundles installed) {

    /// @param from has the order in which the installed bundles were started
    /// @param install the bundles to install if they are missing
    /// @param start the bundles to start
    /// @param limit for fetching what turns out to be corrupt in the cache
    /// @return what went wrong
    List<String> restore(NodeSet from, NodeSet set, Set<String> install, Set<String> start, Duration limit) {
        List<String> problems = new ArrayList<>();
        installed.hook().follow(set);
        Difference difference = Difference.between(installed, from, set);
        Set<String> wanted = new HashSet<>(start);
        for (Bundle bundle : difference.rewire().reversed()) {
            if (InstalledBundles.isStarted(bundle)) {
                InstalledBundles.digest(bundle).ifPresent(wanted::add);
            }
            if (InstalledBundles.digest(bundle).isPresent()) {
                problems.add(installed.stop(bundle));
            }
        }
        var handover = ConfigHandover.of(difference.remove(), set);
        problems.addAll(installed.remove(handover.first(), Progress.NONE::report));
        Set<String> there = installed.all().keySet();
        for (String digest : set.running()) {
            try {
                if (!there.contains(digest) && (install.contains(digest) || wanted.contains(digest))) {
                    installFromCache(set, digest, limit);
                }
            } catch (ComponentException | BundleException | RuntimeException e) {
                problems.add(set.id(digest) + ": " + InstalledBundles.words(e));
            }
        }
        problems.add(installed.rewire(difference.rewire()));
        resolve(set);
        Map<String, Bundle> all = installed.all();
        handover.start(
                set.running().stream()
                        .filter(wanted::contains)
                        .map(all::get)
                        .filter(Objects::nonNull)
                        .toList(),
                bundle -> problems.add(start(bundle)),
                old -> problems.addAll(installed.remove(old, Progress.NONE::report)));
        problems.removeIf(String::isEmpty);
        return problems;
    }

    /// @return what went wrong, or empty
    private String start(Bundle bundle) {
        try {
            if (!InstalledBundles.isStarted(bundle)) {
                installed.start(bundle);
            }
            return "";
        } catch (BundleException e) {
            return Planner.id(bundle) + ": " + InstalledBundles.words(e);
        }
    }

    private void resolve(NodeSet set) {
        Map<String, Bundle> all = installed.all();
        List<Bundle> unresolved = set.running().stream()
                .map(all::get)
                .filter(Objects::nonNull)
                .filter(bundle -> bundle.getState() == Bundle.INSTALLED)
                .toList();
        if (!installed.resolve(unresolved, Progress.NONE::report)
                && all.keySet().containsAll(set.running())) {
            // The stored wires do not fit this core, which may be another version: let the framework choose.
            installed.hook().follow(new NodeSet(set.generation(), set.components(), set.bundles(), set.rejected()));
            installed.resolve(unresolved, Progress.NONE::report);
        }
    }

    private void installFromCache(NodeSet set, String digest, Duration limit)
            throws ComponentException, BundleException {
        BundleRef ref = set.bundles().get(digest);
        if (ref == null) {
            throw new ComponentException(
                    Kind.NOT_FOUND, "the journal has no record of it; load the component that needs it again");
        }
        if (!store.contains(digest)) {
            throw new ComponentException(
                    Kind.UNAVAILABLE, "it is not in the cache; it is fetched as soon as a source has it");
        }
        installed.install(ref, fetcher.load(ref, Progress.NONE, limit).content());
    }
}
