package network.mycelium.libp2p.core.seal;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Sealing;
import network.mycelium.libp2p.core.keys.KeyType;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.keys.PublicKey;

/// Seals for nodes by the keys that they sign with: each Ed25519 key is an X25519 key as well, by the map between the
/// two curves (RFC 7748, section 4.1). One key for both is safe with this KEM (Thormarker, eprint 2021/509).
public final class NodeSealing implements Sealing {
    private static final BigInteger FIELD = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    private final NodeKey key;
    private final SecureRandom random;

    public NodeSealing(NodeKey key, SecureRandom random) {
        this.key = key;
        this.random = random;
    }

    @Override
    public byte[] seal(PeerId reader, String domain, byte[] bound, byte[] content) {
        PublicKey known = PublicKey.parse(reader.hash().digest());
        if (known.type() != KeyType.ED25519 || !known.peerId().equals(reader)) {
            throw new IllegalArgumentException(
                    "nothing can be sealed for %s, which has no Ed25519 key in its id".formatted(reader));
        }
        byte[] own = new byte[Hpke.KEY];
        random.nextBytes(own);
        return Hpke.seal(montgomery(known.data()), own, domain.getBytes(StandardCharsets.UTF_8), bound, content);
    }

    @Override
    public byte[] open(String domain, byte[] bound, byte[] sealed) {
        return Hpke.open(key.agreementSecret(), domain.getBytes(StandardCharsets.UTF_8), bound, sealed);
    }

    /// The other curve's u = (1 + y) / (1 - y); both numbers with the lowest byte first.
    ///
    /// @throws IllegalArgumentException if it is the one point that has none
    static byte[] montgomery(byte[] point) {
        byte[] turned = reversed(point);
        turned[0] &= 0x7f;
        BigInteger y = new BigInteger(1, turned);
        BigInteger below = BigInteger.ONE.subtract(y).mod(FIELD);
        if (below.signum() == 0) {
            throw new IllegalArgumentException("the key has low order and is insecure");
        }
        BigInteger u = BigInteger.ONE.add(y).multiply(below.modInverse(FIELD)).mod(FIELD);
        byte[] number = reversed(u.toByteArray());
        return Arrays.copyOf(number, Hpke.KEY);
    }

    private static byte[] reversed(byte[] bytes) {
        byte[] turned = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            turned[i] = bytes[bytes.length - 1 - i];
        }
        return turned;
    }
}
