package network.mycelium.karaf.logging;

import org.ops4j.pax.logging.PaxLoggingService;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.log.LogReaderService;
import org.osgi.service.log.LogService;
import org.osgi.service.log.LoggerFactory;

/// Takes the place of Pax Logging's activator, which would take over `java.util.logging`.
public final class LoggingActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        var manager = new NodeLoggingManager(context.getBundle());
        manager.connectApis();
        String[] types = {LogService.class.getName(), LoggerFactory.class.getName(), PaxLoggingService.class.getName()};
        context.registerService(types, new PerBundle(manager), null);
        context.registerService(LogReaderService.class, manager.reader(), null);
    }

    @Override
    public void stop(BundleContext context) {
        // The loggers hold no resource, and keep working for bundles that stop later.
    }

    private record PerBundle(NodeLoggingManager manager) implements ServiceFactory<PaxLoggingService> {
        @Override
        public PaxLoggingService getService(Bundle bundle, ServiceRegistration<PaxLoggingService> registration) {
            return new BundleLogService(manager, bundle);
        }

        @Override
        public void ungetService(
                Bundle bundle, ServiceRegistration<PaxLoggingService> registration, PaxLoggingService service) {
            // Nothing is kept for a bundle.
        }
    }
}
