package network.mycelium.telemetry.core.stream;

import java.time.Duration;
import java.util.function.LongSupplier;
import network.mycelium.telemetry.stream.Priority;

/// Divides the connection to one peer among the priorities. Each priority has its own window of bytes that were sent
/// and are not yet received, so none starves. A window shrinks to a quarter for each level that the most urgent stream
/// with a backlog is above it. Not thread-safe.
public final class SendWindows {
    public static final int FULL = 256 << 10;
    /// Covers the time between a reader's receipt and its next request.
    static final Duration LINGER = Duration.ofMillis(250);

    private static final int LEVELS = Priority.values().length;

    private final LongSupplier nanos;
    private final Lane[] lanes = new Lane[LEVELS];

    private static final class Lane {
        int inFlight;
        int backloggedBatches;
        long busyUntil;
    }

    public SendWindows(LongSupplier nanos) {
        this.nanos = nanos;
        for (int level = 0; level < LEVELS; level++) {
            lanes[level] = new Lane();
            lanes[level].busyUntil = nanos.getAsLong();
        }
    }

    /// The bytes that a stream may send now. With zero, it waits for a receipt of its own priority.
    public int available(Priority priority) {
        int own = level(priority);
        long now = nanos.getAsLong();
        int top = LEVELS - 1;
        while (top > own && lanes[top].backloggedBatches == 0 && lanes[top].busyUntil - now <= 0) {
            top--;
        }
        return Math.max(0, (FULL >> 2 * (top - own)) - lanes[own].inFlight);
    }

    /// @param backlog whether the stream has more messages than the batch
    public void sent(Priority priority, int bytes, boolean backlog) {
        Lane lane = lanes[level(priority)];
        lane.inFlight += bytes;
        lane.backloggedBatches += backlog ? 1 : 0;
    }

    /// Takes the arguments of the matching [#sent].
    public void received(Priority priority, int bytes, boolean backlog) {
        Lane lane = lanes[level(priority)];
        lane.inFlight -= bytes;
        if (backlog) {
            lane.backloggedBatches--;
            lane.busyUntil = nanos.getAsLong() + LINGER.toNanos();
        }
    }

    private static int level(Priority priority) {
        return switch (priority) {
            case LOW -> 0;
            case NORMAL -> 1;
            case HIGH -> 2;
            case CRITICAL -> 3;
        };
    }
}
