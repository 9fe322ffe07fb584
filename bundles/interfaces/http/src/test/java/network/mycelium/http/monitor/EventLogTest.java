package network.mycelium.http.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.http.monitor.EventLog.Entry;
import network.mycelium.node.event.NodeEvent;
import org.junit.jupiter.api.Test;

/// The last events, in bounded memory.
class EventLogTest {
    private final EventLog log = new EventLog();

    private void tell(Object value) {
        log.happened(NodeEvent.now("test", Map.of("value", value)));
    }

    @Test
    void a_reader_gets_what_came_after_his_last_in_order() throws Exception {
        tell(1);
        tell("two\nlines");
        assertThat(log.after(0, Duration.ZERO)).extracting(Entry::number).containsExactly(1L, 2L);
        Entry second = log.after(1, Duration.ZERO).getFirst();
        assertThat(second.json())
                .startsWith("{\"time\":\"20")
                .endsWith("\"value\":\"two\\nlines\"}")
                .hasLineCount(1);
        assertThat(log.after(2, Duration.ZERO)).isEmpty();
    }

    @Test
    void who_waits_is_woken() throws Exception {
        Thread.ofVirtual().start(() -> tell(1));
        assertThat(log.after(0, Duration.ofMinutes(1))).hasSize(1);
    }

    @Test
    void the_oldest_go_when_there_are_too_many_or_too_large_ones() throws Exception {
        for (int i = 0; i < EventLog.MAX_EVENTS + 5; i++) {
            tell(i);
        }
        List<Entry> kept = log.after(0, Duration.ZERO);
        assertThat(kept).hasSize(EventLog.MAX_EVENTS);
        assertThat(kept.getFirst().number()).isEqualTo(6);
        for (int i = 0; i < 200; i++) {
            tell("x".repeat(EventLog.MAX_EVENT_CHARS - 100));
        }
        assertThat(log.after(0, Duration.ZERO).stream()
                        .mapToInt(entry -> entry.json().length())
                        .sum())
                .isLessThanOrEqualTo(EventLog.MAX_CHARS);
    }

    @Test
    void an_event_that_is_too_long_is_left_out_alone() throws Exception {
        tell("x".repeat(1 << 20));
        tell(1);
        assertThat(log.after(0, Duration.ZERO)).hasSize(1);
    }
}
