package network.mycelium.node.provider.log;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;

/// From which level on loggers reach the log, where somebody said so: for this run of the node or a part of it, or by
/// the settings. It holds for all loggers below one of `java.util.logging`, the empty name for all. Safe from any
/// thread.
final class LogLevels implements AutoCloseable {
    /// Does something later.
    interface Later {
        /// @return ends the waiting
        Runnable after(Duration time, Runnable action);
    }

    /// What somebody said.
    ///
    /// @param until when it ends by itself; empty if with the node
    /// @param before what holds then, empty for what the settings say
    private record Said(LogLevel level, Optional<Instant> until, Optional<Said> before) {}

    /// What holds for a logger.
    ///
    /// @param kept whether the settings say it
    record Held(LogLevel level, Optional<Instant> until, boolean kept) {}

    private final Later later;
    private final Level usual = Logger.getLogger("").getLevel();
    private final Map<String, LogLevel> kept = new HashMap<>();
    private final Map<String, Said> said = new HashMap<>();
    private final Map<String, Runnable> waiting = new HashMap<>();
    /// JUL forgets loggers, with their levels, that nobody else holds.
    private final Map<String, Logger> held = new HashMap<>();

    LogLevels(Later later) {
        this.later = later;
    }

    /// Waits on a virtual thread.
    static Runnable later(Duration time, Runnable action) {
        return Thread.ofVirtual().name("log-level").start(() -> {
            try {
                Thread.sleep(time);
                action.run();
            } catch (InterruptedException e) {
                // It is taken back.
                Thread.currentThread().interrupt();
            }
        })::interrupt;
    }

    /// What the settings say from now on.
    synchronized void keep(Map<String, LogLevel> levels) {
        var all = new TreeSet<>(kept.keySet());
        kept.clear();
        kept.putAll(levels);
        all.addAll(levels.keySet());
        all.forEach(this::apply);
    }

    synchronized Map<String, LogLevel> kept() {
        return Map.copyOf(kept);
    }

    /// @param time after which what held before holds again; empty: until the node stops
    synchronized void set(String logger, LogLevel level, Optional<Duration> time) {
        // What ends by itself is nothing to go back to.
        Optional<Said> before = time.flatMap(limit -> Optional.ofNullable(said.get(logger)))
                .flatMap(now -> now.until().isPresent() ? now.before() : Optional.of(now));
        stopWaiting(logger);
        var now = new Said(level, time.map(Instant.now()::plus), before);
        said.put(logger, now);
        time.ifPresent(limit -> waiting.put(logger, later.after(limit, () -> end(logger, now))));
        apply(logger);
    }

    /// Takes back what was said, so that the settings hold.
    synchronized void unset(String logger) {
        stopWaiting(logger);
        said.remove(logger);
        apply(logger);
    }

    private void stopWaiting(String logger) {
        Runnable end = waiting.remove(logger);
        if (end != null) {
            end.run();
        }
    }

    private synchronized void end(String logger, Said now) {
        if (said.get(logger) == now) {
            waiting.remove(logger);
            said.remove(logger);
            now.before().ifPresent(before -> said.put(logger, before));
            apply(logger);
        }
    }

    private void apply(String name) {
        Logger logger = Logger.getLogger(name);
        Held holds = held().get(name);
        if (holds != null) {
            held.put(name, logger);
            logger.setLevel(holds.level().level);
        } else {
            held.remove(name);
            logger.setLevel(name.isEmpty() ? usual : null);
        }
    }

    /// What was said, by logger.
    synchronized Map<String, Held> held() {
        Map<String, Held> all = new TreeMap<>();
        kept.forEach((logger, level) -> all.put(logger, new Held(level, Optional.empty(), true)));
        said.forEach((logger, now) -> all.put(logger, new Held(now.level(), now.until(), false)));
        return all;
    }

    /// What holds for a logger, by what was said of it or of one above.
    static LogLevel effective(String name) {
        for (Logger logger = Logger.getLogger(name); logger != null; logger = logger.getParent()) {
            if (logger.getLevel() != null) {
                return LogLevel.of(logger.getLevel());
            }
        }
        return LogLevel.INFO;
    }

    /// All is as it was before.
    @Override
    public synchronized void close() {
        new TreeSet<>(said.keySet()).forEach(this::unset);
        keep(Map.of());
    }
}
