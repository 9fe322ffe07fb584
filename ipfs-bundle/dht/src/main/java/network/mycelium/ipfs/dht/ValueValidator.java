package network.mycelium.ipfs.dht;

import java.time.Instant;
import java.util.Optional;

/// Decides which values the DHT stores and returns.
@FunctionalInterface
public interface ValueValidator {
    /// Orders the values of one key; the greater one is newer.
    ///
    /// @param sequence unsigned
    record Version(long sequence, Instant expires) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            int order = Long.compareUnsigned(sequence, other.sequence);
            return order != 0 ? order : expires.compareTo(other.expires);
        }
    }

    /// @return empty if the value is forged or expired, or if the key's namespace is unknown
    Optional<Version> validate(byte[] key, byte[] value);
}
