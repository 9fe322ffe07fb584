package network.mycelium.telemetry.provider.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.Receiver;

/// Finds the [AlertChannel] of a type, and loads its component for the time of a delivery. Thread-safe.
final class ChannelTypes {
    /// How long a loaded component may take to register its service.
    private static final Duration REGISTRATION = Duration.ofSeconds(10);

    private final ComponentManager components;
    private final List<AlertChannel> services =
            new ArrayList<>(List.of(new WebhookChannel(), new AlertmanagerChannel()));
    /// Each delivery of these types takes a lease, because the component may be about to be unloaded.
    private final Set<String> loaded = ConcurrentHashMap.newKeySet();

    ChannelTypes(ComponentManager components) {
        this.components = components;
    }

    synchronized void add(AlertChannel service) {
        services.add(service);
        notifyAll();
    }

    synchronized void remove(AlertChannel service) {
        services.remove(service);
    }

    void deliver(String type, Receiver receiver, Notification notification)
            throws DeliveryException, InterruptedException {
        Optional<AlertChannel> present = find(type);
        if (present.isPresent() && !loaded.contains(type)) {
            present.get().deliver(receiver, notification);
            return;
        }
        try (Lease _ = acquire(type, "alert channel " + receiver.name())) {
            loaded.add(type);
            await(type).deliver(receiver, notification);
        }
    }

    /// Waits interruptibly, because the component manager may be stopping this very bundle.
    private Lease acquire(String type, String holder) throws DeliveryException, InterruptedException {
        CompletableFuture<Lease> lease = components.acquireLater(type, holder);
        try {
            return lease.get();
        } catch (InterruptedException e) {
            if (!lease.cancel(false) && !lease.isCompletedExceptionally()) {
                lease.join().close();
            }
            throw e;
        } catch (ExecutionException e) {
            throw new DeliveryException(
                    "The component %s cannot be loaded: %s"
                            .formatted(type, e.getCause().getMessage()),
                    false,
                    e);
        }
    }

    private synchronized AlertChannel await(String type) throws DeliveryException, InterruptedException {
        long end = System.nanoTime() + REGISTRATION.toNanos();
        while (find(type).isEmpty() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return find(type)
                .orElseThrow(() -> new DeliveryException(
                        "The component %s provides no alert channel. See `node health`.".formatted(type)));
    }

    private synchronized Optional<AlertChannel> find(String type) {
        return services.stream().filter(service -> service.type().equals(type)).findFirst();
    }
}
