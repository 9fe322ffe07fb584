package network.mycelium.identity.provider.membership;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The first message of each side: `Hello` of `membership.proto`.
///
/// @param mac tells nothing to somebody who does not know the network's id
record Hello(byte[] nonce, byte[] mac) {
    static final int NONCE = 32;
    private static final String ALGORITHM = "HmacSHA256";

    /// @param network its id
    /// @param binding of the connection
    /// @param dialled whether who says it dialled
    static Hello of(byte[] network, byte[] binding, boolean dialled, byte[] nonce) {
        return new Hello(nonce, mac(network, binding, dialled, nonce));
    }

    private static byte[] mac(byte[] network, byte[] binding, boolean dialled, byte[] nonce) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(network, ALGORITHM));
            mac.update((byte) (dialled ? 1 : 2));
            mac.update(nonce);
            return mac.doFinal(binding);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java has " + ALGORITHM, e);
        }
    }

    /// Whether who said it knows the network's id, and said it on this connection from that side.
    boolean isOf(byte[] network, byte[] binding, boolean dialled) {
        return nonce.length == NONCE && MessageDigest.isEqual(mac, mac(network, binding, dialled, nonce));
    }

    byte[] toBytes() {
        return new ProtoWriter().bytes(1, nonce).bytes(2, mac).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static Hello parse(byte[] message) {
        var in = new ProtoReader(message);
        byte[] nonce = {};
        byte[] mac = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> nonce = in.bytes();
                case 2 -> mac = in.bytes();
                default -> {}
            }
        }
        return new Hello(nonce, mac);
    }
}
