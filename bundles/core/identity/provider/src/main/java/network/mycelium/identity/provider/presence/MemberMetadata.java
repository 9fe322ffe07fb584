package network.mycelium.identity.provider.presence;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.Presence;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What a member tells all others of itself: `Told` in `swim.proto`.
///
/// @param addresses where it says that it can be reached
/// @param left whether it has left the network
/// @param compacts whether its version understands compactions
record MemberMetadata(List<Multiaddr> addresses, byte[] report, boolean left, boolean compacts) {
    private static final int MAX_ADDRESSES = 16;
    private static final MemberMetadata NOTHING = new MemberMetadata(List.of(), new byte[0]);

    MemberMetadata(List<Multiaddr> addresses, byte[] report) {
        this(addresses, report, false, false);
    }

    byte[] toBytes() {
        var out = new ProtoWriter();
        AnnouncedAddresses.limit(addresses, MAX_ADDRESSES).forEach(address -> out.bytes(1, address.bytes()));
        out.bytes(2, report);
        Fields.put(out, 3, left);
        Fields.put(out, 4, compacts);
        return out.toBytes();
    }

    /// What makes no sense counts as nothing: the member lives all the same.
    static MemberMetadata parse(byte[] bytes) {
        try {
            return read(bytes);
        } catch (IllegalArgumentException e) {
            return NOTHING;
        }
    }

    /// @throws IllegalArgumentException if the bytes are no message
    static MemberMetadata read(byte[] bytes) {
        var in = new ProtoReader(bytes);
        List<Multiaddr> addresses = new ArrayList<>();
        byte[] report = {};
        boolean left = false;
        boolean compacts = false;
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1 && addresses.size() < MAX_ADDRESSES) {
                addresses.add(Multiaddr.parse(in.bytes()));
            } else if (field == 2 && in.length() <= Presence.MAX_REPORT) {
                report = in.bytes();
            } else if (field == 3) {
                left = in.varint() != 0;
            } else if (field == 4) {
                compacts = in.varint() != 0;
            }
        }
        return new MemberMetadata(List.copyOf(addresses), report, left, compacts);
    }
}
