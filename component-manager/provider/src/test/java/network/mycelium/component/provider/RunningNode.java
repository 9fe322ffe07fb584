package network.mycelium.component.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import network.mycelium.component.Change.Kind;
import network.mycelium.component.ComponentException;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/// A [Workbench] that can restart, and checks after every change what must always hold: the plan is what happened, the
/// framework's wiring equals the journal, and a failed change leaves all as it was.
final class RunningNode implements AutoCloseable {
    private final Path home;
    private final List<String> events = new CopyOnWriteArrayList<>();
    Workbench bench;

    RunningNode(Path home) throws Exception {
        this.home = home;
        boot();
    }

    private void boot() throws Exception {
        bench = new Workbench(home);
        bench.context.addBundleListener((SynchronousBundleListener) event -> {
            switch (event.getType()) {
                case BundleEvent.INSTALLED -> events.add("installed " + Planner.id(event.getBundle()));
                case BundleEvent.UNRESOLVED -> events.add("unresolved " + Planner.id(event.getBundle()));
                case BundleEvent.STOPPED -> events.add("stopped " + Planner.id(event.getBundle()));
                default -> {}
            }
        });
    }

    RunningNode publish(TestBundle... bundles) throws Exception {
        bench.publish(bundles);
        return this;
    }

    RunningNode load(String... specs) throws Exception {
        for (String spec : specs) {
            change(Kind.LOAD, spec);
        }
        return this;
    }

    Plan change(Kind kind, String spec) throws Exception {
        Map<String, Set<String>> before = wiring();
        List<String> active = bench.active();
        NodeSet stored = bench.journal.last();
        Draft draft = bench.draft(kind, spec);
        events.clear();
        try {
            bench.changes.carryOut(draft, Workbench.OPERATOR, text -> {
                if (!text.startsWith("removing")) {
                    assertThat(bench.journal.last())
                            .as("a kill now finds the old set")
                            .isSameAs(stored);
                }
            });
        } catch (ComponentException e) {
            assertThat(wiring()).as("after %s", e).isEqualTo(before);
            assertThat(bench.active()).as("after %s", e).isEqualTo(active);
            assertThat(bench.onDisk().generation()).isEqualTo(stored.generation());
            assertThat(bench.installed.wiring().getRemovalPendingBundles()).isEmpty();
            throw e;
        }
        Plan plan = draft.plan();
        Set<String> touched = new TreeSet<>(plan.stop());
        touched.addAll(plan.restart());
        assertThat(happened("installed ")).containsExactlyInAnyOrderElementsOf(new TreeSet<>(plan.install()));
        assertThat(without(happened("unresolved "), plan.install())).isEqualTo(touched);
        assertThat(without(happened("stopped "), plan.install())).isSubsetOf(touched);
        assertJournalIsWiring();
        return plan;
    }

    private Set<String> happened(String prefix) {
        Set<String> bundles = new TreeSet<>();
        events.stream().filter(e -> e.startsWith(prefix)).forEach(e -> bundles.add(e.substring(prefix.length())));
        return bundles;
    }

    private static Set<String> without(Set<String> all, List<String> some) {
        some.forEach(all::remove);
        return all;
    }

    /// The bundles that stopped during the last change.
    Set<String> stopped() {
        return happened("stopped ");
    }

    void restart() throws Exception {
        Map<String, Set<String>> before = wiring();
        List<String> active = bench.active();
        var cached = List.copyOf(bench.store.cached);
        var source = Map.copyOf(bench.store.source);
        bench.close();
        boot();
        bench.store.cached.addAll(cached);
        bench.store.source.putAll(source);
        assertThat(bench.runner.restore(bench.changes.set(), Duration.ofSeconds(30)))
                .isEmpty();
        assertThat(wiring()).as("after a restart").isEqualTo(before);
        assertThat(bench.active()).as("after a restart").isEqualTo(active);
    }

    /// For each installed bundle of a component, the others that the framework has wired it to, and for what.
    Map<String, Set<String>> wiring() {
        Map<String, Set<String>> wiring = new TreeMap<>();
        for (Bundle bundle : bench.installed.all().values()) {
            assertThat(wiring.put(Planner.id(bundle), new TreeSet<>()))
                    .as("a second copy")
                    .isNull();
        }
        for (Bundle bundle : bench.installed.all().values()) {
            assertThat(bundle.getState()).as(Planner.id(bundle)).isNotEqualTo(Bundle.INSTALLED);
            for (BundleWire wire : bundle.adapt(BundleWiring.class).getRequiredWires(null)) {
                Bundle provider = wire.getCapability().getRevision().getBundle();
                Bundle requirer = wire.getRequirement().getRevision().getBundle();
                String namespace = wire.getCapability().getNamespace();
                assertThat(List.of(provider.getState(), requirer.getState())).doesNotContain(Bundle.UNINSTALLED);
                if (InstalledBundles.digest(provider).isPresent()
                        && !provider.equals(requirer)
                        && !"dynamic"
                                .equals(wire.getRequirement().getDirectives().get("resolution"))) {
                    wiring.get(Planner.id(requirer))
                            .add(namespace + "="
                                    + wire.getCapability().getAttributes().get(namespace) + " from "
                                    + Planner.id(provider));
                }
            }
        }
        return wiring;
    }

    private void assertJournalIsWiring() throws Exception {
        NodeSet set = bench.onDisk();
        Map<String, Set<String>> stored = new TreeMap<>();
        for (String digest : set.running()) {
            Set<String> wires = new TreeSet<>();
            for (Link link : set.links().get(digest)) {
                assertThat(set.running()).contains(link.provider());
                if (!link.isService()) {
                    wires.add(link.capability() + " from " + set.id(link.provider()));
                }
            }
            stored.put(set.id(digest), wires);
        }
        assertThat(wiring()).isEqualTo(stored);
        assertThat(bench.installed.wiring().getRemovalPendingBundles()).isEmpty();
        for (Bundle bundle : bench.installed.all().values()) {
            assertThat(bundle.getState())
                    .as(Planner.id(bundle))
                    .isEqualTo(InstalledBundles.isFragment(bundle) ? Bundle.RESOLVED : Bundle.ACTIVE);
        }
    }

    Bundle bundle(String id) {
        return bench.installed.all().values().stream()
                .filter(bundle -> Planner.id(bundle).equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError(id + " is not among " + wiring().keySet()));
    }

    /// The bundle from which another one loads the interface of a library.
    String source(String user, String library) throws ClassNotFoundException {
        return Planner.id(FrameworkUtil.getBundle(bundle(user).loadClass(library + ".Type")));
    }

    /// Calls every service of an api that a consumer can see, through the consumer's own class.
    List<String> call(String consumer, String api) throws Exception {
        Bundle bundle = bundle(consumer);
        Class<?> type = bundle.loadClass(api + ".Type");
        ServiceReference<?>[] visible = bundle.getBundleContext().getServiceReferences(type.getName(), null);
        List<String> answers = new ArrayList<>();
        for (ServiceReference<?> reference : visible == null ? new ServiceReference<?>[0] : visible) {
            Object service = type.cast(bundle.getBundleContext().getService(reference));
            answers.add(String.valueOf(((Supplier<?>) service).get()));
        }
        return answers;
    }

    @Override
    public void close() throws Exception {
        bench.close();
    }
}
