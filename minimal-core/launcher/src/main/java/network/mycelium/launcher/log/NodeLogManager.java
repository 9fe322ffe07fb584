package network.mycelium.launcher.log;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleReference;

/// Keeps the node's log when a loaded bundle takes `java.util.logging` over, as Pax Logging and the bridges of SLF4J
/// and Log4j do. Such a bundle gets a root logger of its own. Handlers there receive the records of third-party
/// loggers, which also stay in the node's log. Thread-safe.
public final class NodeLogManager extends LogManager {
    private static final String OWN_LOGGERS = "network.mycelium.";
    /// Bound while a foreign handler runs.
    private static final ScopedValue<Boolean> FORWARDING = ScopedValue.newInstance();

    /// Guarded by this; null until a loaded bundle asks for it.
    private Logger foreignRoot;

    /// Whether a record comes back through a bridge, and so is in the log already.
    static boolean isEcho() {
        return FORWARDING.isBound();
    }

    @Override
    public Logger getLogger(String name) {
        return name.isEmpty() && loadedCaller().isPresent() ? foreignRoot() : super.getLogger(name);
    }

    @Override
    public void reset() {
        if (loadedCaller().isEmpty()) {
            super.reset();
            return;
        }
        Logger root = foreignRoot();
        for (Handler handler : root.getHandlers()) {
            root.removeHandler(handler);
            handler.close();
        }
    }

    @Override
    public void readConfiguration() throws IOException {
        if (mayConfigure()) {
            super.readConfiguration();
        }
    }

    @Override
    public void readConfiguration(InputStream in) throws IOException {
        if (mayConfigure()) {
            super.readConfiguration(in);
        }
    }

    @Override
    public void updateConfiguration(InputStream in, Function<String, BiFunction<String, String, String>> mapper)
            throws IOException {
        if (mayConfigure()) {
            super.updateConfiguration(in, mapper);
        }
    }

    private static boolean mayConfigure() {
        Optional<Bundle> caller = loadedCaller();
        caller.ifPresent(bundle -> NodeLog.launcher()
                .log(
                        System.Logger.Level.WARNING,
                        "the java.util.logging configuration of {0} is ignored; set levels with `node log-level`",
                        bundle));
        return caller.isEmpty();
    }

    private synchronized Logger foreignRoot() {
        if (foreignRoot == null) {
            Logger root = super.getLogger("");
            foreignRoot = new Logger("", null) {};
            foreignRoot.setParent(root);
            root.addHandler(new Forwarder(foreignRoot));
        }
        return foreignRoot;
    }

    /// The bundle that called `java.util.logging`, unless it is the one that sets the levels of the node's log.
    private static Optional<Bundle> loadedCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> type != NodeLogManager.class
                                && !type.getModule().isNamed())
                        .findFirst())
                .map(type -> type.getClassLoader() instanceof BundleReference loader ? loader.getBundle() : null)
                .filter(bundle -> !String.valueOf(bundle.getSymbolicName()).equals("network.mycelium.node"));
    }

    /// Hands records to the handlers of loaded bundles. It outlives the node's own handlers.
    static final class Forwarder extends Handler {
        private final Logger target;

        Forwarder(Logger target) {
            this.target = target;
        }

        @Override
        public void publish(LogRecord record) {
            String logger = String.valueOf(record.getLoggerName());
            // The foreign root has called its handlers itself.
            if (isEcho() || logger.isEmpty() || logger.startsWith(OWN_LOGGERS)) {
                return;
            }
            for (Handler handler : target.getHandlers()) {
                if (handler.getClass().getClassLoader() instanceof BundleReference loader
                        && loader.getBundle().getState() == Bundle.UNINSTALLED) {
                    target.removeHandler(handler);
                    continue;
                }
                try {
                    ScopedValue.where(FORWARDING, true).run(() -> handler.publish(record));
                } catch (RuntimeException | LinkageError e) {
                    target.removeHandler(handler);
                    NodeLog.launcher().log(System.Logger.Level.WARNING, "removed the log handler " + handler, e);
                }
            }
        }

        @Override
        public void flush() {
            // It has no buffer.
        }

        @Override
        public void close() {
            // The handlers belong to their bundles.
        }
    }
}
