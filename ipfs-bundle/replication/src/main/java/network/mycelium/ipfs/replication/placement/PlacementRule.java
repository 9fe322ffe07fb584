package network.mycelium.ipfs.replication.placement;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Where the network decided that one root is kept: `Placement` of `replicas.proto`. It goes before trust and numbers,
/// and says nothing of how long the root is kept.
///
/// @param on members that have a replica
/// @param off members that have none
/// @param only whether nobody else than those of `on` has one; where these are none, nobody has
/// @param reason for people
public record PlacementRule(List<PeerId> on, List<PeerId> off, boolean only, String reason) {
    /// Of the statement, whose key is the root as text.
    public static final String KIND = "placement";

    /// Nothing was decided.
    public static final PlacementRule NONE = new PlacementRule(List.of(), List.of(), false, "");

    private static final int MAX_MEMBERS = 64;
    private static final int MAX_REASON = 1_000;

    /// @throws IllegalArgumentException if it makes no sense
    public PlacementRule {
        if (on.size() > MAX_MEMBERS || off.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException("A placement rule can name at most %d members.".formatted(MAX_MEMBERS));
        }
        if (on.stream().anyMatch(off::contains)) {
            throw new IllegalArgumentException("A member cannot keep content and not keep it.");
        }
        if (reason.length() > MAX_REASON) {
            throw new IllegalArgumentException("A reason has %d characters at most.".formatted(MAX_REASON));
        }
        on = List.copyOf(on);
        off = List.copyOf(off);
    }

    /// Whether a member may have a replica.
    public boolean allows(PeerId peer) {
        return on.contains(peer) || !only && !off.contains(peer);
    }

    /// Whether a replica there counts as one of those that the class asks for.
    ///
    /// @param trust in that member
    public boolean suits(PeerId peer, double trust, StorageClass storage) {
        return on.contains(peer) || allows(peer) && trust >= storage.trust();
    }

    /// How many replicas there should be at least.
    public int least(StorageClass storage) {
        return only ? Math.min(on.size(), storage.replicas()) : storage.replicas();
    }

    /// How many others must have a replica before a member lets its own go. Where it may have none, another one is
    /// enough, and nobody need have one if nobody may.
    public int others(PeerId leaving, StorageClass storage) {
        return allows(leaving) ? least(storage) : Math.min(1, least(storage));
    }

    public byte[] body() {
        var out = new ProtoWriter();
        on.forEach(peer -> out.bytes(1, peer.bytes()));
        off.forEach(peer -> out.bytes(2, peer.bytes()));
        if (only) {
            out.varint(3, 1);
        }
        return reason.isEmpty() ? out.toBytes() : out.text(4, reason).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static PlacementRule parse(byte[] body) {
        List<PeerId> on = new ArrayList<>();
        List<PeerId> off = new ArrayList<>();
        boolean only = false;
        String reason = "";
        var in = new ProtoReader(body);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> on.add(PeerId.parse(in.bytes()));
                case 2 -> off.add(PeerId.parse(in.bytes()));
                case 3 -> only = in.varint() != 0;
                case 4 -> reason = in.utf8();
                default -> {}
            }
        }
        return new PlacementRule(on, off, only, reason);
    }
}
