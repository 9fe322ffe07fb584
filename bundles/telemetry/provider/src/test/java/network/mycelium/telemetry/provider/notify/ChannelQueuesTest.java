package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.testing.Seeds;
import network.mycelium.testkit.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChannelQueuesTest {
    @TempDir
    Path temp;

    private TestNotifier node;
    private TestReceiver ops;

    @BeforeEach
    void start() throws IOException {
        ops = new TestReceiver();
        node = new TestNotifier(temp);
        node.ok("channel ops --webhook " + ops.url());
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.close();
        ops.close();
    }

    private static String error(CompletableFuture<Void> future) {
        return future.exceptionNow().getMessage();
    }

    @Test
    void a_connection_that_the_receiver_has_not_closed_yet_is_not_used_again() throws Exception {
        try (var server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(60_000);
            node.ok("channel lazy --webhook http://127.0.0.1:" + server.getLocalPort());
            CompletableFuture<Void> first = node.send("lazy", "disk", "elm");
            node.dispatcher.pass();
            try (Socket _ = confirm(server.accept())) {
                node.settle();
                CompletableFuture<Void> second = node.send("lazy", "load", "elm");
                node.dispatcher.pass();
                try (Socket _ = confirm(server.accept())) {
                    node.settle();
                }
                assertThat(first).isCompleted();
                assertThat(second).isCompleted();
            }
        }
    }

    /// Reads a request, and responds without closing the connection.
    private static Socket confirm(Socket client) throws IOException {
        var request = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
        long length = 0;
        for (String line = request.readLine(); !line.isEmpty(); line = request.readLine()) {
            length = line.startsWith("Content-Length: ") ? Long.parseLong(line.replaceAll("\\D", "")) : length;
        }
        assertThat(request.skip(length)).isEqualTo(length);
        client.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1));
        return client;
    }

    @Test
    void a_receiver_that_returns_500_is_retried_with_backoff_and_reported() throws Exception {
        ops.status = _ -> 500;
        var sent = node.send("ops", "disk", "elm");
        node.runFor(ofMinutes(10));
        assertThat(sent).isNotDone();
        assertThat(ops.requests).hasSizeBetween(15, 26);
        assertThat(node.problems().toString()).contains("ops fails", "HTTP 500");
        assertThat(node.ok("channels")).containsPattern("failing +1 .*on elm: .*HTTP 500");
        assertThat(node.metric("deliveries", "failed")).isEqualTo(ops.requests.size());
        assertThat(node.metric("notifications_queued", "ops")).isOne();

        ops.status = _ -> 200;
        node.runFor(ofMinutes(1));
        assertThat(sent).isCompleted();
        assertThat(ops.summaries()).containsExactly("disk: elm firing");
        assertThat(node.problems()).isEmpty();
        assertThat(node.metric("notifications_queued", "ops")).isZero();
        assertThat(node.settle()).isEqualTo(ControlLoop.UNTIL_WOKEN);
    }

    @Test
    void a_receiver_that_was_down_for_an_hour_gets_the_latest_state_once() throws Exception {
        try (var ports = new FreePorts(1)) {
            int port = ports.numbers().getFirst();
            node.ok("channel down --webhook http://127.0.0.1:" + port);
            var first = node.send("down", "disk", "elm", "oak");
            node.runFor(ofMinutes(20));
            var second = node.send("down", "disk", "elm", "-oak");
            node.runFor(ofMinutes(20));
            var third = node.send("down", "disk", "elm", "ash");
            node.runFor(ofMinutes(20));
            assertThat(node.problems().toString()).contains("Connection refused");
            try (var back = new TestReceiver(port)) {
                node.runFor(ofMinutes(1));
                assertThat(back.summaries()).containsExactly("disk: elm firing, ash firing, oak resolved");
                assertThat(List.of(first, second, third))
                        .allSatisfy(sent -> assertThat(sent).isCompleted());
            }
        }
    }

    @Test
    void a_receiver_that_hangs_delays_no_other_channel_and_is_disconnected() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            node.ok("channel hangs --webhook http://127.0.0.1:" + silent.getLocalPort());
            var stuck = node.send("hangs", "disk", "elm");
            var sent = node.send("ops", "disk", "elm");
            await().until(() -> node.dispatcher.pass() != null && sent.isDone());
            assertThat(ops.summaries()).containsExactly("disk: elm firing");
            try (Socket connection = silent.accept()) {
                node.skip(DeliveryAttempt.TIMEOUT);
                node.dispatcher.pass();
                // This returns only when the node closes the connection.
                connection.getInputStream().readAllBytes();
            }
            assertThat(stuck).isNotDone();
            assertThat(node.problems().toString()).contains("did not respond within 30 seconds");
        }
    }

    @Test
    void a_notification_that_the_receiver_cannot_process_blocks_no_other() throws Exception {
        ops.status = body -> body.contains("poison") ? 500 : body.contains("invalid") ? 400 : 200;
        var poison = node.send("ops", "poison", "elm");
        var invalid = node.send("ops", "invalid", "elm");
        var good = node.send("ops", "disk", "elm");
        node.runFor(ofMinutes(1));
        assertThat(poison).isNotDone();
        assertThat(error(invalid)).contains("HTTP 400");
        assertThat(good).isCompleted();
        assertThat(node.metric("notifications_dropped", "rejected")).isOne();

        node.skip(ofHours(24));
        node.settle();
        assertThat(error(poison)).contains("within a day");
        assertThat(node.metric("notifications_dropped", "expired")).isOne();
    }

    @Test
    void pending_notifications_survive_a_crash_and_are_not_duplicated() throws Exception {
        var _ = node.send("ops", "done", "elm");
        node.settle();
        ops.status = _ -> 503;
        var _ = node.send("ops", "disk", "elm");
        var _ = node.send("ops", "heat", "-oak");
        node.runFor(ofHours(1));
        node.crash(ofMinutes(2));
        ops.status = _ -> 200;
        node.settle();
        var again = node.send("ops", "disk", "elm");
        node.settle();
        assertThat(again).isCompleted();
        node.crash(ofSeconds(1));
        node.settle();
        assertThat(ops.summaries()).containsExactly("done: elm firing", "disk: elm firing", "heat: oak resolved");
    }

    @Test
    void after_a_long_downtime_only_resolved_alerts_are_sent() throws Exception {
        var pending = node.send("ops", "disk", "elm", "-oak");
        node.dispatcher.close();
        assertThat(error(pending)).contains("has stopped");
        node.crash(ofHours(2));
        node.settle();
        assertThat(ops.summaries()).containsExactly("disk: oak resolved");
    }

    @Test
    void a_full_disk_stops_no_delivery_and_the_log_recovers() throws Exception {
        node.diskFull = true;
        var sent = node.send("ops", "disk", "elm");
        node.settle();
        assertThat(sent).isCompleted();
        assertThat(node.problems().toString()).contains("only in memory");
        ops.status = _ -> 500;
        var _ = node.send("ops", "heat", "elm");
        node.diskFull = false;
        node.runFor(ofMinutes(6));
        node.crash(ofSeconds(1));
        ops.status = _ -> 200;
        node.settle();
        assertThat(ops.summaries()).containsExactly("disk: elm firing", "heat: elm firing");
        assertThat(node.problems()).isEmpty();
    }

    @Test
    void what_was_queued_before_the_disk_filled_survives_a_crash() throws Exception {
        ops.status = _ -> 500;
        var _ = node.send("ops", "disk", "-elm");
        node.diskFull = true;
        var _ = node.send("ops", "heat", "elm");
        node.runFor(ofMinutes(6));
        node.diskFull = false;
        node.crash(ofSeconds(1));
        ops.status = _ -> 200;
        node.settle();
        assertThat(ops.summaries()).containsExactly("disk: elm resolved");
    }

    @Test
    void a_damaged_record_loses_no_other() throws Exception {
        Stream.of("first", "second", "third")
                .forEach(group -> assertThat(node.send("ops", group, "elm")).isNotDone());
        node.crash(ofSeconds(1));
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(file, bytes.replace("second", "sec0nd"), StandardCharsets.ISO_8859_1);
            }
        }
        node.settle();
        assertThat(ops.summaries()).containsExactly("first: elm firing", "third: elm firing");
        assertThat(node.problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_queue_is_limited_in_groups_and_in_bytes() throws Exception {
        IntStream.range(0, ChannelQueue.MAX_GROUPS)
                .forEach(i -> assertThat(node.send("ops", "g" + i, "elm")).isNotDone());
        var refused = node.send("ops", "one-more", "elm");
        var replacing = node.send("ops", "g7", "elm", "oak");
        // Resolved alerts accumulate in a group while its receiver is down.
        List<CompletableFuture<Void>> large = IntStream.range(0, 9)
                .mapToObj(i -> node.send("ops", "g8", "-" + i + "x".repeat(500_000)))
                .toList();
        ops.status = _ -> 500;
        node.settle();
        assertThat(error(refused)).contains("is full");
        assertThat(replacing).isNotDone();
        assertThat(large.getFirst()).isNotDone();
        assertThat(error(large.getLast())).contains("is full");
        assertThat(node.metric("notifications_dropped", "full")).isEqualTo(2);
    }

    @Test
    void a_corrected_channel_is_retried_at_once_and_a_removed_one_is_dropped() throws Exception {
        ops.status = _ -> 404;
        var sent = node.send("ops", "disk", "elm");
        node.runFor(ofMinutes(5));
        try (var other = new TestReceiver()) {
            node.ok("channel ops --webhook " + other.url());
            node.settle();
            assertThat(sent).isCompleted();
            node.send("ops", "cancelled", "elm").cancel(false);
            node.settle();
            var orphan = node.send("ops", "heat", "elm");
            node.ok("channel ops --remove");
            node.settle();
            assertThat(error(orphan)).contains("removed");
            assertThat(error(node.send("ops", "heat", "elm"))).contains("no channel ops");
            assertThat(other.summaries()).containsExactly("disk: elm firing");
        }
    }

    @Test
    @Tag("slow")
    void each_group_ends_in_its_last_state_under_random_failures_and_crashes() throws Exception {
        var random = new Random(Seeds.first());
        String[] last = new String[5];
        for (int step = 0; step < 400; step++) {
            int group = random.nextInt(last.length);
            switch (random.nextInt(6)) {
                case 0 -> node.crash(ofSeconds(1));
                case 1 -> {
                    int status = random.nextInt(3) == 0 ? 200 : 500;
                    ops.status = _ -> status;
                }
                case 2 -> node.runFor(ofSeconds(random.nextInt(20)));
                default -> {
                    boolean firing = random.nextBoolean();
                    var _ = node.send("ops", "g" + group, firing ? "elm" : "-elm");
                    last[group] = "g" + group + (firing ? ": elm firing" : ": elm resolved");
                }
            }
        }
        ops.status = _ -> 200;
        node.runFor(ofMinutes(2));
        List<String> received = ops.summaries();
        for (String state : last) {
            assertThat(received)
                    .filteredOn(summary -> summary.startsWith(state.substring(0, 3)))
                    .endsWith(state);
        }
    }
}
