package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.Map;
import network.mycelium.support.deadline.ProgressDeadline;
import org.apache.felix.cm.PersistenceManager;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationPlugin;
import org.osgi.util.tracker.ServiceTracker;

/// Registers the [ConfigurationStore] and waits for Configuration Admin, which then starts on a thread of its own.
/// An activator runs before the bundle's components, so [Settings] are in effect before any later bundle starts.
public final class StoreActivator implements BundleActivator {
    /// The launcher selects the store by this name.
    private static final String NAME = "mycelium";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public void start(BundleContext context) throws IOException, InterruptedException {
        var store = new ConfigurationStore(Path.of(context.getProperty("mycelium.home"), "state", "configurations"));
        context.registerService(
                new String[] {
                    PersistenceManager.class.getName(),
                    ConfigurationPlugin.class.getName(),
                    ConfigurationStore.class.getName()
                },
                store,
                new Hashtable<>(Map.of(PersistenceManager.PROPERTY_NAME, NAME)));
        context.registerService(
                ConfigurationPlugin.class,
                new Placeholders(Path.of(context.getProperty("mycelium.home"), "config"), context::getProperty),
                new Hashtable<>(Map.of(ConfigurationPlugin.CM_RANKING, Placeholders.RANKING)));
        var admin = new ServiceTracker<>(context, ConfigurationAdmin.class, null);
        admin.open();
        try {
            if (!ProgressDeadline.loadAdjusted(TIMEOUT)
                    .await((step, unit) -> admin.waitForService(Math.max(1, unit.toMillis(step))) != null)) {
                System.getLogger(StoreActivator.class.getName())
                        .log(Level.ERROR, "Configuration Admin has not started; settings take effect when it does");
            }
        } finally {
            admin.close();
        }
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the store.
    }
}
