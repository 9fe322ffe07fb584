package network.mycelium.mycorrhiza.core.packet;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.Packet;

/// A decoded packet with the bytes that its sender signed. Immutable; callers do not change the bytes.
public final class SignedPacket {
    private final String id;
    private final PeerId sender;
    private final long created;
    private final Information information;
    private final String acknowledges;
    private final byte[] envelope;

    SignedPacket(
            String id, PeerId sender, long created, Information information, String acknowledges, byte[] envelope) {
        this.id = id;
        this.sender = sender;
        this.created = created;
        this.information = information;
        this.acknowledges = acknowledges;
        this.envelope = envelope;
    }

    public String id() {
        return id;
    }

    public PeerId sender() {
        return sender;
    }

    /// Milliseconds since 1970 by the sender's clock.
    public long created() {
        return created;
    }

    public Information information() {
        return information;
    }

    /// The ID of the packet that this one acknowledges; empty for an ordinary packet.
    String acknowledges() {
        return acknowledges;
    }

    public byte[] envelope() {
        return envelope;
    }

    /// The envelope as text, which [PacketCodec#open(String)] reads.
    public String base64() {
        return Base64.getEncoder().encodeToString(envelope);
    }

    /// The form that handlers get.
    public Packet toPacket(List<PeerId> path) {
        return new Packet(id, sender, Instant.ofEpochMilli(created), information, path);
    }
}
