package network.mycelium.mycorrhiza.core.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import network.mycelium.mycorrhiza.market.DailyHours;
import org.junit.jupiter.api.Test;

/// Berlin's clocks skip 02:00 to 03:00 on 29 March 2026, and repeat that hour on 25 October.
class HoursTest {
    private static final DailyHours NIGHTS = berlin("19:00-07:00");

    @Test
    void hours_cross_midnight_and_exclude_their_end() {
        assertFalse(Hours.isOpen(NIGHTS, at("06-01T16:59")));
        assertTrue(Hours.isOpen(NIGHTS, at("06-01T17:00")));
        assertTrue(Hours.isOpen(NIGHTS, at("06-02T04:59")));
        assertFalse(Hours.isOpen(NIGHTS, at("06-02T05:00")));
        assertEquals(window("06-01T06:30", "06-01T22:00"), Hours.window(berlin("08:30-24:00"), at("06-01T00:00")));
    }

    @Test
    void a_change_of_the_clocks_shortens_or_lengthens_a_night() {
        assertEquals(window("03-28T18:00", "03-29T05:00"), Hours.window(NIGHTS, at("03-29T02:00")));
        assertEquals(window("10-24T17:00", "10-25T06:00"), Hours.window(NIGHTS, at("10-25T02:00")));
    }

    @Test
    void a_skipped_time_takes_effect_at_the_change() {
        assertEquals(window("03-29T01:00", "03-29T02:00"), Hours.window(berlin("02:30-04:00"), at("03-29T00:00")));
        assertEquals(window("03-30T00:10", "03-30T00:50"), Hours.window(berlin("02:10-02:50"), at("03-29T00:00")));
    }

    @Test
    void a_repeated_time_takes_effect_once() {
        assertEquals(window("10-25T00:10", "10-25T00:50"), Hours.window(berlin("02:10-02:50"), at("10-25T00:00")));
        assertFalse(Hours.isOpen(berlin("02:10-02:50"), at("10-25T01:30")));
    }

    @Test
    void a_long_request_skips_the_short_night() {
        assertEquals(
                Optional.of(at("03-29T17:00")), Hours.earliestStart(NIGHTS, at("03-27T19:00"), Duration.ofHours(12)));
        assertEquals(Optional.empty(), Hours.earliestStart(NIGHTS, at("06-01T12:00"), Duration.ofHours(13)));
    }

    @Test
    void the_whole_day_has_no_break_at_midnight() {
        Instant now = at("03-28T12:00");
        assertEquals(Optional.of(now), Hours.earliestStart(berlin("00:00-24:00"), now, Duration.ofDays(365)));
    }

    private static DailyHours berlin(String text) {
        return DailyHours.parse(text, ZoneId.of("Europe/Berlin"));
    }

    private static Window window(String start, String end) {
        return new Window(at(start), at(end));
    }

    private static Instant at(String utc) {
        return Instant.parse("2026-" + utc + ":00Z");
    }
}
