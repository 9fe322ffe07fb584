package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.WireMessage;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;

/// The protocol between a member and a bridge of its network. A stream starts with one request.
final class MemberProtocol {
    static final String ID = "/mycelium/federation/member/1";

    static final int MAX_REQUEST = StreamRequest.MAX_BYTES + 16;
    static final int MAX_UPDATE = 16 << 20;

    /// Between the updates of a bridge whose status does not change.
    static final Duration REFRESH = Duration.ofSeconds(5);

    private MemberProtocol() {}

    /// Asks for a stream to another network, or else for the bridge's status.
    ///
    /// @param watch whether updates follow the status until the stream ends
    record Request(boolean watch, Optional<StreamRequest> open) {
        byte[] toBytes() {
            var out = new ProtoWriter().varint(1, watch ? 1 : 0);
            open.ifPresent(request -> out.bytes(2, request.toBytes()));
            return out.toBytes();
        }

        static Request parse(byte[] bytes) {
            var in = new WireMessage(bytes);
            return new Request(
                    in.flag(1), in.list(2, 1, StreamRequest::parse).stream().findFirst());
        }
    }

    /// @param status empty if it is the same as in the last update
    /// @param roundTrips see [Bridge#roundTrips]
    record Update(Optional<BridgeStatus> status, Map<String, Duration> roundTrips) {
        byte[] toBytes() {
            var out = new ProtoWriter();
            status.ifPresent(now -> out.bytes(1, now.toBytes()));
            roundTrips.forEach((network, time) ->
                    out.message(2, new ProtoWriter().text(1, network).varint(2, time.toNanos())));
            return out.toBytes();
        }

        static Update parse(byte[] bytes) {
            var in = new WireMessage(bytes);
            Map<String, Duration> times = new HashMap<>();
            in.list(2, 2 * Agreement.MAX, WireMessage::new)
                    .forEach(time -> times.put(time.text(1), Duration.ofNanos(time.number(2, 1L << 40))));
            return new Update(in.list(1, 1, BridgeStatus::parse).stream().findFirst(), times);
        }
    }

    /// Requests the status. The caller reads it, and any updates, with [#next].
    static Stream status(Host host, PeerId bridge, boolean watch) throws IOException {
        Stream stream = host.open(bridge, ID);
        try {
            stream.timeout(REFRESH.multipliedBy(3));
            Delimited.write(stream, new Request(watch, Optional.empty()).toBytes());
            Reply.expect(stream.input());
            return stream;
        } catch (IOException e) {
            stream.reset();
            throw e;
        }
    }

    static Update next(Stream watch) throws IOException {
        Update update = Frames.read(watch.input(), MAX_UPDATE, Update::parse);
        if (update.status()
                .filter(status -> !status.entry().member().equals(watch.peer()))
                .isPresent()) {
            throw new IOException("the bridge reports as another member");
        }
        return update;
    }
}
