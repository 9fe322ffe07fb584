package network.mycelium.mycorrhiza.core.packet;

import static network.mycelium.support.protobuf.ProtoValues.bounded;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.mesh.wire.PacketFrame;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.support.protobuf.StrictParser;

/// A packet on one link: the message `PacketFrame` of `mesh.proto`. Only the packet is signed.
///
/// @param path the members that sent the packet so far, starting with its signer
/// @param route the members that it visits after the frame's receiver
/// @param flood how many links a flood still crosses, including this one; 0 outside a flood
/// @param age the milliseconds that the packet has waited so far, which need no agreement between clocks
record Frame(SignedPacket packet, List<PeerId> path, List<PeerId> route, int flood, long age) {
    /// Allows for the prefix and the longest peer ID.
    private static final int PEER_BYTES = 46;

    static final int MAX_BYTES = PacketCodec.MAX_ENVELOPE + Information.MAX_HOP_LIMIT * PEER_BYTES + 32;

    private static final StrictParser<PacketFrame> PARSER = new StrictParser<>(
                    PacketFrame.getDescriptor(), PacketFrame.parser())
            .limit(PacketFrame.getDescriptor(), "path", Information.MAX_HOP_LIMIT)
            .limit(PacketFrame.getDescriptor(), "route", Information.MAX_HOP_LIMIT);

    /// A frame whose receiver decides where the packet continues.
    static Frame of(SignedPacket packet, List<PeerId> path, long age) {
        return new Frame(packet, path, List.of(), 0, age);
    }

    Frame withRoute(List<PeerId> rest) {
        return new Frame(packet, path, List.copyOf(rest), 0, age);
    }

    Frame withFlood(int links) {
        return new Frame(packet, path, List.of(), links, age);
    }

    Frame olderBy(long millis) {
        return new Frame(packet, path, route, flood, age + millis);
    }

    Frame through(PeerId relay) {
        List<PeerId> longer = new ArrayList<>(path);
        longer.add(relay);
        return new Frame(packet, longer, route, flood, age);
    }

    Information information() {
        return packet.information();
    }

    /// The links that the packet may cross after this one. Negative if this one exceeds the limit.
    int hopsLeft() {
        return information().hopLimit() - path.size();
    }

    boolean expired() {
        return age >= information().lifetime().toMillis();
    }

    /// An estimate of the encoded size, for the bounds of the queues.
    int size() {
        return packet.envelope().length + (path.size() + route.size()) * PEER_BYTES;
    }

    byte[] encode() {
        var out = PacketFrame.newBuilder().setEnvelope(ByteString.copyFrom(packet.envelope()));
        path.forEach(peer -> out.addPath(ByteString.copyFrom(peer.bytes())));
        route.forEach(peer -> out.addRoute(ByteString.copyFrom(peer.bytes())));
        return out.setFlood(flood)
                .setAge(Math.clamp(age, 0, Integer.MAX_VALUE))
                .build()
                .toByteArray();
    }

    /// Does not verify the signature.
    ///
    /// @throws IllegalArgumentException if the bytes are invalid
    static Frame decode(byte[] bytes) {
        bounded("frame size", bytes.length, MAX_BYTES);
        PacketFrame in = PARSER.parse(bytes);
        bounded("length of path and route", (long) in.getPathCount() + in.getRouteCount(), Information.MAX_HOP_LIMIT);
        return new Frame(
                PacketCodec.decode(in.getEnvelope().toByteArray()),
                peers(in.getPathList()),
                peers(in.getRouteList()),
                (int) bounded("flood", in.getFlood(), Information.MAX_HOP_LIMIT),
                nonNegative("age", in.getAge()));
    }

    private static List<PeerId> peers(List<ByteString> ids) {
        return ids.stream().map(id -> PeerId.parse(id.toByteArray())).toList();
    }
}
