package network.mycelium.spores.provider.surroundings;

import java.util.regex.Pattern;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.Position;
import network.mycelium.wire.ProtoWriter;

/// The operators' statement that a group starts: the body for [#KIND] and [#KEY]. A later epoch replaces all earlier
/// groups, even if they still have members.
///
/// @param epoch 1 for the first group of a network
/// @param member with which it begins, and with what that one has; all others come by Raft
/// @param last the last entry that it had when this was said: what others have beyond that was never acknowledged
public record Founding(long epoch, String member, Position last) {
    public static final String KIND = "spore";
    public static final String KEY = "primary";
    public static final Position NOTHING = new Position(0, 0);
    private static final long MAX_EPOCH = 1_000_000_000;
    private static final Pattern MEMBER = Pattern.compile("[1-9A-HJ-NP-Za-km-z]{1,100}#[0-9a-f]{8}");

    public Founding {
        if (epoch < 1 || epoch > MAX_EPOCH || !MEMBER.matcher(member).matches()) {
            throw new IllegalArgumentException("a group has an epoch from 1 to %d and a first member, not %d and \"%s\""
                    .formatted(MAX_EPOCH, epoch, member.substring(0, Math.min(member.length(), 120))));
        }
        Peers.peer(member);
    }

    /// Names the group: no two have the same, even if two operators began one in the same moment.
    public String group() {
        return epoch + "-" + Peers.mark(member);
    }

    /// Whether a member with this last entry is the first one, and has never led the group.
    public boolean begins(String name, Position reached) {
        return member.equals(name) && reached.index() <= Math.max(1, last.index()) && reached.term() == last.term();
    }

    public byte[] body() {
        return new ProtoWriter()
                .varint(1, epoch)
                .text(2, member)
                .varint(3, last.term())
                .varint(4, last.index())
                .toBytes();
    }

    /// @throws IllegalArgumentException if it says nothing of the kind
    public static Founding parse(byte[] body) {
        var in = new Fields(body);
        return new Founding(in.number(1), in.text(2), new Position(in.number(3), in.number(4)));
    }
}
