package network.mycelium.component.provider;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.framework.ConfigHandover;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.ComponentSpec;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;

/// Stops and starts bundles at an operator's request. No version or wire changes, so the journal is not written.
/// Thread-safe.
record ComponentRestart(Changes changes, InstalledBundles installed, Readiness readiness, Supplier<Duration> timeout) {
    private static final String CAUSE = "operator";

    void run(String spec, Progress progress) throws ComponentException {
        changes.lock().lock();
        try {
            NodeSet set = changes.set();
            ComponentSpec wanted = ComponentSpec.parse(spec);
            List<Bundle> bundles = bundles(set, wanted);
            List<ComponentRecord> affected = set.components().values().stream()
                    .filter(one -> installed(one.bundles()).stream().anyMatch(bundles::contains))
                    .toList();
            for (ComponentRecord one : affected) {
                String halted = installed.whyHalted(one.name(), one.bundles()).orElse("");
                if (!halted.isEmpty()) {
                    throw new ComponentException(Kind.HELD, "%s is halted: %s.".formatted(one.name(), halted));
                }
            }
            String problem = cycle(bundles, text -> {
                changes.current().report(wanted.name(), text);
                progress.report(text);
            });
            if (!problem.isEmpty()) {
                throw new ComponentException(
                        Kind.NOT_READY,
                        "%s is not ready after its restart; `component diag %s` shows details: %s."
                                .formatted(spec, wanted.name(), problem));
            }
            for (ComponentRecord one : affected) {
                changes.runtimes().of(one.key()).startAfresh();
                changes.events().tell(Type.RESTARTED, one.name(), one.version(), CAUSE, "component restart " + spec);
            }
        } finally {
            changes.current().end();
            changes.lock().unlock();
        }
    }

    /// In the order of their start.
    private List<Bundle> bundles(NodeSet set, ComponentSpec spec) throws ComponentException {
        List<ComponentRecord> named = set.matching(spec);
        if (!named.isEmpty() && named.stream().allMatch(ComponentRecord::quarantined)) {
            throw new ComponentException(
                    Kind.REJECTED,
                    "%1$s is quarantined. `component load %1$s --force` tries it again.".formatted(spec.name()));
        }
        Set<String> own = new HashSet<>();
        named.forEach(one -> own.addAll(one.bundles()));
        set.components().values().stream()
                .filter(one -> !named.contains(one))
                .forEach(one -> one.bundles().forEach(own::remove));
        named.forEach(one -> own.add(one.root()));
        // The configuration of a feature stays in effect, also for the bundles that keep running.
        Map<String, Bundle> all = installed.all();
        own.removeIf(digest -> ConfigHandover.isSupplier(set.id(digest))
                && all.containsKey(digest)
                && InstalledBundles.isStarted(all.get(digest)));
        List<Bundle> bundles = installed(List.copyOf(set.running())).stream()
                .filter(bundle -> named.isEmpty()
                        ? (spec.name().equals(bundle.getSymbolicName())
                                        && spec.range().includes(bundle.getVersion()))
                                || spec.name().equals(Long.toString(bundle.getBundleId()))
                        : own.contains(InstalledBundles.digest(bundle).orElseThrow()))
                .toList();
        if (bundles.isEmpty()) {
            throw new ComponentException(
                    Kind.NOT_FOUND,
                    "No component or bundle of a component is installed as %s. See `component list`."
                            .formatted(spec.name()));
        }
        return bundles;
    }

    private List<Bundle> installed(List<String> digests) {
        Map<String, Bundle> all = installed.all();
        return digests.stream().map(all::get).filter(Objects::nonNull).toList();
    }

    /// @return what went wrong, or empty
    private String cycle(List<Bundle> bundles, Progress progress) {
        List<String> problems = new ArrayList<>();
        var ready = new WorkDeadline(timeout.get(), progress::report);
        // A caller that goes away must not leave bundles stopped.
        Uninterruptible.call("component-restart", () -> {
            bundles.reversed().forEach(bundle -> stop(bundle, progress));
            bundles.forEach(bundle -> problems.add(start(bundle, progress)));
            return problems.removeIf(String::isEmpty);
        });
        try {
            return problems.isEmpty() ? readiness.await(bundles, ready) : String.join("; ", problems);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the wait was interrupted";
        }
    }

    private void stop(Bundle bundle, Progress progress) {
        progress.report("stopping " + Planner.id(bundle));
        String problem = installed.stop(bundle, progress::report);
        if (!problem.isEmpty()) {
            progress.report(Planner.id(bundle) + ": " + problem);
        }
    }

    private String start(Bundle bundle, Progress progress) {
        if (installed.isStopping(List.of(bundle)) || bundle.getState() == Bundle.UNINSTALLED) {
            return Planner.id(bundle) + " did not stop in time, and is installed again";
        }
        progress.report("starting " + Planner.id(bundle));
        try {
            installed.start(bundle, progress::report);
            return "";
        } catch (BundleException e) {
            return Planner.id(bundle) + " did not start: " + InstalledBundles.words(e);
        }
    }
}
