package network.mycelium.ram.provider.memory;

import static network.mycelium.ram.provider.memory.DirtyPages.PAGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import network.mycelium.ram.core.message.Content.Run;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class HotPagesTest {
    private static final int PAGES = 1_024;

    /// The pages that the kernel has unprotected.
    private final BitSet written = new BitSet();

    private final HotPages pages = new HotPages((long) PAGES * PAGE, this::scan);
    private int faults;

    private List<Run> scan(long from, long to) {
        int limit = (int) (to / PAGE);
        List<Run> runs = new ArrayList<>();
        for (int at; (at = written.nextSetBit((int) (from / PAGE))) >= 0 && at < limit; ) {
            int end = Math.min(limit, written.nextClearBit(at));
            runs.add(new Run((long) at * PAGE, (long) (end - at) * PAGE));
            written.clear(at, end);
        }
        return runs;
    }

    private void write(int from, int to) {
        faults += to - from - written.get(from, to).cardinality();
        written.set(from, to);
    }

    private static BitSet set(List<Run> runs) {
        var set = new BitSet();
        runs.forEach(run -> set.set((int) (run.offset() / PAGE), (int) ((run.offset() + run.length()) / PAGE)));
        return set;
    }

    @Test
    void no_write_is_missed_and_no_page_is_reported_twice() throws IOException {
        var random = new Random(Seeds.first());
        int hot = 0;
        for (int checkpoint = 0; checkpoint < 2_000; checkpoint++) {
            hot = random.nextInt(20) == 0 ? random.nextInt(PAGES - 200) : hot;
            var expected = new BitSet();
            expected.set(hot, hot + random.nextInt(200));
            random.ints(10, 0, PAGES).forEach(expected::set);
            expected.stream().forEach(page -> write(page, page + 1));

            List<Run> runs = random.nextInt(30) == 0 ? pages.takeExactly() : pages.take();

            assertThat(runs).isSortedAccordingTo(Comparator.comparingLong(Run::offset));
            assertThat(runs.stream().mapToLong(Run::length).sum())
                    .isEqualTo((long) set(runs).cardinality() * PAGE);
            expected.andNot(set(runs));
            assertThat(expected).isEqualTo(new BitSet());
        }
    }

    @Test
    void a_hot_range_rarely_faults_and_is_no_longer_reported_once_it_has_cooled() throws IOException {
        for (int checkpoint = 0; checkpoint < 100; checkpoint++) {
            write(100, 300);
            pages.take();
        }
        assertThat(faults).isLessThan(100 * 200 / 5);

        for (int checkpoint = 0; checkpoint <= HotPages.UNTRACKED; checkpoint++) {
            pages.take();
        }
        assertThat(pages.take()).isEmpty();
    }
}
