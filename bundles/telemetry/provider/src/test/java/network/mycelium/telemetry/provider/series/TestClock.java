package network.mycelium.telemetry.provider.series;

import java.time.Instant;
import java.time.InstantSource;

/// A clock that the test sets.
final class TestClock implements InstantSource {
    long millis = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis);
    }
}
