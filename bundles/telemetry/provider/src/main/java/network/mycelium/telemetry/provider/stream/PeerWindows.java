package network.mycelium.telemetry.provider.stream;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntFunction;
import network.mycelium.telemetry.core.stream.SendWindows;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.stream.Priority;
import network.mycelium.telemetry.stream.StreamBatch;

/// Makes the readers of one peer wait for space in their [SendWindows]. Readers of one priority take turns. A batch is
/// read only when it may be sent, which also limits the memory that a peer holds. Thread-safe.
final class PeerWindows {
    private final SendWindows windows = new SendWindows(System::nanoTime);
    private final Map<Priority, ReentrantLock> turns = new EnumMap<>(Priority.class);

    /// A batch that counts against its window until it is closed.
    final class Transfer implements AutoCloseable {
        final StreamBatch batch;

        private final Priority priority;
        private final int bytes;
        private final boolean backlog;

        private Transfer(Priority priority, StreamBatch batch) {
            this.priority = priority;
            this.batch = batch;
            bytes = batch.messages().stream()
                    .mapToInt(message -> StreamCodec.HEADER + message.payload().length)
                    .sum();
            backlog = batch.next() < batch.end();
        }

        @Override
        public void close() {
            received(this);
        }
    }

    PeerWindows() {
        for (Priority priority : Priority.values()) {
            turns.put(priority, new ReentrantLock(true));
        }
    }

    /// @param read reads a batch of about that many bytes
    Transfer begin(Priority priority, IntFunction<StreamBatch> read) throws InterruptedException {
        ReentrantLock turn = turns.get(priority);
        turn.lockInterruptibly();
        try {
            return sent(new Transfer(priority, read.apply(awaitSpace(priority))));
        } finally {
            turn.unlock();
        }
    }

    private synchronized int awaitSpace(Priority priority) throws InterruptedException {
        while (true) {
            int available = windows.available(priority);
            if (available > 0) {
                return available;
            }
            wait();
        }
    }

    private synchronized Transfer sent(Transfer transfer) {
        windows.sent(transfer.priority, transfer.bytes, transfer.backlog);
        return transfer;
    }

    private synchronized void received(Transfer transfer) {
        windows.received(transfer.priority, transfer.bytes, transfer.backlog);
        notifyAll();
    }
}
