package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import network.mycelium.federation.provider.stream.BridgeStream;

/// Copies between two streams in both directions. An idle direction holds 1 KiB, and a busy one borrows a large buffer.
/// Thread-safe.
final class Splice {
    private static final int SMALL = 1 << 10;
    private static final int LARGE = 128 << 10;

    /// 16 MiB for all streams of the bridge. Further ones copy in small steps.
    private final Semaphore largeBuffers = new Semaphore(128);

    /// Returns when both directions have ended. An error on one stream resets both.
    void join(BridgeStream one, BridgeStream other) {
        Thread back = Thread.ofVirtual().name("federation-splice").start(() -> copy(other, one));
        copy(one, other);
        try {
            back.join();
            one.close();
            other.close();
        } catch (InterruptedException e) {
            one.reset();
            other.reset();
            Thread.currentThread().interrupt();
        }
    }

    private void copy(BridgeStream from, BridgeStream to) {
        byte[] small = new byte[SMALL];
        try {
            for (int count; (count = from.read(small, 0, SMALL)) >= 0; ) {
                to.write(small, 0, count);
                if (count == SMALL && largeBuffers.tryAcquire()) {
                    copyBulk(from, to);
                }
            }
            to.closeWrite();
        } catch (IOException e) {
            // Each end learns of it by its own stream.
            from.reset();
            to.reset();
        }
    }

    private void copyBulk(BridgeStream from, BridgeStream to) throws IOException {
        try {
            byte[] large = new byte[LARGE];
            // One short read can be the rest of a frame, but two in a row are small messages.
            for (int count, shortReads = 0; shortReads < 2 && (count = from.read(large, 0, LARGE)) >= 0; ) {
                to.write(large, 0, count);
                shortReads = count < SMALL ? shortReads + 1 : 0;
            }
        } finally {
            largeBuffers.release();
        }
    }
}
