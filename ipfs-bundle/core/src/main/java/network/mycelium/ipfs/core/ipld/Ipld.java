package network.mycelium.ipfs.core.ipld;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Cid;

/// A value of the IPLD data model.
public sealed interface Ipld {
    record Null() implements Ipld {}

    record Bool(boolean value) implements Ipld {}

    /// @param value from −2^64 to 2^64 − 1
    record Int(BigInteger value) implements Ipld {
        private static final BigInteger END = BigInteger.ONE.shiftLeft(64);

        public Int {
            if (value.compareTo(END) >= 0 || value.compareTo(END.negate()) < 0) {
                throw new IllegalArgumentException(
                        "An integer is limited to 64 bits, got %d".formatted(value.bitLength()));
            }
        }

        public Int(long value) {
            this(BigInteger.valueOf(value));
        }
    }

    /// Neither infinite nor no number.
    record Real(double value) implements Ipld {
        public Real {
            if (!Double.isFinite(value)) {
                throw new IllegalArgumentException("Unsupported value " + value);
            }
        }
    }

    record Text(String value) implements Ipld {
        /// How keys order: by their bytes in UTF-8.
        static int compare(String one, String other) {
            return Arrays.compareUnsigned(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
        }
    }

    /// @param value not copied
    record Bytes(byte[] value) implements Ipld {
        @Override
        public boolean equals(Object other) {
            return other instanceof Bytes that && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(value);
        }
    }

    record Items(List<Ipld> values) implements Ipld {
        public Items {
            values = List.copyOf(values);
        }
    }

    /// @param values in any order: each format has its own
    record Fields(Map<String, Ipld> values) implements Ipld {
        public Fields {
            values = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(values));
        }
    }

    record Link(Cid cid) implements Ipld {}

    /// What one name leads to: a field, or an item by its number. Links are not followed.
    default Optional<Ipld> at(String name) {
        return switch (this) {
            case Fields(Map<String, Ipld> fields) -> Optional.ofNullable(fields.get(name));
            case Items(List<Ipld> items)
            when name.matches("0|[1-9][0-9]{0,8}") && Integer.parseInt(name) < items.size() ->
                Optional.of(items.get(Integer.parseInt(name)));
            default -> Optional.empty();
        };
    }
}
