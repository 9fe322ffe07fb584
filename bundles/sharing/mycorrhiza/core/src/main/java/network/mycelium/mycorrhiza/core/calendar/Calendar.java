package network.mycelium.mycorrhiza.core.calendar;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.DailyHours;

/// The free capacity of one offer from an instant on, to the millisecond. Not thread-safe.
public final class Calendar {
    /// Capacity that stays free without a break, from the calendar's start until the next limit.
    ///
    /// @param afterMillis the limit applies to a grant that starts now and lasts longer than this
    public record Limit(long afterMillis, Amounts free) {}

    private final DailyHours hours;
    private final long now;

    /// Each entry is in effect until the next one.
    private final NavigableMap<Long, Amounts> free = new TreeMap<>();

    /// A calendar without bookings.
    public Calendar(Amounts capacity, DailyHours hours, Instant now) {
        this.hours = hours;
        this.now = now.toEpochMilli();
        free.put(this.now, capacity);
    }

    /// Takes amounts for a window. Nothing is left of a resource that is overbooked, as after an owner lowered an
    /// offer.
    public void book(Amounts amounts, Window window) {
        long start = Math.max(now, window.start().toEpochMilli());
        long end = window.end().toEpochMilli();
        if (end > start) {
            free.put(start, free.floorEntry(start).getValue());
            free.put(end, free.floorEntry(end).getValue());
            free.subMap(start, end).replaceAll((_, left) -> left.minus(amounts));
        }
    }

    /// The earliest window within the hours in which the amounts are free.
    ///
    /// @return empty if the amounts exceed the capacity, or the duration exceeds the daily hours
    public Optional<Window> earliest(Amounts amounts, Duration duration) {
        Duration length = Duration.ofMillis(duration.toMillis());
        Long from = amounts.fitsIn(free.lastEntry().getValue()) ? now : null;
        while (from != null) {
            Optional<Window> window = Hours.earliestStart(hours, Instant.ofEpochMilli(from), length)
                    .map(start -> new Window(start, start.plus(length)));
            Optional<Long> conflict = window.flatMap(candidate -> lastConflict(amounts, candidate));
            if (conflict.isEmpty()) {
                return window;
            }
            from = free.higherKey(conflict.orElseThrow());
        }
        return Optional.empty();
    }

    /// What grants that start now may use together. The first limit applies to all; each further one is lower.
    public List<Limit> limits() {
        Window open = Hours.window(hours, Instant.ofEpochMilli(now));
        if (open.start().toEpochMilli() > now) {
            return List.of(new Limit(0, Amounts.NONE));
        }
        long close = open.end().toEpochMilli();
        List<Limit> limits = new ArrayList<>();
        limits.add(new Limit(0, free.firstEntry().getValue()));
        free.subMap(now, false, close, false).forEach((at, left) -> {
            Amounts before = limits.getLast().free();
            if (!before.fitsIn(left)) {
                limits.add(new Limit(at - now, before.min(left)));
            }
        });
        if (!hours.isAlways()) {
            limits.add(new Limit(close - now, Amounts.NONE));
        }
        return limits;
    }

    /// When a booking next starts or ends, or the hours next start.
    public Optional<Instant> nextChange() {
        Optional<Instant> booking = Optional.ofNullable(free.higherKey(now)).map(Instant::ofEpochMilli);
        if (hours.isAlways()) {
            return booking;
        }
        Window window = Hours.window(hours, Instant.ofEpochMilli(now));
        Instant opening = (window.start().toEpochMilli() > now ? window : Hours.window(hours, window.end())).start();
        return booking.filter(opening::isAfter).or(() -> Optional.of(opening));
    }

    private Optional<Long> lastConflict(Amounts amounts, Window window) {
        long first = free.floorKey(window.start().toEpochMilli());
        for (var step : free.subMap(first, true, window.end().toEpochMilli(), false)
                .descendingMap()
                .entrySet()) {
            if (!amounts.fitsIn(step.getValue())) {
                return Optional.of(step.getKey());
            }
        }
        return Optional.empty();
    }
}
