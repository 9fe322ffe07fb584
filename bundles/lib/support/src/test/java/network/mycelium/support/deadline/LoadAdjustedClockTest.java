package network.mycelium.support.deadline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.support.deadline.LoadAdjustedClock.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadAdjustedClockTest {
    private static final long MILLI = 1_000_000;

    private final AtomicLong now = new AtomicLong(-7 * MILLI);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "idle, 0, 0, 1000",
        "one thread computes, 1000, 0, 1000",
        "a quota of a tenth, 100, 900, 100",
        "many threads share that quota, 100, 9000, 100",
        "more threads than CPUs, 2000, 2000, 1000",
        "a short wait for a CPU, 10, 200, 800"
    })
    void a_second_counts_as_far_as_the_process_could_use_it(String load, long running, long waiting, long counted) {
        var clock = new LoadAdjustedClock(now::get, () -> Optional.of(new Usage(running * MILLI, waiting * MILLI)));
        now.addAndGet(1000 * MILLI);
        assertThat(clock.getAsLong()).as(load).isEqualTo(counted * MILLI);
    }

    @Test
    void without_statistics_all_time_counts() {
        var clock = new LoadAdjustedClock(now::get, Optional::empty);
        now.addAndGet(3000 * MILLI);
        assertThat(clock.getAsLong()).isEqualTo(3000 * MILLI);
    }

    @Test
    void it_never_runs_backwards() {
        var clock = new LoadAdjustedClock(now::get, () -> Optional.of(new Usage(MILLI, 5000 * MILLI)));
        now.addAndGet(400 * MILLI);
        long before = clock.getAsLong();
        now.addAndGet(400 * MILLI);
        assertThat(clock.getAsLong()).isEqualTo(before);
    }

    @Test
    void threads_that_end_or_begin_between_two_samples_falsify_nothing(@TempDir Path tasks) throws IOException {
        var statistics = new SchedulerStatistics(tasks.toFile());
        thread(tasks, "1", "100 1000 3\n");
        thread(tasks, "2", "5000 9000 8\n");
        assertThat(statistics.sinceLastCall()).isEmpty();

        thread(tasks, "1", "110 1200 4\n");
        Files.delete(tasks.resolve("2/schedstat"));
        thread(tasks, "3", "1 30 1\n");
        assertThat(statistics.sinceLastCall()).contains(new Usage(11, 230));
    }

    private static void thread(Path tasks, String id, String statistics) throws IOException {
        Files.writeString(Files.createDirectories(tasks.resolve(id)).resolve("schedstat"), statistics);
    }
}
