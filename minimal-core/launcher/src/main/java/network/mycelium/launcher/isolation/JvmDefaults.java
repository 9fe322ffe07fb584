package network.mycelium.launcher.isolation;

import java.lang.System.Logger.Level;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ResponseCache;
import java.security.Provider;
import java.security.Security;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleReference;
import org.osgi.framework.hooks.bundle.EventHook;

/// Restores the defaults of the JVM that foreign bundles have replaced: each when its class is uninstalled, and all of
/// them with the last foreign bundle. It is an event hook, because those run before all listeners. Thread-safe.
final class JvmDefaults implements EventHook {
    /// Declarative Services parses with this factory whenever a bundle starts, and cannot load a foreign one.
    private static final String SAX = "javax.xml.parsers.SAXParserFactory";

    private record Default<T>(Supplier<T> getter, Consumer<T> setter, T original) {
        static <T> Default<T> of(Supplier<T> getter, Consumer<T> setter) {
            return new Default<>(getter, setter, getter.get());
        }

        void restore(boolean always) {
            T now = getter.get();
            if (!Objects.equals(now, original) && (always || isOrphan(now))) {
                setter.accept(original);
            }
        }
    }

    private final OwnBundles own;
    private final NetworkDefaults network;
    private final String sax = System.getProperty(SAX);
    private final List<Default<?>> defaults = List.of(
            Default.of(Thread::getDefaultUncaughtExceptionHandler, Thread::setDefaultUncaughtExceptionHandler),
            Default.of(Authenticator::getDefault, Authenticator::setDefault),
            Default.of(CookieHandler::getDefault, CookieHandler::setDefault),
            Default.of(ResponseCache::getDefault, ResponseCache::setDefault),
            Default.of(Locale::getDefault, Locale::setDefault),
            Default.of(TimeZone::getDefault, TimeZone::setDefault),
            Default.of(() -> System.out, System::setOut),
            Default.of(() -> System.err, System::setErr));

    /// Create it before the first foreign bundle starts.
    JvmDefaults(OwnBundles own) {
        this.own = own;
        this.network = new NetworkDefaults(own);
    }

    @Override
    public void event(BundleEvent event, Collection<BundleContext> listeners) {
        keepParser();
        network.confine();
        if (event.getType() == BundleEvent.UNINSTALLED) {
            own.changed();
            restore(own.loaded().stream().allMatch(own::contains));
        } else if (event.getType() == BundleEvent.STOPPING && event.getBundle().getBundleId() == 0) {
            // The node may start again in this process.
            restore(true);
        }
    }

    private void keepParser() {
        String now = System.getProperty(SAX);
        if (sax != null && !sax.equals(now)) {
            System.setProperty(SAX, sax);
            Isolation.LOG.log(Level.WARNING, "a bundle set {0} to {1}; the node needs it, and has reset it", SAX, now);
        }
    }

    private void restore(boolean all) {
        defaults.forEach(one -> one.restore(all));
        network.restore(value -> all || isOrphan(value));
        for (Provider provider : Security.getProviders()) {
            if (isOrphan(provider)) {
                Security.removeProvider(provider.getName());
            }
        }
    }

    private static boolean isOrphan(Object value) {
        return value != null
                && value.getClass().getClassLoader() instanceof BundleReference loader
                && loader.getBundle().getState() == Bundle.UNINSTALLED;
    }
}
