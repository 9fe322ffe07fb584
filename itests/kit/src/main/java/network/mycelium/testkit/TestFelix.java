package network.mycelium.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/// A Felix within the test, with every bundle of the test's class path: the one under test as the build just made it,
/// what it depends on, Declarative Services and ConfigurationAdmin.
///
/// What they export comes from the class path, so that the test and the bundles mean the same types. A bundle that only
/// has packages for others, such as an api, is not installed at all. Use it from one thread.
///
/// ```java
/// try (var felix = TestFelix.start()) {
///     assertEquals("...", felix.service(Tuner.class).answer("why?"));
/// }
/// ```
public final class TestFelix implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration LOOK = Duration.ofMillis(5);

    private final Framework framework;
    private final Path storage;

    private TestFelix(Framework framework, Path storage) {
        this.framework = framework;
        this.storage = storage;
    }

    /// Starts it, and all bundles.
    ///
    /// @throws BundleException if one does not resolve or start; the message says what it lacks
    public static TestFelix start() throws IOException, BundleException {
        List<ClassPathBundle> all = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            ClassPathBundle.read(Path.of(entry)).ifPresent(all::add);
        }
        List<ClassPathBundle> installed =
                all.stream().filter(ClassPathBundle::isActive).toList();
        List<ClassPathBundle> shared =
                all.stream().filter(bundle -> !bundle.isActive()).toList();
        Path storage = Files.createTempDirectory("felix");
        Map<String, String> settings = new HashMap<>();
        settings.put(Constants.FRAMEWORK_STORAGE, storage.toString());
        settings.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, exports(all, installed));
        settings.put(Constants.FRAMEWORK_SYSTEMCAPABILITIES_EXTRA, joined(shared, "Provide-Capability"));
        settings.put("felix.cache.locking", "false");
        // As on a node: the first framework that hands out URLs would do so for all others of this process.
        settings.put("felix.service.urlhandlers", "false");
        Framework framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(settings);
        var felix = new TestFelix(framework, storage);
        try {
            framework.start();
            List<Bundle> bundles = new ArrayList<>();
            for (ClassPathBundle bundle : installed) {
                bundles.add(felix.context()
                        .installBundle("reference:" + bundle.path().toUri()));
            }
            for (Bundle bundle : bundles) {
                bundle.start();
            }
            return felix;
        } catch (BundleException e) {
            felix.close();
            throw e;
        }
    }

    /// What the bundles export, and the packages of plain jars that they import. A node gets such jars wrapped.
    private static String exports(List<ClassPathBundle> all, List<ClassPathBundle> installed) throws IOException {
        Set<String> imported = new HashSet<>();
        for (String clause : joined(installed, "Import-Package").split(",", -1)) {
            imported.add(clause.split(";", 2)[0].strip());
        }
        Set<String> plain = new TreeSet<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            plain.addAll(ClassPathBundle.plainPackages(Path.of(entry)));
        }
        plain.retainAll(imported);
        return Stream.concat(Stream.of(joined(all, "Export-Package")), plain.stream())
                .filter(clauses -> !clauses.isEmpty())
                .collect(Collectors.joining(","));
    }

    private static String joined(List<ClassPathBundle> bundles, String header) {
        return String.join(
                ",",
                bundles.stream()
                        .map(bundle -> bundle.header(header))
                        .filter(value -> !value.isEmpty())
                        .toList());
    }

    public BundleContext context() {
        return framework.getBundleContext();
    }

    /// A service; waits until it is there.
    ///
    /// @throws IllegalStateException if it does not come within a minute; names the services that there are
    public <T> T service(Class<T> type) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            // All: one that a bundle offers by a type of its own besides is none to who cannot see that type.
            Optional<T> service = references(type.getName())
                    .max(Comparator.naturalOrder())
                    // One that is just being registered is not given out yet.
                    .map(found -> type.cast(context().getService(found)));
            if (service.isPresent()) {
                return service.get();
            }
            if (System.nanoTime() > end) {
                throw new IllegalStateException("No service %s came. There are: %s"
                        .formatted(type.getName(), references(null).toList()));
            }
            Thread.sleep(LOOK.toMillis());
        }
    }

    private Stream<ServiceReference<?>> references(String type) {
        try {
            ServiceReference<?>[] found = context().getAllServiceReferences(type, null);
            return found == null ? Stream.empty() : Stream.of(found);
        } catch (InvalidSyntaxException e) {
            throw new AssertionError("no filter is given", e);
        }
    }

    /// Registers a service for the bundles, in place of one that is not there.
    public <T> void offer(Class<T> type, T service) {
        Dictionary<String, Object> none = new Hashtable<>();
        context().registerService(type, service, none);
    }

    /// Stops all, and deletes what the framework stored.
    @Override
    public void close() throws IOException, BundleException {
        framework.stop();
        try {
            framework.waitForStop(PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try (Stream<Path> files = Files.walk(storage)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
