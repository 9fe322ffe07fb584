package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;

/// A stream between two bridges, under the limits of its agreement.
final class GuardedStream implements BridgeStream {
    final Session session;
    final boolean inbound;
    final Operation operation;
    final byte[] request;

    private final Stream stream;
    private final StreamGuard guard;
    private final CountDownLatch ended = new CountDownLatch(1);

    GuardedStream(StreamGuard guard, Session session, Stream stream, boolean inbound, Operation op, byte[] request) {
        this.guard = guard;
        this.session = session;
        this.stream = stream.trafficClass(op == Operation.BLOCKS ? TrafficClass.BULK : TrafficClass.DEFAULT);
        this.inbound = inbound;
        this.operation = op;
        this.request = request;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = stream.read(buffer, offset, guard.in.portion(length));
        if (count > 0) {
            pause(guard.in.take(count));
        }
        return count;
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = guard.out.portion(length - done);
            pause(guard.out.take(count));
            stream.write(buffer, offset + done, count);
            done += count;
        }
    }

    private void pause(long nanos) throws IOException {
        try {
            if (nanos > 0 && ended.await(nanos, TimeUnit.NANOSECONDS)) {
                throw new Libp2pException(Libp2pException.Kind.RESET, "The stream was reset");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for bandwidth");
        }
    }

    @Override
    public void closeWrite() throws IOException {
        stream.closeWrite();
    }

    @Override
    public void close() {
        end();
        stream.close();
    }

    @Override
    public void reset() {
        end();
        stream.reset();
    }

    private void end() {
        ended.countDown();
        guard.release(this);
    }

    @Override
    public void timeout(Duration limit) {
        stream.timeout(limit);
    }
}
