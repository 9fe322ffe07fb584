package network.mycelium.libp2p.provider.yamux;

import static network.mycelium.libp2p.TrafficClass.BULK;
import static network.mycelium.libp2p.TrafficClass.CONTROL;
import static network.mycelium.libp2p.TrafficClass.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.libp2p.provider.yamux.ScriptedPeer.Sent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a session sends, and in which order, when the link is full.
@Timeout(300)
class PriorityTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final ScriptedPeer peer = new ScriptedPeer().start();

    /// Returns when the write has ended or waits.
    private static Thread write(YamuxStream stream, TrafficClass traffic, int bytes) {
        Thread writer = Thread.startVirtualThread(() -> {
            try {
                stream.write(traffic, new byte[bytes], 0, bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var resting = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED);
        await().until(() -> resting.contains(writer.getState()));
        return writer;
    }

    private List<Sent> frames(int type) {
        return peer.sent().stream().filter(frame -> frame.type() == type).toList();
    }

    private int bytes(YamuxStream stream) {
        return frames(Frame.DATA).stream()
                .filter(frame -> frame.stream() == stream.id())
                .mapToInt(Sent::value)
                .sum();
    }

    private void answerUntilEnded(Thread writer) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(2)).until(() -> {
            peer.frame(Frame.PING, Frame.ACK, 0, frames(Frame.PING).getLast().value());
            return !writer.isAlive();
        });
    }

    @Test
    void little_bulk_data_is_ahead_of_a_heartbeat_and_a_request() throws Exception {
        peer.session.heartbeat(HOUR);
        YamuxStream copy = peer.session.open();
        Thread copying = write(copy, BULK, 200_000);
        await().until(() -> bytes(copy) >= 16_000);

        write(peer.session.open(), CONTROL, 100).join();
        write(peer.session.open(), DEFAULT, 1000).join();

        assertThat(bytes(copy)).isLessThan(20_000);
        answerUntilEnded(copying);
        assertThat(bytes(copy)).isEqualTo(200_000);
    }

    @Test
    void a_blocked_socket_takes_the_waiting_frames_by_class_and_then_in_turn() throws Exception {
        var free = new CompletableFuture<Void>();
        peer.stall = free::join;
        List<Integer> ids = new ArrayList<>();
        List<Thread> writers = new ArrayList<>();
        // One frame is in the socket, and two fill the buffer.
        for (TrafficClass traffic : List.of(DEFAULT, DEFAULT, DEFAULT, BULK, BULK, DEFAULT, CONTROL)) {
            YamuxStream stream = peer.session.open();
            ids.add(stream.id());
            writers.add(write(stream, traffic, 60_000));
        }

        free.complete(null);
        for (Thread writer : writers) {
            writer.join();
        }

        assertThat(frames(Frame.DATA))
                .extracting(frame -> ids.indexOf(frame.stream()))
                .containsExactly(0, 1, 2, 6, 5, 3, 4);
    }

    @Test
    void small_messages_cause_no_ping() throws Exception {
        peer.session.heartbeat(HOUR);
        YamuxStream stream = peer.session.open();
        for (int i = 0; i < 30; i++) {
            stream.write(DEFAULT, new byte[200], 0, 200);
            stream.write(CONTROL, new byte[200], 0, 200);
        }
        assertThat(frames(Frame.PING)).hasSize(1);
    }

    @Test
    void the_upload_limit_is_shared_and_concerns_only_bulk_traffic() {
        var uplink = new Uplink();
        uplink.limit(100_000);
        long now = System.nanoTime();
        long first = uplink.charge(120_000, now);
        long second = uplink.charge(100_000, now);
        assertThat(List.of(first, second)).containsExactly(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(2));
        assertThat(uplink.maxFrame(BULK)).isEqualTo(5000);
        assertThat(uplink.maxFrame(DEFAULT)).isEqualTo(Integer.MAX_VALUE);
        uplink.limit(0);
        assertThat(uplink.charge(1 << 30, now)).isZero();
    }

    @Test
    void a_peer_that_keeps_sending_has_longer_to_answer_a_ping_but_not_for_ever() {
        var silent = new Keepalive();
        assertThat(silent.next(10, 0, 0)).isEqualTo(Keepalive.Step.PING);
        assertThat(silent.next(10, 0, 15)).isEqualTo(Keepalive.Step.CLOSE);

        var sending = new Keepalive();
        assertThat(sending.next(10, 0, 0)).isEqualTo(Keepalive.Step.PING);
        assertThat(sending.next(10, 100, 15)).isEqualTo(Keepalive.Step.WAIT);
        assertThat(sending.next(10, 200, 75)).isEqualTo(Keepalive.Step.CLOSE);
    }
}
