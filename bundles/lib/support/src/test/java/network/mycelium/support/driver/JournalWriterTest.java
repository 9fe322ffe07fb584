package network.mycelium.support.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// All tasks are queued before the thread starts, so they form one turn. `close` waits for that turn.
class JournalWriterTest {
    private final List<String> calls = new ArrayList<>();
    private long next = 1;
    private final JournalWriter<String> writer = new JournalWriter<>(
            new JournalWriter.Disk(() -> next, this::append, index -> calls.add("truncate before " + index), 4),
            record -> Stream.of(record.split("-"))
                    .map(part -> part.getBytes(UTF_8))
                    .toList(),
            record -> record.startsWith("S"));

    private void append(List<byte[]> records) {
        List<String> parts =
                records.stream().map(part -> new String(part, UTF_8)).toList();
        if (parts.contains("bad")) {
            throw new IllegalStateException("I/O error");
        }
        calls.add("append " + parts);
        next += parts.size();
    }

    private List<String> run() throws InterruptedException {
        writer.start("test", position -> calls.add("synced " + position), e -> calls.add("failed " + e.getMessage()));
        writer.close();
        return calls;
    }

    @Test
    void queued_batches_share_one_sync_which_is_reported_afterwards() throws Exception {
        writer.persist(List.of("a", "b"), 2);
        writer.persist(List.of("c"), 3);
        assertThat(run()).containsExactly("append [a, b, c]", "synced 3");
    }

    @Test
    void a_record_above_the_limit_of_an_append_is_reported_when_all_its_parts_are_durable() throws Exception {
        writer.persist(List.of("aa-bb-cc"), 1);
        assertThat(run()).containsExactly("append [aa, bb]", "append [cc]", "synced 1");
    }

    @Test
    void a_discard_truncates_at_its_own_snapshot_and_not_at_a_later_one() throws Exception {
        writer.persist(List.of("aa-bb-c", "S1", "d"), 3);
        writer.discard(1);
        writer.persist(List.of("S2"), 4);
        assertThat(run())
                .containsExactly(
                        "append [aa, bb]", "append [c, S1, d]", "append [S2]", "synced 4", "truncate before 4");
    }

    @Test
    void nothing_is_discarded_without_a_snapshot() throws Exception {
        writer.persist(List.of("a", "b"), 2);
        writer.discard(1);
        assertThat(run()).containsExactly("append [a, b]", "synced 2");
    }

    @Test
    void after_a_disk_failure_nothing_is_written_acknowledged_or_truncated() throws Exception {
        writer.persist(List.of("a", "S1", "bad", "later"), 4);
        writer.discard(1);
        assertThat(run()).containsExactly("append [a, S1]", "failed I/O error");
    }
}
