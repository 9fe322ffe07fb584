package network.mycelium.storage.provider.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.mycelium.node.Fakes;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.Log;
import network.mycelium.storage.SavedValue;
import network.mycelium.storage.StateLog;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.disk.PowerDisk;
import org.junit.jupiter.api.Test;

/// The contract of [StateLog], [SavedValue] and [Log#records], on a real log.
class StateLogTest {
    private static final Log.Options OPTIONS = new Log.Options(64 << 20);

    private final Random random = new Random(1);
    private PowerDisk disk = new PowerDisk();
    private SegmentedLog open;
    private final Stores stores = Fakes.of(Stores.class, Map.of("log", _ -> log(), "close", _ -> close()));
    private StateLog state = new StateLog(stores, "state", OPTIONS);
    private List<String> damage;

    private Log log() {
        try {
            open = open == null ? SegmentedLog.open(disk, OPTIONS.quota(), random::nextLong) : open;
            return open;
        } catch (IOException e) {
            throw new StorageException("The log was not opened: " + e, e);
        }
    }

    private boolean close() {
        if (open != null) {
            open.close();
        }
        open = null;
        return true;
    }

    private void crash() {
        disk = disk.afterCut(random);
        open = null;
    }

    private List<String> restart() {
        close();
        state = new StateLog(stores, "state", OPTIONS);
        List<String> records = new ArrayList<>();
        damage = state.replay(record -> records.add(text(record)));
        return records;
    }

    private static String text(byte[] record) {
        return new String(record, ISO_8859_1);
    }

    private static List<byte[]> records(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(ISO_8859_1)).toList();
    }

    private void editFiles(UnaryOperator<String> edit) {
        close();
        for (String name : disk.names()) {
            if (name.endsWith(".log")) {
                disk.bytes(name, edit.apply(text(disk.bytes(name))).getBytes(ISO_8859_1));
            }
        }
    }

    private void damageTheEnd() {
        editFiles(content -> content + "x".repeat(64));
    }

    @Test
    void the_log_has_exactly_the_records_of_its_owner() {
        state.append(records("one", "two"));
        assertThat(log().records().map(StateLogTest::text)).containsExactly("one", "two");

        assertThat(state.compact(records("three", "").stream())).isEqualTo("three".length());
        state.append(records("four"));

        assertThat(log().records().map(StateLogTest::text)).containsExactly("three", "", "four");
        assertThat(restart()).containsExactly("three", "", "four");
        assertThat(damage).isEmpty();
    }

    @Test
    void more_than_one_append_of_the_log_takes_is_written_in_order() {
        byte[] largest = new byte[Log.MAX_APPEND];

        state.append(List.of(new byte[1], largest, new byte[2]));

        assertThat(log().records().map(record -> record.length)).containsExactly(1, largest.length, 2);
    }

    @Test
    void a_torn_tail_is_no_damage() {
        for (int round = 0; round < 40; round++) {
            state.compact(records("kept").stream());
            // The write gets through, and its sync does not.
            disk.failSync(true);
            String torn = "t".repeat(3000);
            assertThatThrownBy(() -> state.append(records(torn))).isInstanceOf(StorageException.class);
            crash();

            assertThat(restart()).isIn(List.of("kept"), List.of("kept", torn));
            assertThat(damage).isEmpty();
            assertThat(state.isIncomplete()).isFalse();
        }
    }

    @Test
    void a_damaged_record_is_skipped_and_reported_until_a_compaction() {
        state.append(records("first", "second", "third"));
        editFiles(content -> content.replace("second", "sec0nd"));

        assertThat(restart()).containsExactly("first", "third");
        state.append(records("fourth"));
        assertThat(restart()).containsExactly("first", "third", "fourth");
        assertThat(damage).hasSize(1);
        assertThat(state.isIncomplete()).isTrue();

        state.compact(records("all").stream());
        assertThat(state.isIncomplete()).isFalse();
        assertThat(restart()).containsExactly("all");
        assertThat(damage).isEmpty();
    }

    @Test
    void a_record_that_its_owner_rejects_is_damaged() {
        state.append(records("1", "two", "3"));
        List<Integer> numbers = new ArrayList<>();

        assertThat(state.replay(record -> numbers.add(Integer.valueOf(text(record)))))
                .singleElement()
                .asString()
                .contains("two");
        assertThat(numbers).containsExactly(1, 3);
    }

    @Test
    void a_damaged_end_is_reported_and_takes_no_record_until_a_compaction() {
        state.append(records("first"));
        damageTheEnd();

        assertThat(restart()).containsExactly("first");
        assertThat(damage).singleElement().asString().contains("end of the log");
        assertThatThrownBy(() -> state.append(records("second"))).isInstanceOf(DamagedException.class);

        state.compact(records("all").stream());
        state.append(records("second"));
        assertThat(restart()).containsExactly("all", "second");
        assertThat(damage).isEmpty();
    }

    @Test
    void a_full_disk_loses_nothing_and_writes_resume_with_space() {
        state.append(records("first"));
        List<byte[]> large = List.of(new byte[600_000]);
        disk.room(0);

        assertThatThrownBy(() -> state.append(large)).isInstanceOf(StorageFullException.class);
        assertThatThrownBy(() -> state.compact(large.stream())).isInstanceOf(StorageFullException.class);
        assertThat(state.failure().orElseThrow()).contains("full");

        disk.room(Long.MAX_VALUE);
        state.append(records("second"));
        assertThat(state.failure()).isEmpty();
        assertThat(state.isIncomplete()).isTrue();
        assertThat(restart()).containsExactly("first", "second");
    }

    @Test
    void writes_resume_after_a_failed_sync() {
        state.append(records("first"));
        disk.failSync(true);
        assertThatThrownBy(() -> state.append(records("unsure"))).isInstanceOf(StorageException.class);
        disk.failSync(false);

        state.append(records("last"));

        assertThat(restart()).startsWith("first").endsWith("last");
    }

    @Test
    void a_crash_during_a_compaction_leaves_the_earlier_records_or_the_whole_snapshot() {
        List<String> earlier = List.of("one", "two");
        // Two batches, in two files.
        List<String> snapshot = List.of("a".repeat(900_000), "b".repeat(1_300_000));
        List<String> both = Stream.concat(earlier.stream(), snapshot.stream()).toList();
        state.append(records("one", "two"));
        close();
        PowerDisk before = disk;
        boolean finished = false;
        for (int calls = 0; !finished; calls++) {
            disk = before.copy();
            open = null;
            restart();
            disk.cutAfter(calls);
            try {
                state.compact(records(snapshot.toArray(String[]::new)).stream());
                finished = true;
            } catch (StorageException e) {
                assertThat(e).hasRootCauseInstanceOf(PowerDisk.PowerCut.class);
            }
            crash();

            List<String> found = restart();
            boolean isEarlier = found.size() >= earlier.size() && Collections.indexOfSubList(both, found) == 0;
            assertThat(found.equals(snapshot) || (isEarlier && !finished))
                    .as("after %d calls", calls)
                    .isTrue();
            assertThat(damage).isEmpty();
        }
    }

    @Test
    void a_log_is_mostly_obsolete_beyond_twice_its_state_also_after_a_restart() {
        byte[] value = new byte[300_000];
        state.append(List.of(value, value));
        assertThat(state.isMostlyObsolete(value.length)).isFalse();

        state.append(List.of(value));
        assertThat(state.isMostlyObsolete(value.length)).isTrue();
        restart();
        assertThat(state.isMostlyObsolete(value.length)).isTrue();

        state.compact(Stream.of(value));
        assertThat(state.isMostlyObsolete(value.length)).isFalse();
    }

    @Test
    void a_snapshot_may_be_read_from_the_log_itself() {
        state.append(List.of(new byte[700_000], new byte[700_001], new byte[1], new byte[700_002]));

        state.compact(log().records().filter(record -> record.length > 1));

        assertThat(log().records().map(record -> record.length)).containsExactly(700_000, 700_001, 700_002);
    }

    @Test
    void the_stream_of_records_passes_over_no_damage() {
        state.append(records("first", "second", "third"));
        editFiles(content -> content.replace("second", "sec0nd"));
        List<String> read = new ArrayList<>();

        assertThatThrownBy(() -> log().records().forEach(record -> read.add(text(record))))
                .isInstanceOf(DamagedException.class);
        assertThat(read).containsExactly("first");
    }

    @Test
    void a_saved_value_is_the_only_record_of_its_log() {
        var saved = new SavedValue(stores, "value", true);
        assertThat(saved.read(StateLogTest::text)).isEmpty();
        state.append(records("older", "old"));
        assertThat(saved.read(StateLogTest::text)).contains("old");

        saved.write("new".getBytes(ISO_8859_1));

        assertThat(restart()).containsExactly("new");
    }

    @Test
    void a_damaged_value_is_reported_and_not_replaced_by_an_earlier_one() {
        state.append(records("older", "newest"));
        editFiles(content -> content.replace("newest", "n3west"));
        var saved = new SavedValue(stores, "value", true);

        assertThat(saved.read(StateLogTest::text)).isEmpty();
        assertThat(saved.problem()).isPresent();
    }

    @Test
    void a_value_is_saved_over_damage() {
        state.append(records("newest"));
        editFiles(content -> content.replace("newest", "n3west"));
        damageTheEnd();
        var saved = new SavedValue(stores, "value", true);

        saved.write("again".getBytes(ISO_8859_1));

        assertThat(saved.read(StateLogTest::text)).contains("again");
        assertThat(saved.problem()).isEmpty();
    }
}
