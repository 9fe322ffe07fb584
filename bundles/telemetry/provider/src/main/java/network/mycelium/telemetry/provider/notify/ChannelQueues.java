package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.notify.Notifications;
import network.mycelium.telemetry.core.wire.ChannelStatus;
import network.mycelium.telemetry.core.wire.DeliveryRecord;
import network.mycelium.telemetry.provider.notify.DeliveryAttempt.Result;

/// Keeps a queue for each channel. Its owner calls [#pass] when it is woken or the returned time is over. Thread-safe.
final class ChannelQueues implements Notifier {
    /// After a longer downtime, a stored alert may have resolved, and another member may have reported that.
    private static final long STALE_MILLIS = Duration.ofMinutes(15).toMillis();

    private static final Duration STOP = Duration.ofSeconds(2);

    final DeliveryMetrics metrics = new DeliveryMetrics();

    private final ChannelTypes types;
    private final DeliveryLog log;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Runnable wake;
    private final Map<String, ChannelQueue> queues = new TreeMap<>();
    private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean reconfigured = new AtomicBoolean();
    private volatile Optional<NetworkChannels> network = Optional.empty();
    private boolean restored;
    private boolean closed;

    /// @param nanos a monotonic clock
    ChannelQueues(ChannelTypes types, Stores stores, InstantSource clock, LongSupplier nanos, Runnable wake) {
        this.types = types;
        this.log = new DeliveryLog(stores, clock);
        this.clock = clock;
        this.nanos = nanos;
        this.wake = wake;
    }

    /// @param channels empty outside a network, and while the node stops; the queues then wait
    void use(Optional<NetworkChannels> channels) {
        network = channels;
        channels.ifPresent(present -> present.listen(() -> {
            reconfigured.set(true);
            wake.run();
        }));
        wake.run();
    }

    Optional<NetworkChannels> network() {
        return network;
    }

    @Override
    public List<ChannelPolicy> channels() {
        return network.map(NetworkChannels::all).orElse(List.of()).stream()
                .map(Channel::policy)
                .toList();
    }

    @Override
    public CompletableFuture<Void> send(String name, Notification notification) {
        Optional<Channel> channel = network.flatMap(channels -> channels.find(name));
        var future = new CompletableFuture<Void>();
        synchronized (this) {
            if (closed || channel.isEmpty()) {
                return CompletableFuture.failedFuture(new DeliveryException(
                        closed ? "The component telemetry has stopped." : "There is no channel " + name + "."));
            }
            restore();
            queue(name).add(notification, future, channel.get().policy().keepAlive());
        }
        String group = notification.groupKey();
        var _ = future.whenComplete((_, _) -> {
            if (future.isCancelled()) {
                cancel(name, group, future);
            }
        });
        // The loop completes the futures, because the caller may hold a lock that their callbacks take.
        wake.run();
        return future;
    }

    private synchronized void cancel(String name, String group, CompletableFuture<Void> future) {
        Optional.ofNullable(queues.get(name)).ifPresent(queue -> queue.cancel(group, future));
        wake.run();
    }

    /// Makes one attempt without the queue, and waits for its result.
    Result test(NetworkChannels channels, Channel channel, Notification notification) throws InterruptedException {
        var attempt = new DeliveryAttempt(channels, types, channel, notification, () -> {});
        try {
            attempt.join(DeliveryAttempt.TIMEOUT);
            Result result = attempt.result().orElse(Result.TIMED_OUT);
            synchronized (this) {
                queue(channel.name()).report(result);
            }
            return result;
        } finally {
            attempt.interrupt();
        }
    }

    private ChannelQueue queue(String name) {
        return queues.computeIfAbsent(
                name, _ -> new ChannelQueue(name, new ChannelQueue.Context(log, metrics, clock, completions::add)));
    }

    /// A network without channels never opens the log.
    private void restore() {
        if (restored) {
            return;
        }
        restored = true;
        DeliveryLog.Contents contents = log.restore();
        boolean stale = clock.millis() - contents.time() > STALE_MILLIS;
        for (DeliveryRecord record : contents.records()) {
            // The evaluator sends alerts that still fire again.
            Notification kept = Notifications.filter(Notifications.decode(record), alert -> !stale || !alert.firing());
            queue(record.getChannel()).restore(kept, record.getQueued());
        }
    }

    /// @return the time until the next pass
    Duration pass() {
        try {
            return network.map(channels -> advance(channels, channels.all())).orElse(ControlLoop.UNTIL_WOKEN);
        } finally {
            complete();
        }
    }

    private synchronized Duration advance(NetworkChannels channels, List<Channel> all) {
        Duration wait = ControlLoop.UNTIL_WOKEN;
        if (closed || all.isEmpty() && !restored) {
            return wait;
        }
        restore();
        boolean retry = reconfigured.getAndSet(false);
        for (String name : List.copyOf(queues.keySet())) {
            // A channel may have been added, and have received a notification, since the list was read.
            Optional<Channel> channel = channels.find(name);
            if (channel.isEmpty()) {
                queues.remove(name).discard();
                continue;
            }
            ChannelQueue queue = queues.get(name);
            if (retry) {
                queue.retryNow();
            }
            Duration next = queue.advance(
                    nanos.getAsLong(),
                    notification -> new DeliveryAttempt(channels, types, channel.get(), notification, wake));
            wait = next.compareTo(wait) < 0 ? next : wait;
        }
        log.heartbeat();
        return log.problem().isEmpty() || wait.toMinutes() < 1 ? wait : Duration.ofMinutes(1);
    }

    private void complete() {
        for (Runnable next; (next = completions.poll()) != null; ) {
            next.run();
        }
    }

    /// Of the channels that this node has used since it started, ordered by name.
    synchronized List<ChannelStatus> statuses() {
        return queues.values().stream().map(ChannelQueue::status).toList();
    }

    /// Why the queue cannot be stored; empty if it can.
    String storageProblem() {
        return log.problem();
    }

    /// The attempts whose results have not been taken yet.
    synchronized List<DeliveryAttempt> attempts() {
        List<DeliveryAttempt> attempts = new ArrayList<>();
        queues.values().forEach(queue -> queue.attempt().ifPresent(attempts::add));
        return attempts;
    }

    /// Ends the attempts. Undelivered notifications stay in the log.
    void close() throws InterruptedException {
        synchronized (this) {
            closed = true;
        }
        try {
            attempts().forEach(DeliveryAttempt::interrupt);
            for (DeliveryAttempt attempt : attempts()) {
                attempt.join(STOP);
            }
        } finally {
            synchronized (this) {
                queues.values().forEach(ChannelQueue::stop);
                queues.clear();
                log.close();
            }
            complete();
        }
    }
}
