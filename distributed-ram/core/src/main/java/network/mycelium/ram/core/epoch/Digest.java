package network.mycelium.ram.core.epoch;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/// SHA-256 over the number of an epoch and the checksums of its parts, in two halves: who ends the epoch tells the one,
/// and who commits it answers with the other.
///
/// @param told bytes 0 to 15
/// @param proof bytes 16 to 31
record Digest(byte[] told, byte[] proof) {
    private static final int HALF = 16;

    /// @param sums of all parts, in the order of their numbers
    static Digest of(long epoch, int... sums) {
        ByteBuffer all =
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES * sums.length).putLong(epoch);
        all.asIntBuffer().put(sums);
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(all.array());
            return new Digest(Arrays.copyOf(digest, HALF), Arrays.copyOfRange(digest, HALF, digest.length));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
