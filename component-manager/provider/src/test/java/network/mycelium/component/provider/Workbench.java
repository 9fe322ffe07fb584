package network.mycelium.component.provider;

import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.provider.publish.RepositoryPublisher;
import network.mycelium.repository.provider.source.IndexRegistry;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/// The parts of the manager in a real framework, each within reach of a test.
final class Workbench implements AutoCloseable {
    static final String OPERATOR = "operator";
    /// For tests that start SCR and Configuration Admin.
    private static final String DS_PACKAGES = "org.osgi.service.component;org.osgi.service.component.runtime;"
            + "org.osgi.service.component.runtime.dto;version=1.5.1,org.osgi.service.cm;version=1.6.1,"
            + "org.osgi.util.promise;org.osgi.util.function;version=1.2";

    final Path home;
    final MemoryStore store = new MemoryStore();
    final List<ComponentEvent> told = new CopyOnWriteArrayList<>();
    final Events events = new Events();
    final Runtimes runtimes = new Runtimes(() -> 1000);
    final Framework framework;
    final BundleContext context;
    final IndexRegistry index;
    final InstalledBundles installed;
    final Readiness readiness;
    final BundleFetcher fetcher;
    final Journal journal;
    final Planner planner;
    final ChangeRunner runner;
    final Changes changes;
    final ComponentRecovery care;
    private final Path repository;
    Duration startTimeout = Duration.ofSeconds(30);
    Duration stopTimeout = Duration.ofSeconds(30);
    /// For what still stops.
    Duration patience = Duration.ofSeconds(30);
    long now = 1000;
    Duration ready = Duration.ofMillis(200);

    Workbench(Path home) throws Exception {
        this.home = home;
        this.repository = home.resolve("repository");
        Files.createDirectories(home.resolve("state"));
        Map<String, String> config = new HashMap<>();
        config.put(
                Constants.FRAMEWORK_STORAGE,
                Files.createTempDirectory(home, "framework").toString());
        config.put(Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        config.put(Constants.FRAMEWORK_BOOTDELEGATION, "org.jacoco.*");
        config.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, "network.mycelium.component," + DS_PACKAGES);
        config.put("felix.cm.pm", "memory");
        config.put("felix.cache.locking", "false");
        config.put("mycelium.home", home.toString());
        config.put("mycelium.dist", home.resolve("dist").toString());
        this.framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(config);
        framework.start();
        this.context = framework.getBundleContext();
        this.index = new IndexRegistry(context);
        this.installed = new InstalledBundles(context, () -> startTimeout, () -> stopTimeout, () -> patience);
        this.readiness = new Readiness(context, installed);
        this.fetcher = new BundleFetcher(store, () -> Duration.ofSeconds(30));
        this.journal = Journal.open(home.resolve("state/components.journal"));
        this.planner = new Planner(index, store, installed);
        this.runner = new ChangeRunner(context, store, fetcher, installed, readiness, journal, events, () -> ready);
        this.changes = new Changes(planner, runner, journal, runtimes, events);
        this.care = new ComponentRecovery(context, changes, runner, fetcher, installed, readiness, () -> now);
        events.add(told::add);
        // What an earlier workbench has published in the same home.
        if (Files.exists(repository)) {
            know();
        }
    }

    /// All that is on offer from now on.
    Workbench publish(TestBundle... bundles) throws Exception {
        List<Path> jars = new ArrayList<>();
        for (TestBundle bundle : bundles) {
            jars.add(bundle.write(home.resolve("jars")));
        }
        var publisher = new RepositoryPublisher(home.resolve("archives"));
        Path key = home.resolve("publisher.key");
        if (!Files.exists(key)) {
            publisher.generateKey(key);
        }
        publisher.publish(repository, key, jars);
        know();
        return this;
    }

    private void know() throws Exception {
        index.add(repository.toUri(), Optional.empty());
        try (Stream<Path> jars = Files.walk(repository)) {
            for (Path jar : jars.filter(f -> f.toString().endsWith(".jar")).toList()) {
                byte[] bytes = Files.readAllBytes(jar);
                store.source.put(
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
                        bytes);
            }
        }
    }

    BundleRef ref(String name, String version) {
        return index.search(name).stream()
                .filter(ref -> ref.symbolicName().equals(name) && ref.version().equals(version))
                .findFirst()
                .orElseThrow();
    }

    Draft draft(Change.Kind kind, String spec) throws ComponentException {
        return changes.draft(new Change(kind, spec, OPERATOR, false));
    }

    Draft force(Change.Kind kind, String spec) throws ComponentException {
        return changes.draft(new Change(kind, spec, OPERATOR, true));
    }

    Workbench change(Change.Kind kind, String spec) throws ComponentException {
        changes.carryOut(draft(kind, spec), OPERATOR, Progress.NONE);
        return this;
    }

    Workbench load(String spec) throws ComponentException {
        return change(Change.Kind.LOAD, spec);
    }

    ComponentRecord component(String key) {
        return Optional.ofNullable(changes.set().components().get(key)).orElseThrow();
    }

    /// Bundles of components that are active, as `NAME VERSION`.
    List<String> active() {
        return installed.all().values().stream()
                .filter(bundle -> bundle.getState() == Bundle.ACTIVE)
                .map(Planner::id)
                .sorted()
                .toList();
    }

    /// The set that a node would boot with now.
    NodeSet onDisk() throws Exception {
        Path copy = Files.copy(
                home.resolve("state/components.journal"),
                Files.createTempFile(home, "journal", ""),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        try (var read = Journal.open(copy)) {
            return read.last();
        }
    }

    /// Past the component manager, as the bundles of the core are.
    Bundle install(TestBundle bundle) throws Exception {
        return context.installBundle("test:" + System.nanoTime(), new ByteArrayInputStream(bundle.bytes()));
    }

    @Override
    public void close() throws Exception {
        events.close();
        journal.close();
        framework.stop();
        framework.waitForStop(10_000);
    }
}
