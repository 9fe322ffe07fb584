package network.mycelium.launcher.isolation;

import java.lang.System.Logger;
import java.lang.reflect.Field;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleException;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.launch.Framework;

/// Protects the node from the ordinary habits of loaded bundles. It is no defence against a malicious one, which is
/// fully trusted. Hooks slow the framework down, so each is registered only when a bundle makes it necessary.
public final class Isolation implements SynchronousBundleListener {
    static final Logger LOG = System.getLogger(Isolation.class.getName());

    private final BundleContext system;
    private final OwnBundles own;
    private final GuardedHookRegistry hooks;
    /// Guarded by this.
    private boolean hasForeignCode;

    private Isolation(BundleContext system) {
        this.system = system;
        this.own = new OwnBundles(system);
        this.hooks = new GuardedHookRegistry(system, own);
    }

    /// @param framework initialised and not started; the bundles that it has are the core
    public static void protect(Framework framework) throws BundleException {
        var isolation = new Isolation(framework.getBundleContext());
        try {
            Object services = field(framework, "m_registry").get(framework);
            field(services, "hookRegistry").set(services, isolation.hooks);
        } catch (ReflectiveOperationException e) {
            throw new BundleException("this version of Felix has an unknown registry of hooks", e);
        }
        isolation.system.addBundleListener(isolation);
    }

    private static Field field(Object of, String name) throws NoSuchFieldException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        Bundle bundle = event.getBundle();
        if (own.isCore(bundle)) {
            return;
        }
        own.changed();
        if (event.getType() == BundleEvent.RESOLVED && !own.contains(bundle)) {
            guardAgainstForeignCode();
        }
    }

    private synchronized void guardAgainstForeignCode() {
        if (!hasForeignCode) {
            hasForeignCode = true;
            hooks.hideServices();
            system.registerService(EventHook.class, new JvmDefaults(own), null);
            system.registerService(WeavingHook.class, new ExitWeaver(own), null);
        }
    }

    /// Empty if the bundle has stopped meanwhile.
    static Optional<Bundle> bundle(BundleContext context) {
        try {
            return Optional.of(context.getBundle());
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }
}
