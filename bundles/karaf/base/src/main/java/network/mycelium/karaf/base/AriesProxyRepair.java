package network.mycelium.karaf.base;

import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Version;
import org.osgi.framework.VersionRange;
import org.osgi.util.tracker.BundleTracker;

/// Makes Aries Proxy work on Java 25. It generates classes of the running Java's version, and throws if that is later
/// than 21. Every `<reference>` of Blueprint needs such a class.
final class AriesProxyRepair extends BundleTracker<Bundle> {
    private static final System.Logger LOG = System.getLogger(AriesProxyRepair.class.getName());

    private static final VersionRange AFFECTED = new VersionRange("[1.1,1.1.14]");
    private static final int JAVA_21 = 65;

    AriesProxyRepair(BundleContext context) {
        super(context, Bundle.STARTING | Bundle.ACTIVE, null);
    }

    @Override
    public Bundle addingBundle(Bundle bundle, BundleEvent event) {
        Version version = bundle.getVersion();
        if (!"org.apache.aries.proxy".equals(bundle.getSymbolicName()) || !AFFECTED.includes(version)) {
            return null;
        }
        try {
            Field cached =
                    bundle.loadClass("org.apache.aries.proxy.impl.ProxyUtils").getDeclaredField("weavingJavaVersion");
            cached.setAccessible(true);
            cached.setInt(null, JAVA_21);
        } catch (ReflectiveOperationException | LinkageError e) {
            LOG.log(Level.WARNING, "Aries Proxy " + version + " cannot create proxies on this Java. Use 1.1.14", e);
        }
        return bundle;
    }
}
