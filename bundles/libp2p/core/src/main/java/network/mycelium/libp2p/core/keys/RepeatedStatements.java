package network.mycelium.libp2p.core.keys;

import java.util.function.BooleanSupplier;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;

/// Verifies what is signed once and presented repeatedly, such as a peer's Noise static key with each connection.
/// Recent valid signatures are cached by hash. Invalid ones are never cached. Thread-safe.
public final class RepeatedStatements {
    /// One for the process: whether a signature is right does not depend on who asks.
    public static final RepeatedStatements SHARED = new RepeatedStatements(512);

    private final Map<ByteBuffer, Boolean> known;

    /// @param max how many are remembered
    public RepeatedStatements(int max) {
        this.known = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<ByteBuffer, Boolean> eldest) {
                return size() > max;
            }
        };
    }

    /// The same as [PublicKey#verify], of the same arguments.
    public boolean verify(PublicKey key, byte[] message, byte[] signature) {
        return verify(key.message(), message, signature, () -> key.verify(message, signature));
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

    int size() {
        synchronized (known) {
            return known.size();
        }
    }

    private static ByteBuffer name(byte[] key, byte[] message, byte[] signature) {
        try {
            var hash = MessageDigest.getInstance("SHA-256");
            for (byte[] part : new byte[][] {key, message, signature}) {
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
