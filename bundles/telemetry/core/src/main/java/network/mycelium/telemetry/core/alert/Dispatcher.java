package network.mycelium.telemetry.core.alert;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import network.mycelium.telemetry.alert.Alert;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.core.wire.AlertEntry;
import network.mycelium.telemetry.core.wire.AlertRecord;
import network.mycelium.telemetry.series.Labels;

/// Sends one message per channel and alert name of a group, and reports which messages were delivered. The group's
/// state says what each channel has received, so any member can continue. Not thread-safe.
final class Dispatcher {
    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());
    private static final long RETRY = Duration.ofMinutes(1).toMillis();

    private record Key(String subject, String name, String channel) {}

    /// What a message says about one alert.
    private record Item(String rule, String episode, boolean firing) {
        static Item of(AlertEntry entry, boolean firing) {
            return new Item(entry.getRule(), Entries.episode(entry), firing);
        }
    }

    private record Flight(Key key, Set<Item> items, CompletableFuture<Void> future) {}

    /// A message that a channel has accepted.
    static final class Delivery {
        private final Flight flight;

        private Delivery(Flight flight) {
            this.flight = flight;
        }

        String subject() {
            return flight.key.subject;
        }

        AlertRecord mark(AlertRecord state, long now) {
            AlertRecord.Builder next = state.toBuilder();
            String channel = flight.key.channel;
            for (int i = 0; i < state.getAlertsCount(); i++) {
                AlertEntry entry = state.getAlerts(i);
                if (flight.items.contains(Item.of(entry, true))) {
                    next.setAlerts(i, entry.toBuilder().putNotified(channel, now));
                } else if (Entries.isOpen(entry, channel) && flight.items.contains(Item.of(entry, false))) {
                    next.setAlerts(i, entry.toBuilder().addClosed(channel));
                }
            }
            return next.build();
        }
    }

    private final AlertEngine.Ports ports;
    private final Map<Key, Flight> flights = new HashMap<>();
    private final Map<Key, Long> failedAt = new HashMap<>();
    /// Filled by the threads of the channels, which must not wait for the engine's lock.
    private final Queue<Flight> ended = new ConcurrentLinkedQueue<>();

    Dispatcher(AlertEngine.Ports ports) {
        this.ports = ports;
    }

    /// The deliveries since the last call.
    List<Delivery> delivered(long now) {
        failedAt.values().removeIf(time -> Math.abs(now - time) >= RETRY);
        List<Delivery> deliveries = new ArrayList<>();
        for (Flight flight = ended.poll(); flight != null; flight = ended.poll()) {
            flights.remove(flight.key, flight);
            if (!flight.future.isCompletedExceptionally()) {
                deliveries.add(new Delivery(flight));
            } else if (!flight.future.isCancelled()) {
                failedAt.put(flight.key, now);
                LOG.log(
                        Level.WARNING,
                        "the channel {0} did not receive the alert {1}; retrying in a minute: {2}",
                        flight.key.channel,
                        flight.key.name,
                        flight.future.exceptionNow().getMessage());
            }
        }
        return deliveries;
    }

    /// Drops the queued messages of groups that another member has taken over.
    void retain(Predicate<String> subjects) {
        List.copyOf(flights.values()).stream()
                .filter(flight -> !subjects.test(flight.key.subject))
                .forEach(flight -> flight.future.cancel(false));
    }

    /// @return when an alert is next escalated
    long dispatch(String subject, AlertRecord state, List<Route> routes, Suppressions suppressions, long now) {
        Map<String, Map<AlertEntry, Alert>> byName = new TreeMap<>();
        for (AlertEntry entry : state.getAlertsList()) {
            boolean awaited = now - entry.getResolvedAt() < AlertTransitions.MAX_DELAY
                    && entry.getClosedCount() < entry.getNotifiedCount();
            if (Entries.isFiring(entry) || (!Entries.isActive(entry) && awaited)) {
                byName.computeIfAbsent(Entries.name(entry), _ -> new LinkedHashMap<>())
                        .put(entry, suppressions.view(subject, entry, ""));
            }
        }
        long next = Long.MAX_VALUE;
        for (Map.Entry<String, Map<AlertEntry, Alert>> named : byName.entrySet()) {
            for (Route route : routes) {
                var message = new Message(route, Instant.ofEpochMilli(now));
                named.getValue().forEach(message::consider);
                send(new Key(subject, named.getKey(), route.channel().name()), message);
                next = Math.min(next, message.escalation);
            }
        }
        return next;
    }

    private void send(Key key, Message message) {
        Flight queued = flights.get(key);
        if (message.due.isEmpty()
                || failedAt.containsKey(key)
                || (queued != null && queued.items.containsAll(message.due))) {
            return;
        }
        String node = Subjects.owner(key.subject).map(ports.cluster()::name).orElse("");
        var notification = new Notification(
                key.subject + ":" + key.name, Labels.of(Alert.NAME, key.name, Labels.NODE, node), message.alerts());
        var flight = new Flight(key, message.items, ports.send(key.channel, notification));
        flights.put(key, flight);
        var _ = flight.future.whenComplete((_, _) -> {
            ended.add(flight);
            ports.wake();
        });
    }

    /// Collects what one channel should know about the alerts of one name.
    private static final class Message {
        private final Route route;
        private final Instant now;
        private final Set<Item> items = new HashSet<>();
        private final Set<Item> due = new HashSet<>();
        /// An alert that fires again hides its earlier resolution.
        private final Map<Labels, Alert> alerts = new TreeMap<>();

        private long escalation = Long.MAX_VALUE;

        Message(Route route, Instant now) {
            this.route = route;
            this.now = now;
        }

        void consider(AlertEntry entry, Alert alert) {
            ChannelPolicy channel = route.channel();
            boolean open = Entries.isOpen(entry, channel.name());
            if (!Entries.isActive(entry)) {
                if (open && channel.sendResolved() && !channel.quiet(now, alert.severity())) {
                    add(entry, alert, true);
                }
                return;
            }
            switch (route.verdict(alert, now)) {
                case NEW, REPEAT -> add(entry, alert, true);
                case WAITING ->
                    escalation = Math.min(escalation, route.escalation(alert).toEpochMilli());
                default -> {
                    // Otherwise the message could say that the whole group has resolved.
                    if (open) {
                        add(entry, alert, false);
                    }
                }
            }
        }

        private void add(AlertEntry entry, Alert alert, boolean isDue) {
            Item item = Item.of(entry, Entries.isActive(entry));
            items.add(item);
            if (isDue) {
                due.add(item);
            }
            alerts.merge(alert.labels(), alert, (first, second) -> end(second).isAfter(end(first)) ? second : first);
        }

        private static Instant end(Alert alert) {
            return alert.resolvedAt().orElse(Instant.MAX);
        }

        List<NotifiedAlert> alerts() {
            return alerts.values().stream().map(Message::notified).toList();
        }

        private static NotifiedAlert notified(Alert alert) {
            Map<String, String> annotations = new HashMap<>(alert.annotations());
            if (!alert.note().isEmpty()) {
                annotations.put("note", alert.note());
            }
            return new NotifiedAlert(
                    alert.labels(),
                    annotations,
                    alert.resolvedAt().isEmpty(),
                    alert.firedAt().orElse(alert.activeAt()),
                    alert.resolvedAt(),
                    Entries.fingerprint(alert.labels()));
        }
    }
}
