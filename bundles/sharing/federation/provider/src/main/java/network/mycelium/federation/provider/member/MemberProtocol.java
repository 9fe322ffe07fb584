package network.mycelium.federation.provider.member;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.core.Parsers;
import network.mycelium.federation.core.proto.Wire;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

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
            var out = Wire.MemberRequest.newBuilder().setWatch(watch);
            open.ifPresent(request -> out.setOpen(request.toWire()));
            return out.build().toByteArray();
        }

        static Request parse(byte[] bytes) {
            Wire.MemberRequest in = Parsers.MEMBER_REQUEST.parse(bytes);
            return new Request(
                    in.getWatch(), in.hasOpen() ? Optional.of(StreamRequest.from(in.getOpen())) : Optional.empty());
        }
    }

    /// @param status empty if it is the same as in the last update
    /// @param roundTrips see [Bridge#roundTrips]
    record Update(Optional<BridgeStatus> status, Map<String, Duration> roundTrips) {
        byte[] toBytes() {
            var out = Wire.MemberUpdate.newBuilder();
            status.ifPresent(now -> out.setStatus(now.toWire()));
            roundTrips.forEach((network, time) ->
                    out.addRoundTripsBuilder().setNetwork(network).setNanoseconds(time.toNanos()));
            return out.build().toByteArray();
        }

        static Update parse(byte[] bytes) {
            Wire.MemberUpdate in = Parsers.MEMBER_UPDATE.parse(bytes);
            Map<String, Duration> times = new HashMap<>();
            for (Wire.MemberUpdate.RoundTrip time : in.getRoundTripsList()) {
                times.put(time.getNetwork(), Duration.ofNanos(bounded("round trip", time.getNanoseconds(), 1L << 40)));
            }
            return new Update(
                    in.hasStatus() ? Optional.of(BridgeStatus.from(in.getStatus())) : Optional.empty(), times);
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
