package network.mycelium.karaf.logging;

import org.ops4j.pax.logging.PaxContext;
import org.ops4j.pax.logging.PaxLogger;
import org.ops4j.pax.logging.PaxLoggingManager;
import org.ops4j.pax.logging.PaxLoggingService;
import org.ops4j.pax.logging.avalon.AvalonLogFactory;
import org.ops4j.pax.logging.internal.Activator;
import org.ops4j.pax.logging.jbosslogging.PaxLoggingLoggerProvider;
import org.ops4j.pax.logging.log4jv2.Log4jv2LoggerContext;
import org.ops4j.pax.logging.slf4j.Slf4jLoggerFactory;
import org.ops4j.pax.logging.spi.support.LogReaderServiceImpl;
import org.osgi.framework.Bundle;

/// The backend of Pax Logging's APIs. It caches no logger, so it retains no bundle. Thread-safe.
final class NodeLoggingManager implements PaxLoggingManager {
    private final Bundle own;
    private final PaxContext context = new PaxContext();
    /// It has no history: the exception of an entry would retain the classes of an unloaded bundle.
    private final LogReaderServiceImpl reader;

    private final PaxLoggingService service;

    NodeLoggingManager(Bundle own) {
        this.own = own;
        this.reader = new LogReaderServiceImpl(
                0, NodeLogger.create(NodeLoggingManager.class.getName(), false, context, entry -> {}, own));
        this.service = new BundleLogService(this, own);
    }

    /// Sends all APIs to the node's log, including the loggers that were created earlier.
    void connectApis() {
        Slf4jLoggerFactory.setPaxLoggingManager(this);
        org.apache.commons.logging.LogFactory.setPaxLoggingManager(this);
        org.apache.juli.logging.LogFactory.setPaxLoggingManager(this);
        AvalonLogFactory.setPaxLoggingManager(this);
        PaxLoggingLoggerProvider.setPaxLoggingManager(this);
        org.apache.log4j.Logger.configurePaxLoggingManager(this);
        Log4jv2LoggerContext.setPaxLoggingManager(this);
        synchronized (Activator.m_loggers) {
            Activator.m_loggers.forEach(early -> early.setPaxLoggingManager(this));
            Activator.m_loggers.clear();
        }
    }

    /// @param printf whether formats have `%s` instead of `{}`
    PaxLogger logger(Bundle bundle, String name, boolean printf) {
        return NodeLogger.create(name == null ? "" : name, printf, context, reader::fireEvent, bundle);
    }

    LogReaderServiceImpl reader() {
        return reader;
    }

    PaxContext context() {
        return context;
    }

    @Override
    public PaxLogger getLogger(String category, String fqcn) {
        return logger(own, category, false);
    }

    @Override
    public PaxLogger getLogger(Bundle bundle, String category, String fqcn) {
        return logger(bundle, category, false);
    }

    @Override
    public PaxLoggingService getPaxLoggingService() {
        return service;
    }

    @Override
    public Bundle getBundle() {
        return own;
    }

    @Override
    public void close() {
        // Nothing is open.
    }

    @Override
    public void dispose() {
        // Nothing is cached.
    }
}
