package network.mycelium.telemetry.provider.stream;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.core.wire.StreamList;
import network.mycelium.telemetry.core.wire.StreamRead;
import network.mycelium.telemetry.core.wire.StreamReceipt;
import network.mycelium.telemetry.core.wire.StreamRequest;
import network.mycelium.telemetry.core.wire.StreamResponse;
import network.mycelium.telemetry.core.wire.StreamSeek;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.wire.Delimited;

/// Reads the streams of another member over one libp2p stream, which it opens again after a failure.
final class StreamClient implements StreamSource {
    private static final byte[] RECEIPT = StreamRequest.newBuilder()
            .setReceipt(StreamReceipt.getDefaultInstance())
            .build()
            .toByteArray();

    private final Host host;
    private final PeerId peer;
    private final String node;
    /// Null while there is none.
    private volatile Stream stream;

    private volatile boolean closed;

    /// @param node names the peer in errors
    StreamClient(Host host, PeerId peer, String node) {
        this.host = host;
        this.peer = peer;
        this.node = node;
    }

    @Override
    public List<StreamInfo> list() {
        return call(
                StreamRequest.newBuilder().setList(StreamList.getDefaultInstance()),
                response -> response.getStreamsList().stream()
                        .map(StreamCodec::info)
                        .toList());
    }

    @Override
    public long seek(String name, long offset) {
        var seek = StreamSeek.newBuilder().setName(name).setOffset(offset);
        return call(StreamRequest.newBuilder().setSeek(seek), StreamResponse::getOffset);
    }

    @Override
    public StreamBatch read(String name, long offset, Duration wait) {
        var read = StreamRead.newBuilder().setName(name).setOffset(offset).setWaitMillis((int) wait.toMillis());
        return call(StreamRequest.newBuilder().setRead(read), response -> StreamCodec.batch(offset, response));
    }

    private <T> T call(StreamRequest.Builder request, Function<StreamResponse, T> decoder) {
        try {
            StreamResponse response = exchangeOrRetry(request.build());
            if (response.hasError()) {
                disconnect();
                throw StreamCodec.failure(node, response.getError());
            }
            return decoder.apply(response);
        } catch (IOException | IllegalArgumentException e) {
            disconnect();
            throw new StreamException(
                    Kind.UNREACHABLE,
                    "The streams of %s are unreachable (%s). Check that it is up and runs the component telemetry."
                            .formatted(node, e.getMessage()),
                    e);
        }
    }

    /// The server closes a libp2p stream that was idle, which is no failure.
    private StreamResponse exchangeOrRetry(StreamRequest request) throws IOException {
        boolean reused = stream != null;
        try {
            return exchange(request);
        } catch (IOException e) {
            if (!reused
                    || e instanceof InterruptedIOException
                    || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            disconnect();
            return exchange(request);
        }
    }

    private StreamResponse exchange(StreamRequest request) throws IOException {
        Stream open = stream;
        if (open == null && !closed) {
            open = host.open(peer, StreamProtocol.ID);
            open.timeout(StreamProtocol.TIMEOUT.plus(StreamProtocol.MAX_WAIT));
            stream = open;
        }
        if (closed) {
            throw new IOException("the reader is closed");
        }
        Delimited.write(open, request.toByteArray());
        StreamResponse response =
                StreamProtocol.RESPONSES.parse(Delimited.read(open.input(), StreamProtocol.MAX_RESPONSE));
        if (response.getEntriesCount() > 0) {
            Delimited.write(open, RECEIPT);
        }
        return response;
    }

    private void disconnect() {
        Stream open = stream;
        stream = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        disconnect();
    }
}
