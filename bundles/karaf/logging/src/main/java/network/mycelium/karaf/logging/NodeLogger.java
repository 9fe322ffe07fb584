package network.mycelium.karaf.logging;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.ops4j.pax.logging.PaxContext;
import org.ops4j.pax.logging.PaxLogger;
import org.ops4j.pax.logging.PaxMarker;
import org.ops4j.pax.logging.spi.support.FormattingTriple;
import org.ops4j.pax.logging.spi.support.LogEntryImpl;
import org.osgi.framework.Bundle;
import org.osgi.service.log.LogEntry;
import org.osgi.service.log.LogLevel;
import org.osgi.service.log.Logger;
import org.osgi.service.log.LoggerConsumer;

/// A `PaxLogger` that writes to the node's logger of the same name, and has its level. Thread-safe.
///
/// It is a proxy because the interface has over a hundred methods, which differ only in level and arguments.
final class NodeLogger implements InvocationHandler {
    /// In the order of `PaxLogger`'s level constants.
    private enum Severity {
        TRACE(Level.TRACE, LogLevel.TRACE),
        DEBUG(Level.DEBUG, LogLevel.DEBUG),
        INFO(Level.INFO, LogLevel.INFO),
        WARN(Level.WARNING, LogLevel.WARN),
        ERROR(Level.ERROR, LogLevel.ERROR),
        FATAL(Level.ERROR, LogLevel.ERROR),
        AUDIT(Level.INFO, LogLevel.AUDIT);

        private final Level node;
        private final LogLevel osgi;

        Severity(Level node, LogLevel osgi) {
            this.node = node;
            this.osgi = osgi;
        }
    }

    /// By the name of a method: `warn`, `fqwarn` and `isWarnEnabled`.
    private static final Map<String, Severity> SEVERITIES = severities();

    /// Bound while an entry is written. A bridge from `java.util.logging`, or a listener that logs, would loop.
    private static final ScopedValue<Boolean> WRITING = ScopedValue.newInstance();

    private final System.Logger target;
    private final boolean printf;
    private final PaxContext context;
    private final Consumer<LogEntry> listeners;
    private final Bundle bundle;

    private NodeLogger(String name, boolean printf, PaxContext context, Consumer<LogEntry> listeners, Bundle bundle) {
        this.target = System.getLogger(name);
        this.printf = printf;
        this.context = context;
        this.listeners = listeners;
        this.bundle = bundle;
    }

    static PaxLogger create(
            String name, boolean printf, PaxContext context, Consumer<LogEntry> listeners, Bundle bundle) {
        return (PaxLogger) Proxy.newProxyInstance(
                PaxLogger.class.getClassLoader(),
                new Class<?>[] {PaxLogger.class},
                new NodeLogger(name, printf, context, listeners, bundle));
    }

    private static Map<String, Severity> severities() {
        Map<String, Severity> all = new HashMap<>();
        for (Severity severity : Severity.values()) {
            String name = severity.name().toLowerCase(Locale.ROOT);
            all.put(name, severity);
            all.put("fq" + name, severity);
            all.put("is" + severity.name().charAt(0) + name.substring(1) + "Enabled", severity);
        }
        return Map.copyOf(all);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Exception {
        Severity severity = SEVERITIES.get(method.getName());
        if (severity == null) {
            return property(proxy, method, arguments);
        }
        boolean enabled = target.isLoggable(severity.node);
        if (method.getReturnType() == boolean.class) {
            return enabled;
        }
        if (enabled) {
            log((Logger) proxy, severity, method, arguments);
        }
        return null;
    }

    private Object property(Object proxy, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "getName", "toString" -> target.getName();
            case "getPaxContext" -> context;
            case "getPaxLogLevel" -> paxLevel();
            case "getLogLevel" ->
                paxLevel() == PaxLogger.LEVEL_NONE ? LogLevel.AUDIT : Severity.values()[paxLevel()].osgi;
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> throw new UnsupportedOperationException(method.toString());
        };
    }

    private int paxLevel() {
        Severity[] all = Severity.values();
        for (int level = 0; level < all.length; level++) {
            if (target.isLoggable(all[level].node)) {
                return level;
            }
        }
        return PaxLogger.LEVEL_NONE;
    }

    /// The arguments are `[caller's class] [marker] (consumer | format, values...)`.
    private void log(Logger proxy, Severity severity, Method method, Object[] arguments) throws Exception {
        Class<?>[] types = method.getParameterTypes();
        int first = method.getName().startsWith("fq") ? 1 : 0;
        if (types[first] == PaxMarker.class) {
            first++;
        }
        if (arguments[first] instanceof LoggerConsumer<?> consumer) {
            consumer.accept(proxy);
            return;
        }
        Object[] values = types[types.length - 1] == Object[].class
                ? (Object[]) arguments[arguments.length - 1]
                : Arrays.copyOfRange(arguments, first + 1, arguments.length);
        boolean hasNoValue = types[types.length - 1] == Throwable.class && values[0] == null;
        write(severity, FormattingTriple.resolve((String) arguments[first], printf, hasNoValue ? null : values));
    }

    private void write(Severity severity, FormattingTriple entry) {
        if (WRITING.isBound()) {
            return;
        }
        String message = String.valueOf(entry.getMessage());
        ScopedValue.where(WRITING, true).run(() -> {
            target.log(severity.node, message, entry.getThrowable());
            listeners.accept(new LogEntryImpl(
                    target.getName(),
                    bundle,
                    entry.getServiceReference(),
                    severity.osgi,
                    message,
                    entry.getThrowable()));
        });
    }
}
