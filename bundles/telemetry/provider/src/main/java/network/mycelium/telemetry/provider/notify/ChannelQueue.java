package network.mycelium.telemetry.provider.notify;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.notify.Notifications;
import network.mycelium.telemetry.core.wire.ChannelStatus;
import network.mycelium.telemetry.core.wire.DeliveryRecord;
import network.mycelium.telemetry.provider.notify.DeliveryAttempt.Result;

/// One channel's undelivered notifications, at most one for each group, and the schedule of its attempts. The
/// [ChannelQueues] locks it.
final class ChannelQueue {
    static final int MAX_GROUPS = 1000;
    static final int MAX_BYTES = 8 << 20;

    private static final Logger LOG = System.getLogger(ChannelQueue.class.getName());
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final long EXPIRY_MILLIS = Duration.ofDays(1).toMillis();
    /// How long after its delivery a restored notification suppresses an equal one.
    private static final long ECHO_MILLIS = Duration.ofMinutes(5).toMillis();

    /// @param completions takes what completes a future, to run it without the lock
    record Context(DeliveryLog log, DeliveryMetrics metrics, InstantSource clock, Consumer<Runnable> completions) {}

    /// @param futures empty if it was restored from the log
    private record Entry(Notification notification, long queued, int bytes, List<CompletableFuture<Void>> futures) {}

    private record Delivered(Notification notification, long time) {}

    private final String name;
    private final Context context;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Delivered> restored = new HashMap<>();
    private final ChannelStatus.Builder status = ChannelStatus.newBuilder();
    private Optional<DeliveryAttempt> attempt = Optional.empty();
    /// In monotonic nanoseconds: the end of the running attempt's time, or else of the backoff.
    private long due;

    private int failures;

    ChannelQueue(String name, Context context) {
        this.name = name;
        this.context = context;
        status.setChannel(name);
    }

    void restore(Notification notification, long queued) {
        put(notification, queued, List.of(), true);
    }

    /// @param repeated whether firing alerts come again within a minute, so that they need not be stored
    void add(Notification given, CompletableFuture<Void> future, boolean repeated) {
        long now = context.clock.millis();
        Delivered echo = restored.remove(given.groupKey());
        Notification notification = echo != null && now - echo.time < ECHO_MILLIS
                ? Notifications.remainder(echo.notification, given)
                : given;
        Entry old = entries.get(given.groupKey());
        if (notification.alerts().isEmpty()) {
            context.completions.accept(() -> future.complete(null));
            return;
        }
        Notification merged = old == null ? notification : Notifications.merge(old.notification, notification);
        if (!fits(merged)) {
            context.metrics.dropped.with(name, "full").add();
            fail(List.of(future), "The queue of the channel %s is full.".formatted(name));
            return;
        }
        List<CompletableFuture<Void>> futures = new ArrayList<>(old == null ? List.of() : old.futures);
        futures.add(future);
        boolean durable = !repeated || merged.alerts().stream().anyMatch(alert -> !alert.firing());
        put(merged, old == null ? now : old.queued, futures, durable);
    }

    /// An empty queue takes a notification of any size, because it could never be delivered otherwise.
    private boolean fits(Notification notification) {
        List<Entry> others = entries.values().stream()
                .filter(entry -> !entry.notification.groupKey().equals(notification.groupKey()))
                .toList();
        long bytes = others.stream().mapToLong(Entry::bytes).sum()
                + Notifications.encode(name, notification, 0).getSerializedSize();
        return entries.isEmpty() || (others.size() < MAX_GROUPS && bytes <= MAX_BYTES);
    }

    private void put(Notification notification, long queued, List<CompletableFuture<Void>> futures, boolean durable) {
        String group = notification.groupKey();
        if (notification.alerts().isEmpty()) {
            remove(group);
            context.completions.accept(() -> futures.forEach(future -> future.complete(null)));
            return;
        }
        DeliveryRecord record = Notifications.encode(name, notification, queued);
        entries.put(group, new Entry(notification, queued, record.getSerializedSize(), futures));
        count();
        if (durable) {
            context.log.put(record);
        } else {
            context.log.remove(name, group);
        }
    }

    private void remove(String group) {
        entries.remove(group);
        count();
        context.log.remove(name, group);
    }

    private void count() {
        context.metrics.queued.with(name).add(entries.size() - status.getQueued());
        status.setQueued(entries.size());
    }

    /// Drops a group's notification if this is its latest future.
    void cancel(String group, CompletableFuture<Void> future) {
        Entry entry = entries.get(group);
        if (entry != null && !entry.futures.isEmpty() && entry.futures.getLast() == future) {
            remove(group);
            context.completions.accept(() -> entry.futures.forEach(each -> each.cancel(false)));
        }
    }

    /// Ends the backoff, because a change of the configuration may have fixed the cause.
    void retryNow() {
        failures = 0;
    }

    /// Takes the result of the running attempt, and starts the next one if it is due.
    ///
    /// @return the time until the next call
    Duration advance(long nanos, Function<Notification, DeliveryAttempt> start) {
        if (attempt.isPresent()) {
            DeliveryAttempt running = attempt.get();
            Optional<Result> result = running.result();
            if (result.isEmpty() && due - nanos > 0) {
                return Duration.ofNanos(due - nanos);
            }
            running.interrupt();
            attempt = Optional.empty();
            finish(running.notification, result.orElse(Result.TIMED_OUT), nanos);
        }
        long now = context.clock.millis();
        List.copyOf(entries.values()).stream()
                .filter(entry -> now - entry.queued >= EXPIRY_MILLIS)
                .forEach(entry -> drop(entry, "expired", "It was not delivered within a day."));
        if (entries.isEmpty()) {
            failures = 0;
            return ControlLoop.UNTIL_WOKEN;
        }
        if (failures > 0 && due - nanos > 0) {
            return Duration.ofNanos(due - nanos);
        }
        // Retries rotate, so that a notification which the receiver cannot process blocks no other.
        Entry next = List.copyOf(entries.values()).get(failures % entries.size());
        attempt = Optional.of(start.apply(next.notification));
        due = nanos + DeliveryAttempt.TIMEOUT.toNanos();
        return DeliveryAttempt.TIMEOUT;
    }

    private void finish(Notification sent, Result result, long nanos) {
        report(result);
        if (!result.delivered() && !result.permanent()) {
            due = nanos + BACKOFF.delay(failures++, ThreadLocalRandom.current()).toNanos();
            return;
        }
        failures = 0;
        Entry entry = entries.get(sent.groupKey());
        if (entry != null && result.delivered()) {
            if (entry.futures.isEmpty()) {
                restored.put(sent.groupKey(), new Delivered(sent, context.clock.millis()));
            }
            // The entry may have been replaced during the attempt.
            put(Notifications.remainder(sent, entry.notification), context.clock.millis(), entry.futures, true);
        } else if (entry != null && entry.notification == sent) {
            drop(entry, "rejected", result.error());
        }
    }

    /// Notes the result of an attempt in the status, the metrics and the log.
    void report(Result result) {
        boolean failing = status.getFailed() > status.getDelivered();
        context.metrics
                .attempts
                .with(name, result.delivered() ? "delivered" : "failed")
                .add();
        // The later time tells the outcome, so the two are never equal.
        long now = Math.max(context.clock.millis(), Math.max(status.getFailed(), status.getDelivered()) + 1);
        if (result.delivered()) {
            status.setDelivered(now);
            if (failing) {
                LOG.log(Level.INFO, "the alert channel {0} delivers again", name);
            }
        } else {
            if (!failing || !result.error().equals(status.getError())) {
                LOG.log(Level.WARNING, "the alert channel {0} failed: {1}", name, result.error());
            }
            status.setFailed(now).setError(result.error());
        }
    }

    private void drop(Entry entry, String reason, String message) {
        LOG.log(Level.WARNING, "dropping a notification for the alert channel {0}: {1}", name, message);
        context.metrics.dropped.with(name, reason).add();
        remove(entry.notification.groupKey());
        fail(entry.futures, message);
    }

    private void fail(List<CompletableFuture<Void>> futures, String message) {
        context.completions.accept(
                () -> futures.forEach(future -> future.completeExceptionally(new DeliveryException(message))));
    }

    /// Drops everything, because the channel was removed.
    void discard() {
        attempt.ifPresent(DeliveryAttempt::interrupt);
        List.copyOf(entries.values()).forEach(entry -> drop(entry, "removed", "The channel was removed."));
    }

    /// The attempt whose result has not been taken yet.
    Optional<DeliveryAttempt> attempt() {
        return attempt;
    }

    /// Fails the futures, and keeps the undelivered notifications in the log.
    void stop() {
        attempt.ifPresent(last ->
                last.result().filter(Result::delivered).ifPresent(result -> finish(last.notification, result, 0)));
        entries.values().forEach(entry -> fail(entry.futures, "The component telemetry has stopped."));
        entries.clear();
    }

    ChannelStatus status() {
        return status.build();
    }
}
