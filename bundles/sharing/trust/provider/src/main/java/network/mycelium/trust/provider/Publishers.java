package network.mycelium.trust.provider;

import java.util.Base64;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoWriter;

/// Publishers as [subjects][network.mycelium.trust.Trust]: by the peer id that their key would have.
final class Publishers {
    private static final String PREFIX = "ed25519:";
    private static final int ED25519 = 1;
    private static final int KEY_BYTES = 32;

    private Publishers() {}

    static boolean isId(String text) {
        return text.startsWith(PREFIX);
    }

    /// @param id `ed25519:` and the key in Base64url
    /// @throws IllegalArgumentException if it is none
    static PeerId subject(String id) {
        byte[] key = isId(id) ? Base64.getUrlDecoder().decode(id.substring(PREFIX.length())) : new byte[0];
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("Invalid publisher key %s. `repo list` shows the keys.".formatted(id));
        }
        return PeerId.ofPublicKey(
                new ProtoWriter().varint(1, ED25519).bytes(2, key).toBytes());
    }
}
