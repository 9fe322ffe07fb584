package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationListener;
import org.osgi.service.cm.ManagedService;

/// Waits until components have taken over the settings that were changed. Configuration Admin tells them afterwards, on
/// a thread of its own, one change after the other: so all have heard of one when the next is told.
final class Delivery {
    /// Begins the pids of configurations that are there for a moment, to be told of.
    private static final String NEXT = "network.mycelium.node.settings.told.";

    private static final AtomicLong COUNT = new AtomicLong();

    private Delivery() {}

    /// For what was changed before this is called.
    ///
    /// @param patience the timeout for components; a slower one continues in the background
    static void await(BundleContext context, ConfigurationAdmin configurations, Duration patience) throws IOException {
        String next = NEXT + COUNT.incrementAndGet();
        var told = new CountDownLatch(1);
        ConfigurationListener listener = event -> {
            if (event.getPid().equals(next)) {
                told.countDown();
            }
        };
        ServiceRegistration<?> registration = context.registerService(ConfigurationListener.class, listener, null);
        try {
            // It never had any settings, so it is listed nowhere.
            configurations.getConfiguration(next, "?").delete();
            if (!ProgressDeadline.loadAdjusted(patience).await(told::await)) {
                System.getLogger(Delivery.class.getName())
                        .log(Level.WARNING, "settings have changed, and some component is still taking them over");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            registration.unregister();
        }
    }

    /// The same for managed services, which Configuration Admin calls in order on another thread.
    static void awaitManagedServices(BundleContext context, Duration timeout) {
        var called = new CountDownLatch(1);
        ServiceRegistration<?> last = context.registerService(
                ManagedService.class,
                _ -> called.countDown(),
                FrameworkUtil.asDictionary(Map.of(Constants.SERVICE_PID, "karaf.config.delivered")));
        try {
            if (!ProgressDeadline.loadAdjusted(timeout).await(called::await)) {
                System.getLogger(Delivery.class.getName())
                        .log(Level.WARNING, "a bundle is still applying its configuration");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            last.unregister();
        }
    }
}
