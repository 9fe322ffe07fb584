package network.mycelium.ipfs;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;

/// A verified IPNS record. Of two records of a name, the greater one is newer.
///
/// @param value `/ipfs/CID/...` or `/ipns/NAME/...`
/// @param sequence unsigned
/// @param ttl how long a client may cache the record
/// @param bytes the signed protobuf message; not copied
/// @since 1.5
public record NameRecord(String value, long sequence, Instant expires, Duration ttl, byte[] bytes)
        implements Comparable<NameRecord> {
    private static final Comparator<NameRecord> ORDER = Comparator.comparing(
                    NameRecord::sequence, Long::compareUnsigned)
            .thenComparing(NameRecord::expires)
            .thenComparing(NameRecord::bytes, Arrays::compareUnsigned);

    @Override
    public int compareTo(NameRecord other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NameRecord that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
