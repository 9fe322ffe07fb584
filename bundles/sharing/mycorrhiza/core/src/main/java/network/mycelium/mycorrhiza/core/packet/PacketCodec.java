package network.mycelium.mycorrhiza.core.packet;

import static network.mycelium.support.protobuf.ProtoValues.bounded;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Signs and verifies the packets of one network. Thread-safe.
public final class PacketCodec {
    /// The size limit of an envelope in bytes. It holds the largest payload, receivers and rules together.
    public static final int MAX_ENVELOPE = 40 * 1024;

    private static final byte[] TYPE = new byte[0];
    private static final int ID_BYTES = 16;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final Envelopes envelopes;
    private final String domain;

    /// @param network the network's ID; a packet is invalid in every other network
    public PacketCodec(Envelopes envelopes, String network) {
        this.envelopes = envelopes;
        this.domain = "mycelium-packet/" + network;
    }

    /// The signer of new packets.
    public PeerId self() {
        return envelopes.self();
    }

    /// Whether a text has the form of a packet ID.
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /// @param created milliseconds since 1970
    /// @param nonce a random number
    public SignedPacket sign(Information information, long created, long nonce) {
        return sign(new PacketBody(created, information, ""), nonce);
    }

    SignedPacket sign(PacketBody body, long nonce) {
        return decode(seal(body.encode(nonce)));
    }

    byte[] seal(byte[] body) {
        return envelopes.seal(domain, TYPE, body);
    }

    /// Decodes and verifies an envelope.
    ///
    /// @throws IllegalArgumentException if it is malformed or forged
    public SignedPacket open(byte[] envelope) {
        SignedPacket packet = decode(envelope);
        verify(packet);
        return packet;
    }

    /// Decodes and verifies an envelope in Base64.
    public SignedPacket open(String base64) {
        return open(Base64.getDecoder().decode(base64));
    }

    /// @throws IllegalArgumentException if the sender did not sign the packet for this network
    void verify(SignedPacket packet) {
        if (!envelopes.open(domain, packet.envelope()).signer().equals(packet.sender())) {
            throw new IllegalArgumentException("The key of the packet is not in its canonical form");
        }
    }

    /// Decodes an envelope without verifying its signature, as for one that this node stored.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static SignedPacket decode(byte[] envelope) {
        bounded("packet size", envelope.length, MAX_ENVELOPE);
        var in = new ProtoReader(envelope);
        byte[] key = field(in, 1);
        byte[] type = field(in, 2);
        byte[] body = field(in, 3);
        byte[] signature = field(in, 5);
        // The signature does not cover the envelope's framing, so only one framing is valid.
        byte[] canonical = new ProtoWriter()
                .bytes(1, key)
                .bytes(2, TYPE)
                .bytes(3, body)
                .bytes(5, signature)
                .toBytes();
        if (!Arrays.equals(type, TYPE) || !Arrays.equals(canonical, envelope)) {
            throw new IllegalArgumentException("The envelope is not the canonical form of a packet");
        }
        PeerId sender = PeerId.ofPublicKey(key);
        PacketBody parsed = PacketBody.decode(body);
        return new SignedPacket(
                id(sender, body), sender, parsed.created(), parsed.information(), parsed.acknowledges(), envelope);
    }

    private static byte[] field(ProtoReader in, int number) {
        if (in.next() != number) {
            throw new IllegalArgumentException("The envelope lacks field " + number);
        }
        return in.bytes();
    }

    private static String id(PeerId sender, byte[] body) {
        try {
            var hash = MessageDigest.getInstance("SHA-256");
            hash.update(sender.bytes());
            return HexFormat.of().formatHex(hash.digest(body), 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime has no SHA-256", e);
        }
    }
}
