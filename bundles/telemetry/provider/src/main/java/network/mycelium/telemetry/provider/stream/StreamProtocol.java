package network.mycelium.telemetry.provider.stream;

import java.time.Duration;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.core.stream.SendWindows;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.core.wire.StreamRequest;
import network.mycelium.telemetry.core.wire.StreamResponse;

/// What both sides of `/mycelium/stream/1` agree on. `streams.proto` describes the messages.
final class StreamProtocol {
    static final String ID = "/mycelium/stream/1";
    static final int MAX_REQUEST = 1 << 10;
    static final int MAX_RESPONSE = 2 << 20;
    static final Duration MAX_WAIT = Duration.ofSeconds(10);
    /// For each read and write, in addition to the wait that a request asks for.
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    static final StrictParser<StreamRequest> REQUESTS =
            new StrictParser<>(StreamRequest.getDescriptor(), StreamRequest.parser());
    static final StrictParser<StreamResponse> RESPONSES = new StrictParser<>(
                    StreamResponse.getDescriptor(), StreamResponse.parser())
            .limit(StreamResponse.getDescriptor(), "streams", 1024)
            .limit(StreamResponse.getDescriptor(), "entries", SendWindows.FULL / StreamCodec.HEADER);

    private StreamProtocol() {}

    static Duration limited(Duration wait) {
        if (wait.isNegative()) {
            return Duration.ZERO;
        }
        return wait.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : wait;
    }
}
