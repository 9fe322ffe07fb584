package network.mycelium.spores.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import java.util.TreeMap;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class EntryLogTest {
    private static Entry entry(long index, long term) {
        return new Entry(index, term, Kind.COMMAND, new byte[(int) index % 7]);
    }

    private static Snapshot snapshot(long index, long term) {
        return new Snapshot(index, term, Configuration.NONE, new byte[0]);
    }

    private static EntryLog log(long... terms) {
        var log = new EntryLog(snapshot(0, 0));
        for (int i = 0; i < terms.length; i++) {
            log.put(entry(i + 1, terms[i]));
        }
        return log;
    }

    @Test
    void it_holds_what_a_map_would_hold() {
        long seed = Seeds.first();
        var random = new Random(seed);
        var log = log();
        var model = new TreeMap<Long, Entry>();
        long before = 0;
        for (int step = 0; step < 20_000; step++) {
            long last = before + model.size();
            if (random.nextInt(20) == 0 && !model.isEmpty()) {
                before += random.nextInt(model.size() + 1);
                model.headMap(before, true).clear();
                log.dropUpTo(before);
            } else {
                long index = Math.max(before + 1, last + 1 - random.nextInt(3));
                Entry entry = entry(index, random.nextInt(3));
                boolean there = model.containsKey(index) && model.get(index).term() == entry.term();
                assertThat(log.put(entry)).isEqualTo(!there);
                if (!there) {
                    model.tailMap(index, true).clear();
                    model.put(index, entry);
                }
            }
            assertThat(log.last()).isEqualTo(before + model.size());
            assertThat(log.bytes())
                    .isEqualTo(model.values().stream().mapToLong(Entry::size).sum());
        }
        assertThat(log.from(log.first(), Integer.MAX_VALUE)).containsExactlyElementsOf(model.values());
    }

    @Test
    void a_gap_is_refused() {
        assertThatThrownBy(() -> log(1, 1).put(entry(4, 1))).hasMessage("entry 4 does not follow 2");
    }

    @Test
    void reading_gives_at_least_one_entry_and_else_keeps_to_the_bytes() {
        EntryLog log = log(1, 1, 1);
        assertThat(log.from(1, 1)).hasSize(1);
        assertThat(log.from(1, 2 * Entry.OVERHEAD + 3)).hasSize(2);
        assertThat(log.from(4, 100)).isEmpty();
    }

    @Test
    void two_logs_may_agree_before_a_later_term() {
        EntryLog log = log(1, 1, 2, 5, 5);
        assertThat(log.agreement(5, 3)).isEqualTo(3);
        assertThat(log.agreement(9, 9)).isEqualTo(5);
        assertThat(log.agreement(2, 0)).isZero();
    }

    @Test
    void a_snapshot_keeps_what_follows_it_only_if_it_fits() {
        EntryLog fits = log(1, 1, 2, 2);
        fits.restore(snapshot(3, 2));
        assertThat(fits.last()).isEqualTo(4);
        assertThat(fits.term(3)).isEqualTo(2);
        assertThat(fits.term(2)).isEqualTo(-1);
        EntryLog differs = log(1, 1, 1, 1);
        differs.restore(snapshot(3, 2));
        assertThat(differs.last()).isEqualTo(3);
        assertThat(differs.bytes()).isZero();
    }
}
