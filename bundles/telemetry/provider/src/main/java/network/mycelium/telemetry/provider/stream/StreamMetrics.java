package network.mycelium.telemetry.provider.stream;

import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.telemetry.stream.StreamBatch;

/// The counters of this node's streams.
final class StreamMetrics {
    final Metrics all = new Metrics();
    final Counter published =
            all.counter("mycelium_stream_published_messages_total", "Messages that were stored in streams.");
    final Counter publishedBytes =
            all.counter("mycelium_stream_published_bytes_total", "Payload bytes that were stored in streams.");
    final Counter failures = all.counter(
            "mycelium_stream_failed_messages_total", "Messages that a storage failure kept out of streams.");

    private final Counter read =
            all.counter("mycelium_stream_read_messages_total", "Messages that were read from this node's streams.");
    private final Counter missed = all.counter(
            "mycelium_stream_missed_messages_total", "Messages that were deleted or damaged when a reader asked.");

    StreamBatch count(StreamBatch batch) {
        read.add(batch.messages().size());
        missed.add(batch.missed());
        return batch;
    }
}
