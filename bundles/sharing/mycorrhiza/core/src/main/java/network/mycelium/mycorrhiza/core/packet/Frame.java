package network.mycelium.mycorrhiza.core.packet;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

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
        var out = new ProtoWriter().bytes(1, packet.envelope());
        path.forEach(peer -> out.bytes(2, peer.bytes()));
        route.forEach(peer -> out.bytes(3, peer.bytes()));
        if (flood > 0) {
            out.varint(4, flood);
        }
        if (age > 0) {
            out.varint(5, age);
        }
        return out.toBytes();
    }

    /// Does not verify the signature.
    ///
    /// @throws IllegalArgumentException if the bytes are invalid
    static Frame decode(byte[] bytes) {
        PacketBody.bounded("frame size", bytes.length, MAX_BYTES);
        byte[] envelope = new byte[0];
        List<PeerId> path = new ArrayList<>();
        List<PeerId> route = new ArrayList<>();
        long flood = 0;
        long age = 0;
        var in = new ProtoReader(bytes);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> envelope = in.bytes();
                case 2 -> path.add(PeerId.parse(in.bytes()));
                case 3 -> route.add(PeerId.parse(in.bytes()));
                case 4 -> flood = PacketBody.bounded("flood", in.varint(), Information.MAX_HOP_LIMIT);
                case 5 -> age = PacketBody.bounded("age", in.varint(), Integer.MAX_VALUE);
                default -> {}
            }
            PacketBody.bounded(
                    "length of path and route", (long) path.size() + route.size(), Information.MAX_HOP_LIMIT);
        }
        return new Frame(PacketCodec.decode(envelope), path, route, (int) flood, age);
    }
}
