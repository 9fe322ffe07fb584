package network.mycelium.mycorrhiza.core.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class CalendarTest {
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    private static final int HORIZON = 120;

    @Test
    void earliest_windows_and_limits_agree_with_a_table_of_hours() {
        Seeds.each(300, seed -> {
            var random = new Random(seed * 7919);
            var hours = new DailyHours(
                    LocalTime.of(6 * random.nextInt(4), 0), LocalTime.of(6 * random.nextInt(4), 0), ZoneOffset.UTC);
            var calendar = new Calendar(Amounts.of(4, 0), hours, NOW);
            int[] free = IntStream.range(0, HORIZON)
                    .map(hour -> Hours.isOpen(hours, at(hour)) ? 4 : 0)
                    .toArray();
            for (int k = 0; k < 6; k++) {
                int start = random.nextInt(40) - 5;
                int end = start + random.nextInt(12);
                int taken = 1 + random.nextInt(3);
                calendar.book(Amounts.of(taken, 0), new Window(at(start), at(end)));
                IntStream.range(Math.max(0, start), end).forEach(hour -> free[hour] -= taken);
            }
            int cpus = 1 + random.nextInt(5);
            int length = 1 + random.nextInt(14);
            Amounts amounts = Amounts.of(cpus, 0);
            Duration duration = Duration.ofHours(length);
            Optional<Instant> expected = IntStream.range(0, HORIZON - length)
                    .filter(start -> IntStream.range(start, start + length).allMatch(hour -> free[hour] >= cpus))
                    .mapToObj(CalendarTest::at)
                    .findFirst();
            assertEquals(expected, calendar.earliest(amounts, duration).map(Window::start));
            assertEquals(
                    expected.equals(Optional.of(NOW)),
                    calendar.limits().stream()
                            .filter(limit -> limit.afterMillis() < duration.toMillis())
                            .allMatch(limit -> amounts.fitsIn(limit.free())));
        });
    }

    @Test
    void the_next_change_is_the_earlier_of_a_booking_and_the_next_opening() {
        assertEquals(Optional.empty(), new Calendar(Amounts.of(1, 0), DailyHours.ALWAYS, NOW).nextChange());
        var calendar = new Calendar(Amounts.of(1, 0), DailyHours.parse("19:00-07:00", ZoneOffset.UTC), NOW);
        assertEquals(Optional.of(at(19)), calendar.nextChange());
        calendar.book(Amounts.of(1, 0), new Window(at(-1), at(2)));
        assertEquals(Optional.of(at(2)), calendar.nextChange());
    }

    @Test
    void a_window_cannot_end_before_it_starts() {
        assertThrows(IllegalArgumentException.class, () -> new Window(at(1), NOW));
    }

    private static Instant at(int hour) {
        return NOW.plus(Duration.ofHours(hour));
    }
}
