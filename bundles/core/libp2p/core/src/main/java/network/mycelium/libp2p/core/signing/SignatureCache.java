package network.mycelium.libp2p.core.signing;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// The hashes of recently verified signatures. Invalid ones are never cached. Thread-safe.
public final class SignatureCache {
    private final Map<ByteBuffer, Boolean> known;

    /// @param max how many are remembered
    public SignatureCache(int max) {
        this.known = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<ByteBuffer, Boolean> eldest) {
                return size() > max;
            }
        };
    }

    /// @param check verifies these arguments; it is not called if they passed recently
    public boolean verify(byte[] key, byte[] message, byte[] signature, BooleanSupplier check) {
        ByteBuffer name = name(key, message, signature);
        synchronized (known) {
            if (known.get(name) != null) {
                return true;
            }
        }
        boolean verified = check.getAsBoolean();
        if (verified) {
            synchronized (known) {
                known.put(name, true);
            }
        }
        return verified;
    }

    public int size() {
        synchronized (known) {
            return known.size();
        }
    }

    private static ByteBuffer name(byte[]... parts) {
        try {
            var hash = MessageDigest.getInstance("SHA-256");
            for (byte[] part : parts) {
                // With the lengths, so that no byte can move from one part to the next.
                hash.update(
                        ByteBuffer.allocate(Integer.BYTES).putInt(part.length).flip());
                hash.update(part);
            }
            return ByteBuffer.wrap(hash.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java has no SHA-256", e);
        }
    }
}
