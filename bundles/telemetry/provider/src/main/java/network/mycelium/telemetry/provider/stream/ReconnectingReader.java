package network.mycelium.telemetry.provider.stream;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.support.rate.Backoff;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamReader;

/// Waits for a member that is unreachable, instead of failing. Not thread-safe.
final class ReconnectingReader {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(4));

    private final StreamReader reader;
    private final Consumer<String> notes;
    private Duration delay = Duration.ZERO;

    /// @param notes gets one note for each outage
    ReconnectingReader(StreamReader reader, Consumer<String> notes) {
        this.reader = reader;
        this.notes = notes;
    }

    /// Returns an empty batch while the member is unreachable.
    StreamBatch next(Duration timeout) throws InterruptedException {
        if (delay.isPositive()) {
            Thread.sleep(delay);
        }
        try {
            StreamBatch batch = reader.next(timeout);
            delay = Duration.ZERO;
            return batch;
        } catch (StreamException e) {
            if (e.kind() != StreamException.Kind.UNREACHABLE) {
                throw e;
            }
            if (delay.isZero()) {
                notes.accept("%s Retrying from offset %d.".formatted(e.getMessage(), reader.offset()));
            }
            delay = BACKOFF.next(delay);
            return new StreamBatch(reader.offset(), 0, List.of(), reader.offset());
        }
    }
}
