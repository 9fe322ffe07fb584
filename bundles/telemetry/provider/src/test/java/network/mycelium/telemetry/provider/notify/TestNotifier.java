package network.mycelium.telemetry.provider.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.testkit.TestComponents;

/// One node's channels with a real log and real HTTP. The test advances the clock and runs the dispatcher.
final class TestNotifier implements AutoCloseable {
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final TestStatements statements = new TestStatements();
    final TestComponents components = new TestComponents();
    final ChannelTypes types = new ChannelTypes(components);
    final NetworkChannels channels = statements.channels();

    ChannelQueues dispatcher;
    volatile boolean diskFull;

    private final Path directory;
    private volatile Duration elapsed = Duration.ZERO;
    private TestStores stores;

    TestNotifier(Path directory) {
        this.directory = directory;
        open();
    }

    private void open() {
        stores = TestStores.in(directory, "telemetry");
        Stores real = stores.stores();
        Stores disk = Fakes.of(
                Stores.class,
                Map.of(
                        "log", a -> log(real, (String) a.get(0), (Log.Options) a.get(1)),
                        "close", a -> real.close((String) a.get(0)),
                        "remove", a -> real.remove((String) a.get(0))));
        dispatcher = new ChannelQueues(types, disk, this::now, () -> elapsed.toNanos(), () -> {});
        dispatcher.use(Optional.of(channels));
    }

    private Log log(Stores real, String name, Log.Options options) {
        if (diskFull) {
            throw new StorageFullException("The disk is full.", null);
        }
        return real.log(name, options);
    }

    private Instant now() {
        return START.plus(elapsed);
    }

    /// Ends the node without stopping the dispatcher, and starts it after a downtime.
    void crash(Duration downtime) {
        stores.close();
        elapsed = elapsed.plus(downtime);
        open();
    }

    /// Runs `alert` with these arguments, which are separated by spaces.
    TestCommands.Answer run(String arguments) {
        var self = new Members.Peer(new NodeEnvelopes(new NodeKey(new byte[32])).self(), "elm", true);
        Members members = Fakes.of(Members.class, Map.of("self", _ -> self, "all", _ -> List.of(self)));
        return new TestCommands(new ChannelCommands(dispatcher, null, members)).run(("alert " + arguments).split(" "));
    }

    String ok(String arguments) {
        TestCommands.Answer answer = run(arguments);
        assertThat(answer.exit()).as(answer.err()).isZero();
        return answer.out();
    }

    /// @param nodes a name that starts with a minus sign has resolved
    static Notification notification(String group, String... nodes) {
        return new Notification(
                group,
                Labels.of("alertname", group),
                Arrays.stream(nodes).map(node -> alert(group, node)).toList());
    }

    private static NotifiedAlert alert(String group, String marked) {
        boolean firing = !marked.startsWith("-");
        String node = firing ? marked : marked.substring(1);
        return new NotifiedAlert(
                Labels.of("alertname", group, "node", node),
                Map.of("summary", "full"),
                firing,
                START,
                firing ? Optional.empty() : Optional.of(START.plusSeconds(60)),
                node);
    }

    CompletableFuture<Void> send(String channel, String group, String... nodes) {
        return dispatcher.send(channel, notification(group, nodes));
    }

    /// Makes all attempts that are due.
    ///
    /// @return the time until the next one
    Duration settle() throws InterruptedException {
        Duration wait = dispatcher.pass();
        while (!dispatcher.attempts().isEmpty()) {
            for (DeliveryAttempt attempt : dispatcher.attempts()) {
                attempt.join(Duration.ofMinutes(1));
                assertThat(attempt.result()).isPresent();
            }
            wait = dispatcher.pass();
        }
        return wait;
    }

    /// Lets time pass, with each attempt at its time.
    void runFor(Duration duration) throws InterruptedException {
        Duration end = elapsed.plus(duration);
        while (elapsed.compareTo(end) < 0) {
            skip(Stream.of(settle(), end.minus(elapsed))
                    .min(Duration::compareTo)
                    .orElseThrow());
        }
        settle();
    }

    void skip(Duration duration) {
        elapsed = elapsed.plus(duration);
    }

    List<Problem> problems() {
        return ChannelHealth.look(dispatcher, now()).problems();
    }

    /// The sum of a metric's samples that have a label with this value.
    double metric(String name, String label) {
        return dispatcher.metrics.all.read().stream()
                .filter(metric -> metric.name().startsWith("mycelium_alert_" + name))
                .flatMap(metric -> metric.samples().stream())
                .filter(sample -> sample.labels().containsValue(label))
                .mapToDouble(sample -> sample.value())
                .sum();
    }

    @Override
    public void close() throws InterruptedException {
        dispatcher.close();
        stores.close();
    }
}
