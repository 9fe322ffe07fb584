package network.mycelium.telemetry.core.stream;

import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.telemetry.core.wire.StreamEntry;
import network.mycelium.telemetry.core.wire.StreamError;
import network.mycelium.telemetry.core.wire.StreamResponse;
import network.mycelium.telemetry.core.wire.StreamSettings;
import network.mycelium.telemetry.core.wire.StreamState;
import network.mycelium.telemetry.stream.Priority;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamMessage;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.Streams;

/// Converts between the API and the formats of `streams.proto`. Invalid input causes an `IllegalArgumentException`.
public final class StreamCodec {
    /// The bytes of a stored record before its payload.
    public static final int HEADER = Long.BYTES;

    private StreamCodec() {}

    public static byte[] record(long time, byte[] payload) {
        return ByteBuffer.allocate(HEADER + payload.length)
                .putLong(time)
                .put(payload)
                .array();
    }

    public static StreamMessage message(long offset, byte[] record) {
        return new StreamMessage(
                offset, ByteBuffer.wrap(record).getLong(), Arrays.copyOfRange(record, HEADER, record.length));
    }

    public static StreamSettings settings(StreamOptions options) {
        return StreamSettings.newBuilder()
                .setPriority(StreamSettings.Priority.valueOf(options.priority().name()))
                .setMaxBytes(options.maxBytes())
                .setMaxAgeMillis(options.maxAge().toMillis())
                .build();
    }

    public static StreamOptions options(StreamSettings settings) {
        Priority priority = settings.getPriority() == StreamSettings.Priority.UNRECOGNIZED
                ? Priority.NORMAL
                : Priority.valueOf(settings.getPriority().name());
        return new StreamOptions(priority, settings.getMaxBytes(), Duration.ofMillis(settings.getMaxAgeMillis()));
    }

    public static StreamState state(StreamInfo info) {
        return StreamState.newBuilder()
                .setName(info.name())
                .setSettings(settings(info.options()))
                .setFirst(info.first())
                .setEnd(info.end())
                .setBytes(info.bytes())
                .setProblem(info.problem())
                .build();
    }

    public static StreamInfo info(StreamState state) {
        return new StreamInfo(
                state.getName(),
                options(state.getSettings()),
                state.getFirst(),
                state.getEnd(),
                state.getBytes(),
                state.getProblem());
    }

    public static StreamResponse response(StreamBatch batch) {
        var response = StreamResponse.newBuilder().setMissed(batch.missed()).setEnd(batch.end());
        for (StreamMessage message : batch.messages()) {
            response.addEntries(StreamEntry.newBuilder()
                    .setTime(message.time())
                    .setPayload(UnsafeByteOperations.unsafeWrap(message.payload())));
        }
        return response.build();
    }

    /// @param from the offset that was requested
    public static StreamBatch batch(long from, StreamResponse response) {
        long missed = response.getMissed();
        long end = response.getEnd();
        if (missed < 0 || end < from || missed > end - from - response.getEntriesCount()) {
            throw new IllegalArgumentException("the offsets of a response exceed the end of the stream");
        }
        List<StreamMessage> messages = new ArrayList<>(response.getEntriesCount());
        for (StreamEntry entry : response.getEntriesList()) {
            if (entry.getPayload().size() > Streams.MAX_PAYLOAD) {
                throw new IllegalArgumentException("a message exceeds the size limit");
            }
            messages.add(new StreamMessage(
                    from + missed + messages.size(),
                    entry.getTime(),
                    entry.getPayload().toByteArray()));
        }
        return new StreamBatch(from, missed, messages, end);
    }

    public static StreamResponse response(StreamException failure) {
        // For the client, a server that stops is one that restarts.
        Kind kind = failure.kind() == Kind.CLOSED ? Kind.UNREACHABLE : failure.kind();
        return StreamResponse.newBuilder()
                .setError(StreamError.newBuilder()
                        .setKind(StreamError.Kind.valueOf(kind.name()))
                        .setMessage(failure.getMessage()))
                .build();
    }

    public static StreamException failure(String node, StreamError error) {
        Kind kind = error.getKind() == StreamError.Kind.UNRECOGNIZED
                ? Kind.UNREACHABLE
                : Kind.valueOf(error.getKind().name());
        return new StreamException(kind, node + ": " + error.getMessage());
    }
}
