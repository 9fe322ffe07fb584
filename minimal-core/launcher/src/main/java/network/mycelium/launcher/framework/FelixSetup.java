package network.mycelium.launcher.framework;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.launcher.cli.Options;
import network.mycelium.launcher.home.HomeReset;
import network.mycelium.launcher.home.NodeHome;
import network.mycelium.launcher.isolation.Isolation;
import network.mycelium.launcher.log.LogComponents;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/// Creates Felix with the framework properties of a node.
final class FelixSetup {
    private FelixSetup() {}

    /// A framework that is not initialised yet.
    record Created(Framework framework, FrameworkProperties settings) {
        /// Installs the core, and all that the launcher adds to the framework.
        void init(CoreBundles core, NodeHome home) throws BundleException {
            framework.init();
            LogComponents.offer(framework);
            settings.offer(framework);
            core.install(framework.getBundleContext());
            Isolation.protect(framework);
            framework.getBundleContext().addBundleListener(new KarafLayout(home.dir()));
        }
    }

    /// @param storage the framework's scratch directory, which is created
    /// @param more further framework properties
    static Created create(Options options, NodeHome home, Path storage, int startLevel, Map<String, String> more)
            throws LaunchException {
        FrameworkFactory factory = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow(() -> new LaunchException(
                        ExitCode.BOOT_FAILED,
                        "No OSGi framework in " + options.dist().resolve("lib") + "."));
        Map<String, String> properties = properties(options, home, storage, startLevel);
        properties.putAll(more);
        var settings = new FrameworkProperties(home.dir(), properties);
        Map<String, Object> all = new HashMap<>(properties);
        try {
            all.put(DataAreaCache.PROPERTY, new DataAreaCache(properties, home.path("data/bundles")));
        } catch (Exception e) {
            throw new LaunchException(
                    ExitCode.BOOT_FAILED,
                    "The core failed to start: %s cannot be created. Check its permissions and the free disk space."
                            .formatted(storage),
                    e);
        }
        // The interface takes strings only; Felix takes its cache as an object.
        @SuppressWarnings("unchecked")
        Map<String, String> configuration = (Map<String, String>) (Map<String, ?>) all;
        return new Created(factory.newFramework(configuration), settings);
    }

    private static Map<String, String> properties(Options options, NodeHome home, Path storage, int startLevel) {
        Map<String, String> config = new HashMap<>();
        config.put(Constants.FRAMEWORK_STORAGE, storage.toString());
        config.put(Constants.FRAMEWORK_BEGINNING_STARTLEVEL, Integer.toString(startLevel));
        config.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, JrePackages.VERSIONED + "," + JrePackages.JAAS);
        config.put(Constants.FRAMEWORK_BOOTDELEGATION, JrePackages.BOOT_DELEGATION);
        // Boot delegation then also reaches the JAAS classes in the launcher.
        config.put(Constants.FRAMEWORK_BUNDLE_PARENT, Constants.FRAMEWORK_BUNDLE_PARENT_FRAMEWORK);
        // A bundle that would not stop stays until the node restarts; its successor may have the same name and
        // version.
        config.put(Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        // The home is locked already.
        config.put("felix.cache.locking", "false");
        // With more, each resolution starts threads and waits for them, which takes longer than resolving.
        config.put("felix.resolver.parallelism", "1");
        // The node bundle's ConfigurationStore.
        config.put("felix.cm.pm", "mycelium");
        // SCR fails whatever waits longer for a component that is being activated. Its default is five seconds.
        config.put("ds.lock.timeout.milliseconds", "120000");
        config.put("gosh.args", "--nointeractive --noshutdown");
        config.put("mycelium.home", home.dir().toString());
        config.put(HomeReset.PROPERTY, "true");
        config.put("mycelium.dist", options.dist().toString());
        config.put("mycelium.interactive", Boolean.toString(options.interactive()));
        return config;
    }
}
