package network.mycelium.launcher.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.Map;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.wiring.BundleWiring;

/// Two ways in which Felix 7.0.5 keeps bundles that are uninstalled. Both are cleared whenever a bundle goes.
///
/// - Each bundle that ever used a service stays a key of a map in the service registry, about 7.5 KB each.
/// - Where two threads load one class at once, the later one may never give back the lock of that class. The class
///   loader then keeps the thread, a thread keeps its task beyond its end, and the task may keep any bundle.
///
/// This knows private fields of Felix; where a later version has others, it does nothing and says so once.
public final class FelixLeaks {
    private static final Logger LOG = System.getLogger(FelixLeaks.class.getName());

    private final BundleContext context;
    private final Map<?, ?> serviceUsers;
    private final Field wiringsLoader;
    private final Field classLocks;
    private final MethodHandle findLoadedClass;

    private FelixLeaks(Framework framework) throws ReflectiveOperationException {
        context = framework.getBundleContext();
        Object registry = field(framework.getClass(), "m_registry").get(framework);
        serviceUsers = (Map<?, ?>) field(registry.getClass(), "m_inUseMap").get(registry);

        ClassLoader felix = framework.getClass().getClassLoader();
        Class<?> wiring = felix.loadClass("org.apache.felix.framework.BundleWiringImpl");
        Class<?> loader = felix.loadClass(wiring.getName() + "$BundleClassLoader");
        // By its field, because asking for a loader makes one.
        wiringsLoader = field(wiring, "m_classLoader");
        classLocks = field(loader, "m_classLocks");
        findLoadedClass = MethodHandles.privateLookupIn(loader, MethodHandles.lookup())
                .findVirtual(loader, "findLoadedClass", MethodType.methodType(Class.class, String.class));
    }

    /// Clears both from now on, for as long as the framework runs.
    public static void mend(Framework framework) {
        try {
            var leaks = new FelixLeaks(framework);
            framework.getBundleContext().addBundleListener((SynchronousBundleListener) leaks::changed);
        } catch (ReflectiveOperationException | ClassCastException e) {
            LOG.log(Level.WARNING, "this Felix is another; uninstalled bundles may stay in it: {0}", e.toString());
        }
    }

    private void changed(BundleEvent event) {
        if (event.getType() == BundleEvent.UNINSTALLED || event.getType() == BundleEvent.UNRESOLVED) {
            serviceUsers.keySet().removeIf(user -> ((Bundle) user).getState() == Bundle.UNINSTALLED);
        }
        if (event.getType() == BundleEvent.UNINSTALLED) {
            for (Bundle bundle : context.getBundles()) {
                releaseClassLocks(bundle.adapt(BundleWiring.class));
            }
        }
    }

    /// The lock of a loaded class guards nothing any more, even if a thread holds it.
    private void releaseClassLocks(BundleWiring wiring) {
        try {
            Object loader = wiring == null ? null : wiringsLoader.get(wiring);
            if (classLocks.getDeclaringClass().isInstance(loader)) {
                ((Map<?, ?>) classLocks.get(loader)).keySet().removeIf(name -> isLoaded(loader, (String) name));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("These fields were made accessible", e);
        }
    }

    private boolean isLoaded(Object loader, String name) {
        try {
            return findLoadedClass.invoke(loader, name) != null;
        } catch (Throwable e) {
            throw new IllegalStateException("A class loader does not tell whether it has " + name, e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
