package network.mycelium.karaf.logging;

import java.util.Objects;
import java.util.stream.Stream;
import org.ops4j.pax.logging.PaxContext;
import org.ops4j.pax.logging.PaxLogger;
import org.ops4j.pax.logging.PaxLoggingService;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.osgi.service.log.FormatterLogger;
import org.osgi.service.log.LogLevel;
import org.osgi.service.log.Logger;

/// The OSGi Log Service of one bundle. An entry without a logger has the bundle's symbolic name.
@SuppressWarnings("deprecation") // Most bundles still call the methods of version 1.3.
record BundleLogService(NodeLoggingManager manager, Bundle bundle) implements PaxLoggingService {
    @Override
    public Logger getLogger(String name) {
        return getLogger(name, Logger.class);
    }

    @Override
    public Logger getLogger(Class<?> type) {
        return getLogger(type.getName());
    }

    @Override
    public <L extends Logger> L getLogger(String name, Class<L> loggerType) {
        return getLogger(bundle, name, loggerType);
    }

    @Override
    public <L extends Logger> L getLogger(Class<?> type, Class<L> loggerType) {
        return getLogger(type.getName(), loggerType);
    }

    @Override
    public <L extends Logger> L getLogger(Bundle owner, String name, Class<L> loggerType) {
        if (!loggerType.isAssignableFrom(PaxLogger.class)) {
            throw new IllegalArgumentException(
                    "invalid logger type %s: expected Logger or FormatterLogger".formatted(loggerType.getName()));
        }
        return loggerType.cast(manager.logger(owner, name, loggerType == FormatterLogger.class));
    }

    @Override
    public PaxLogger getLogger(Bundle owner, String category, String fqcn) {
        return manager.getLogger(owner, category, fqcn);
    }

    @Override
    public LogLevel getLogLevel() {
        return manager.logger(bundle, "", false).getLogLevel();
    }

    @Override
    public PaxContext getPaxContext() {
        return manager.context();
    }

    @Override
    public void log(int level, String message) {
        log(null, level, message, null);
    }

    @Override
    public void log(int level, String message, Throwable exception) {
        log(null, level, message, exception);
    }

    @Override
    public void log(ServiceReference<?> service, int level, String message) {
        log(service, level, message, null);
    }

    @Override
    public void log(ServiceReference<?> service, int level, String message, Throwable exception) {
        Logger logger = getLogger(bundle.getSymbolicName());
        // A format of its own keeps braces in the message as they are.
        Object[] arguments = Stream.of(String.valueOf(message), service, exception)
                .filter(Objects::nonNull)
                .toArray();
        switch (level) {
            case LOG_ERROR -> logger.error("{}", arguments);
            case LOG_WARNING -> logger.warn("{}", arguments);
            case LOG_INFO -> logger.info("{}", arguments);
            case LOG_DEBUG -> logger.debug("{}", arguments);
            default -> logger.trace("{}", arguments);
        }
    }
}
