package network.mycelium.telemetry.provider.stream;

import java.time.Duration;
import java.util.List;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamInfo;

/// The streams of one node, for one reader. Any thread may close it.
interface StreamSource extends AutoCloseable {
    List<StreamInfo> list();

    /// Returns the offset at which a reader starts.
    long seek(String name, long offset);

    StreamBatch read(String name, long offset, Duration wait) throws InterruptedException;

    @Override
    void close();

    /// This node's own streams.
    record Local(LocalStreams streams, StreamMetrics metrics) implements StreamSource {
        private static final int BATCH = 64 << 10;

        @Override
        public List<StreamInfo> list() {
            return streams.list();
        }

        @Override
        public long seek(String name, long offset) {
            return streams.get(name).seek(offset);
        }

        @Override
        public StreamBatch read(String name, long offset, Duration wait) throws InterruptedException {
            StreamLog log = streams.get(name);
            log.await(offset, wait);
            return metrics.count(log.read(offset, BATCH));
        }

        @Override
        public void close() {}
    }
}
