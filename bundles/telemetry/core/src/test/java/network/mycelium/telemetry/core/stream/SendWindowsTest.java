package network.mycelium.telemetry.core.stream;

import static network.mycelium.telemetry.core.stream.SendWindows.FULL;
import static network.mycelium.telemetry.stream.Priority.CRITICAL;
import static network.mycelium.telemetry.stream.Priority.HIGH;
import static network.mycelium.telemetry.stream.Priority.LOW;
import static network.mycelium.telemetry.stream.Priority.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import network.mycelium.telemetry.stream.Priority;
import org.junit.jupiter.api.Test;

class SendWindowsTest {
    private long nanos = -5;
    private final SendWindows windows = new SendWindows(() -> nanos);

    private record Batch(Priority priority, int bytes) {}

    @Test
    void four_backlogs_share_a_slow_link_by_powers_of_four() {
        Queue<Batch> link = new ArrayDeque<>();
        Map<Priority, Double> received = new EnumMap<>(Priority.class);
        for (int step = 0; step < 10_000; step++) {
            for (Priority priority : Priority.values()) {
                int bytes = windows.available(priority);
                if (bytes > 0) {
                    windows.sent(priority, bytes, true);
                    link.add(new Batch(priority, bytes));
                }
            }
            Batch batch = link.remove();
            nanos += 1000L * batch.bytes;
            windows.received(batch.priority, batch.bytes, true);
            received.merge(batch.priority, (double) batch.bytes, Double::sum);
        }
        assertThat(received.get(CRITICAL) / received.get(HIGH)).isCloseTo(4, withinPercentage(5));
        assertThat(received.get(HIGH) / received.get(NORMAL)).isCloseTo(4, withinPercentage(5));
        assertThat(received.get(NORMAL) / received.get(LOW)).isCloseTo(4, withinPercentage(5));
    }

    @Test
    void a_full_window_delays_only_its_own_priority() {
        windows.sent(LOW, FULL + 100, true);
        assertThat(windows.available(LOW)).isZero();
        assertThat(windows.available(CRITICAL)).isEqualTo(FULL);
    }

    @Test
    void an_urgent_stream_slows_others_only_while_it_has_a_backlog() {
        windows.sent(CRITICAL, 100, false);
        assertThat(windows.available(LOW)).isEqualTo(FULL);
        windows.sent(HIGH, FULL, true);
        windows.received(HIGH, FULL, true);
        assertThat(windows.available(LOW)).isEqualTo(FULL / 16);
        nanos += SendWindows.LINGER.toNanos();
        assertThat(windows.available(LOW)).isEqualTo(FULL);
    }
}
