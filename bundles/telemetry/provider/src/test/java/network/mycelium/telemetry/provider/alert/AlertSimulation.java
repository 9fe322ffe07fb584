package network.mycelium.telemetry.provider.alert;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.identity.Rendezvous;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.AlertCluster;
import network.mycelium.telemetry.core.alert.AlertEngine;
import network.mycelium.telemetry.core.alert.AlertRecords;
import network.mycelium.telemetry.core.alert.MergedAlerts;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.TimeSeries;

/// Members with real engines and records, on one thread and in simulated time. They read the same series.
final class AlertSimulation {
    static final long STEP = 500;
    static final long INTERVAL = 10_000;
    /// Noon in UTC.
    static final long START = Instant.parse("2026-03-02T12:00:00Z").toEpochMilli();

    private static final long DETECTION = 3000;
    private static final List<PeerId> IDS = IntStream.range(0, 5)
            .mapToObj(index -> TestNodes.envelopes("n" + index).self())
            .toList();

    /// What a channel has received.
    record Message(String channel, long time, Notification notification) {
        String status() {
            return notification.firing() ? "firing" : "resolved";
        }
    }

    final MemoryTimeSeries series = new MemoryTimeSeries("n0");
    final List<Node> nodes = new ArrayList<>();
    final List<Message> messages = new ArrayList<>();
    final List<ChannelPolicy> channels = new ArrayList<>(List.of(channel("ops", Duration.ZERO)));
    /// The series that are collected in each interval.
    final Map<Labels, Double> gauges = new HashMap<>();

    RuleSet rules;
    long now = START;
    /// The share of pushes that is lost.
    double loss;

    boolean receiverDown;

    private final Random random;
    private List<Runnable> nextStep = new ArrayList<>();

    AlertSimulation(long seed, int size, RuleSet rules) {
        random = new Random(seed);
        this.rules = rules;
        IntStream.range(0, size).forEach(index -> nodes.add(new Node(index)));
        nodes.forEach(Node::start);
    }

    /// The file `test` with the group `group`, without the built-in rules.
    static RuleSet rules(Map<?, ?>... rules) {
        RuleFile file =
                RuleFile.parse("test", Map.of("groups", List.of(Map.of("name", "group", "rules", List.of(rules)))));
        return new RuleSet(List.of(file), Map.of(), INTERVAL);
    }

    static ChannelPolicy channel(String name, Duration after) {
        return new ChannelPolicy(name, Severity.INFO, List.of(), after, Duration.ofHours(4), true);
    }

    void set(double value, String name, String... labels) {
        gauges.put(Labels.of(labels).with(Labels.NAME, name), value);
    }

    /// Ends the series of a metric with stale markers.
    void end(String name) {
        List<Labels> ended = gauges.keySet().stream()
                .filter(labels -> labels.metric().equals(name))
                .toList();
        ended.forEach(gauges::remove);
        series.record(ended.stream()
                .map(labels -> new Sample(labels, now + 1, Sample.STALE))
                .toList());
    }

    void run(double seconds) {
        for (long end = now + (long) (seconds * 1000); now < end; ) {
            now += STEP;
            if (now % INTERVAL == 0) {
                series.record(gauges.entrySet().stream()
                        .map(gauge -> new Sample(gauge.getKey(), now, gauge.getValue()))
                        .toList());
            }
            List<Runnable> due = nextStep;
            nextStep = new ArrayList<>();
            due.forEach(Runnable::run);
            living().forEach(Node::step);
        }
    }

    List<Node> living() {
        return nodes.stream().filter(node -> node.up).toList();
    }

    Node evaluator() {
        return nodes.get(index(living().getFirst().evaluator("test/group").orElseThrow()));
    }

    List<Message> messages(String channel) {
        return messages.stream()
                .filter(message -> message.channel.equals(channel))
                .toList();
    }

    List<String> statuses(String channel) {
        return messages(channel).stream().map(Message::status).toList();
    }

    private static int index(String peer) {
        return IDS.indexOf(PeerId.parse(peer));
    }

    /// The signer's index in place of a signature, which would take most of the time.
    private record Unsigned(int index) implements Envelopes {
        @Override
        public PeerId self() {
            return IDS.get(index);
        }

        @Override
        public byte[] seal(String domain, byte[] type, byte[] payload) {
            return ByteBuffer.allocate(2 + type.length + payload.length)
                    .put((byte) index)
                    .put((byte) type.length)
                    .put(type)
                    .put(payload)
                    .array();
        }

        @Override
        public Opened open(String domain, byte[] envelope) {
            int end = 2 + envelope[1];
            return new Opened(
                    IDS.get(envelope[0]),
                    Arrays.copyOfRange(envelope, 2, end),
                    Arrays.copyOfRange(envelope, end, envelope.length));
        }
    }

    final class Node implements AlertCluster, AlertEngine.Ports {
        final String name;
        MergedAlerts alerts;
        /// Members on different sides of a partition cannot reach each other.
        int side;

        boolean up;

        private final String id;
        private final Envelopes envelopes;
        private final List<ByteString> disk = new ArrayList<>();
        private final Map<Node, Long> heard = new LinkedHashMap<>();

        @SuppressWarnings("UndefinedEquals") // Futures are compared by identity, and the order has to be repeatable.
        private final Map<CompletableFuture<Void>, Message> queued = new LinkedHashMap<>();

        private AlertRecords records;
        private AlertEngine engine;
        private long due;

        private Node(int index) {
            name = "n" + index;
            id = IDS.get(index).toString();
            envelopes = new Unsigned(index);
        }

        void start() {
            records = new AlertRecords(envelopes, this, this::added);
            disk.forEach(records::restore);
            engine = new AlertEngine(this, records, _ -> {});
            alerts = new MergedAlerts(records, this, this::now, random::nextLong, () -> {});
            heard.clear();
            queued.clear();
            up = true;
            due = 0;
        }

        private boolean reaches(Node other) {
            return up && other.up && side == other.side;
        }

        /// A node that is killed within a step has neither stored nor pushed its record.
        private void added(AlertRecords.Signed signed, boolean own, boolean durable) {
            wake();
            nextStep.add(() -> {
                if (up && durable) {
                    disk.add(signed.envelope());
                }
                nodes.stream()
                        .filter(other -> own && other != this && reaches(other) && random.nextDouble() >= loss)
                        .forEach(other -> other.records.receive(signed.envelope(), now));
            });
        }

        private void step() {
            for (Node other : nodes) {
                boolean appeared = reaches(other) && heard.put(other, now) == null;
                if (appeared || (reaches(other) && now % 30_000 == 0)) {
                    other.records.missing(records.heads()).forEach(envelope -> records.receive(envelope, now));
                }
            }
            if (heard.values().removeIf(time -> now - time > DETECTION)) {
                wake();
            }
            while (due <= now) {
                due = Long.MAX_VALUE;
                long wait = engine.tick(rules);
                due = Math.min(due, now + Math.max(1, wait));
            }
            deliver();
        }

        /// The sender learns of a delivery one step later.
        private void deliver() {
            if (!receiverDown) {
                queued.forEach((future, message) -> {
                    if (!future.isCancelled()) {
                        messages.add(new Message(message.channel, now, message.notification));
                        nextStep.add(() -> future.complete(null));
                    }
                });
                queued.clear();
            }
        }

        @Override
        public CompletableFuture<Void> send(String channel, Notification notification) {
            var future = new CompletableFuture<Void>();
            queued.put(future, new Message(channel, now, notification));
            return future;
        }

        @Override
        public String self() {
            return id;
        }

        @Override
        public String name(String peer) {
            return nodes.get(index(peer)).name;
        }

        @Override
        public Rights rights(String peer) {
            return Rights.ALL;
        }

        @Override
        public Map<String, Boolean> members() {
            return nodes.stream().collect(Collectors.toMap(node -> node.name, heard::containsKey));
        }

        @Override
        public Optional<String> evaluator(String group) {
            return Rendezvous.order(
                            group, heard.keySet().stream().map(Node::self).toList())
                    .stream()
                    .findFirst();
        }

        @Override
        public boolean isSettled() {
            return true;
        }

        @Override
        public AlertCluster cluster() {
            return this;
        }

        @Override
        public TimeSeries series() {
            return series;
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public void execute(Runnable evaluation) {
            evaluation.run();
        }

        @Override
        public void prepare(long time) {}

        @Override
        public List<ChannelPolicy> channels() {
            return channels;
        }

        @Override
        public void wake() {
            due = 0;
        }
    }
}
