package network.mycelium.karaf.base;

import java.lang.management.ManagementFactory;
import javax.management.MBeanServer;
import org.glassfish.hk2.osgiresourcelocator.Activator;
import org.glassfish.hk2.osgiresourcelocator.ResourceFinder;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;

/// Lets the JAXB API find its implementation, repairs Aries Proxy, and registers the MBean server.
public final class BaseActivator implements BundleActivator {
    /// JAXB asks it if the context class loader has no implementation.
    private final Activator locator = new Activator();

    private AriesProxyRepair repair;

    @Override
    public void start(BundleContext context) throws Exception {
        new OrphanedConfigs(context).remove();
        locator.start(context);
        repair = new AriesProxyRepair(context);
        repair.open();
        context.registerService(MBeanServer.class, new PlatformServer(), null);
    }

    @Override
    public void stop(BundleContext context) throws Exception {
        repair.close();
        locator.stop(context);
        // The locator leaves this set, and would then refuse to start again.
        ResourceFinder.reset();
    }

    /// The server takes time and memory, so the first user creates it.
    private static final class PlatformServer implements ServiceFactory<MBeanServer> {
        @Override
        public MBeanServer getService(Bundle bundle, ServiceRegistration<MBeanServer> registration) {
            return ManagementFactory.getPlatformMBeanServer();
        }

        @Override
        public void ungetService(Bundle bundle, ServiceRegistration<MBeanServer> registration, MBeanServer server) {
            // It belongs to the JVM.
        }
    }
}
