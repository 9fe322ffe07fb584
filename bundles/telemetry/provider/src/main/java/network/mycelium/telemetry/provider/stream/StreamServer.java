package network.mycelium.telemetry.provider.stream;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.telemetry.core.stream.StreamCodec;
import network.mycelium.telemetry.core.wire.StreamRead;
import network.mycelium.telemetry.core.wire.StreamRequest;
import network.mycelium.telemetry.core.wire.StreamResponse;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Serves this node's streams to members.
final class StreamServer implements ProtocolHandler {
    static final int READERS_PER_PEER = 64;

    private static final int READERS = 512;
    /// A reader that pauses for longer opens another libp2p stream.
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final LocalStreams local;
    private final NetworkIdentity identity;
    private final StreamMetrics metrics;
    private final CallerSlots slots = new CallerSlots(READERS, READERS_PER_PEER, 0);
    private final Map<PeerId, Shared> peers = new HashMap<>();

    private record Shared(PeerWindows windows, int readers) {}

    StreamServer(LocalStreams local, NetworkIdentity identity, StreamMetrics metrics) {
        this.local = local;
        this.identity = identity;
        this.metrics = metrics;
    }

    int readers() {
        return slots.inUse();
    }

    @Override
    public void handle(Stream stream) throws IOException {
        var input = new TimedInput(stream, IDLE, StreamProtocol.TIMEOUT);
        Optional<CallerSlots.Slot> slot = slots.take(stream.peer().toString(), false);
        if (slot.isEmpty()) {
            receive(input);
            String reason = "Too many readers: the limit is %d per member and %d in total."
                    .formatted(READERS_PER_PEER, READERS);
            send(stream, StreamCodec.response(new StreamException(Kind.LIMIT, reason)));
            return;
        }
        PeerWindows windows = join(stream.peer());
        try (var _ = slot.get()) {
            for (Optional<StreamRequest> request = receive(input); request.isPresent(); request = receive(input)) {
                try {
                    serve(request.get(), stream, input, windows);
                } catch (StreamException e) {
                    send(stream, StreamCodec.response(e));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The node stops.");
        } finally {
            leave(stream.peer());
        }
    }

    private synchronized PeerWindows join(PeerId peer) {
        return peers.merge(peer, new Shared(new PeerWindows(), 1), (old, _) -> new Shared(old.windows, old.readers + 1))
                .windows;
    }

    private synchronized void leave(PeerId peer) {
        peers.computeIfPresent(peer, (_, old) -> old.readers == 1 ? null : new Shared(old.windows, old.readers - 1));
    }

    private void serve(StreamRequest request, Stream stream, TimedInput input, PeerWindows windows)
            throws IOException, InterruptedException {
        admit(stream.peer());
        var response = StreamResponse.newBuilder();
        switch (request.getRequestCase()) {
            case LIST -> {
                local.list().forEach(info -> response.addStreams(StreamCodec.state(info)));
                send(stream, response.build());
            }
            case SEEK -> {
                StreamLog log = local.get(request.getSeek().getName());
                send(
                        stream,
                        response.setOffset(log.seek(request.getSeek().getOffset()))
                                .build());
            }
            case READ -> read(request.getRead(), stream, input, windows);
            case RECEIPT, REQUEST_NOT_SET -> throw new StreamException(Kind.INVALID, "The request is unexpected.");
        }
    }

    private void admit(PeerId peer) {
        try {
            identity.require(peer, Access.READ_ONLY);
        } catch (IOException e) {
            throw new StreamException(Kind.DENIED, "Reading streams requires a member with read-only access.", e);
        }
    }

    private void read(StreamRead request, Stream stream, TimedInput input, PeerWindows windows)
            throws IOException, InterruptedException {
        StreamLog log = local.get(request.getName());
        log.await(
                request.getOffset(),
                StreamProtocol.limited(Duration.ofMillis(Integer.toUnsignedLong(request.getWaitMillis()))));
        admit(stream.peer());
        try (var transfer = windows.begin(log.options().priority(), bytes -> log.read(request.getOffset(), bytes))) {
            send(stream, StreamCodec.response(metrics.count(transfer.batch)));
            if (!transfer.batch.messages().isEmpty()
                    && receive(input).filter(StreamRequest::hasReceipt).isEmpty()) {
                throw new IOException("The reader did not confirm a batch.");
            }
        }
    }

    private static Optional<StreamRequest> receive(TimedInput input) throws IOException {
        try {
            return Optional.ofNullable(Delimited.readOrEnd(input, StreamProtocol.MAX_REQUEST))
                    .map(StreamProtocol.REQUESTS::parse);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            // A reader resumes by its offset, so the libp2p stream may end at any time.
            input.endMessage();
        }
    }

    private static void send(Stream stream, StreamResponse response) throws IOException {
        Delimited.write(stream, response.toByteArray());
    }
}
