package network.mycelium.ipfs.replication.ipns;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The public key of an IPNS name. It uses the JDK's algorithms, so the component embeds no curves.
public final class IpnsPublicKey {
    /// Key types, by their numbers in libp2p's protobuf.
    static final int RSA = 0;

    static final int ED25519 = 1;
    private static final int ECDSA = 3;

    static final int MIN_RSA_BITS = 2_048;
    static final int MAX_RSA_BITS = 8_192;

    /// SubjectPublicKeyInfo before the 32 bytes of a key (RFC 8410).
    static final String ED25519_HEADER = "302a300506032b6570032100";

    private final long type;
    private final byte[] data;

    IpnsPublicKey(long type, byte[] data) {
        this.type = type;
        this.data = data;
    }

    /// Reads libp2p's protobuf, which has the same two fields for public and private keys.
    ///
    /// @throws IllegalArgumentException if it is malformed
    static IpnsPublicKey parse(byte[] message) {
        long type = -1;
        byte[] data = new byte[0];
        var in = new ProtoReader(message);
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> type = in.varint();
                case 2 -> data = in.bytes();
                default -> {}
            }
        }
        return new IpnsPublicKey(type, data);
    }

    long type() {
        return type;
    }

    byte[] data() {
        return data.clone();
    }

    byte[] message() {
        return new ProtoWriter().varint(1, type).bytes(2, data).toBytes();
    }

    public IpnsName name() {
        return new IpnsName(PeerId.ofPublicKey(message()));
    }

    /// Whether this key signed these bytes.
    ///
    /// @throws IllegalArgumentException if the key is not a valid Ed25519, RSA or ECDSA key
    public boolean verify(byte[] message, byte[] signature) {
        if (type != ED25519 && type != RSA && type != ECDSA) {
            throw new IllegalArgumentException(
                    "Unsupported key type %d: expected Ed25519, RSA or ECDSA.".formatted(type));
        }
        byte[] encoded = type == ED25519 ? IpnsKey.withHeader(ED25519_HEADER, data) : data;
        try {
            PublicKey key = KeyFactory.getInstance(type == ED25519 ? "Ed25519" : type == RSA ? "RSA" : "EC")
                    .generatePublic(new X509EncodedKeySpec(encoded));
            if (key instanceof RSAPublicKey rsa) {
                checkedSize(rsa.getModulus().bitLength());
            }
            Signature verifier = Signature.getInstance(algorithm());
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (SignatureException e) {
            // A malformed signature is a wrong one.
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Invalid public key: " + e.getMessage(), e);
        }
    }

    String algorithm() {
        return type == ED25519 ? "Ed25519" : type == RSA ? "SHA256withRSA" : "SHA256withECDSA";
    }

    static int checkedSize(long bits) {
        if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
            throw new IllegalArgumentException(
                    "An RSA key must have %d to %d bits, not %d.".formatted(MIN_RSA_BITS, MAX_RSA_BITS, bits));
        }
        return (int) bits;
    }
}
