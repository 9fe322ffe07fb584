package network.mycelium.containers.machines.qemu.qmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A monitor that says what each test wants, or nothing.
class MonitorTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final String GREETING = "{\"QMP\": {}}";
    private static final String READY = "{\"return\": {}, \"id\": 1}";

    @TempDir
    Path folder;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private Path socket;
    private ServerSocketChannel server;

    @BeforeEach
    void open() throws IOException {
        socket = folder.resolve("monitor");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void an_interrupt_ends_the_wait_for_the_socket() {
        Thread.currentThread().interrupt();

        var failure = assertThrows(IOException.class, () -> Monitor.connect(socket, LONG, () -> true, (_, _) -> {}));

        assertTrue(Thread.interrupted());
        assertEquals("Interrupted while waiting for QEMU's monitor", failure.getMessage());
    }

    /// Says the first line at once, then one for each that it hears, then ends if it should.
    private void say(boolean ends, List<String> lines) {
        Thread.ofVirtual().start(() -> {
            try (SocketChannel channel = server.accept()) {
                var in = new BufferedReader(
                        new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8));
                for (String line : lines) {
                    channel.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
                    if (line.equals(lines.getLast()) && ends || in.readLine() == null) {
                        return;
                    }
                }
                in.lines().forEach(line -> events.add("heard"));
            } catch (IOException e) {
                events.add(e.toString());
            }
        });
    }

    private Monitor connect(Duration longest) throws IOException {
        return Monitor.connect(socket, longest, () -> true, (name, data) -> events.add(name + data));
    }

    @Test
    void a_call_is_answered_and_events_are_told() throws Exception {
        say(false, List.of(GREETING, READY, "{\"event\":\"STOP\"}\n{\"return\": {\"a\": 1}, \"id\": 2}"));
        try (Monitor monitor = connect(LONG)) {
            assertEquals(Map.of("a", 1L), monitor.call("stop", Map.of(), LONG));
            assertEquals("STOP{}", events.poll(60, TimeUnit.SECONDS));
        }
    }

    @Test
    void a_refusal_says_why() throws Exception {
        say(false, List.of(GREETING, READY, "{\"error\": {\"desc\": \"not now\"}, \"id\": 2}"));
        try (Monitor monitor = connect(LONG)) {
            assertEquals("cont: not now", failure(monitor, LONG));
        }
    }

    @Test
    void a_qemu_that_hangs_costs_a_call_its_time_and_no_more() throws Exception {
        say(false, List.of(GREETING, READY));
        try (Monitor monitor = connect(LONG)) {
            assertEquals("QEMU did not answer cont in 50 ms", failure(monitor, Duration.ofMillis(50)));
            for (int i = 1; i < 64; i++) {
                failure(monitor, Duration.ofNanos(1));
            }
            assertEquals("QEMU has not answered the last 64 commands", failure(monitor, LONG));
        }
    }

    @Test
    void a_qemu_that_never_greets_is_given_up() {
        say(false, List.of("{\"event\":\"STOP\"}"));
        String why = assertThrows(IOException.class, () -> connect(Duration.ofMillis(100)))
                .getMessage();
        assertTrue(why.startsWith("QEMU did not answer its greeting in "), why);
    }

    @Test
    void who_waits_hears_that_qemu_has_ended_or_talks_nonsense() throws Exception {
        say(true, List.of(GREETING, READY, "nonsense"));
        try (Monitor monitor = connect(LONG)) {
            String why = failure(monitor, LONG);
            assertTrue(why.startsWith("cont: QEMU sent an invalid QMP message: "), why);
            monitor.ended().get(60, TimeUnit.SECONDS);
            assertEquals("cont: QEMU's monitor is closed", failure(monitor, LONG));
        }
    }

    @Test
    void without_a_qemu_there_is_no_monitor() throws Exception {
        Path none = folder.resolve("none");
        String why = assertThrows(IOException.class, () -> Monitor.connect(none, LONG, () -> false, (name, data) -> {}))
                .getMessage();
        assertEquals("QEMU offers no monitor at " + none, why);
    }

    private static String failure(Monitor monitor, Duration longest) {
        return assertThrows(IOException.class, () -> monitor.call("cont", Map.of(), longest))
                .getMessage();
    }
}
