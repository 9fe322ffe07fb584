package network.mycelium.capsules.core.format;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;

/// Reads the typed fields of a decoded map. Each error names the field.
public final class FieldReader {
    private final String what;
    private final Map<String, Ipld> fields;

    /// @param what names the map in errors
    /// @throws IllegalArgumentException here and in all methods, if a value is absent or has another type
    public FieldReader(String what, Ipld value) {
        this.what = what;
        this.fields = as(value, Ipld.Fields.class, what).values();
    }

    static <T extends Ipld> T as(Ipld value, Class<T> type, String what) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "%s %s".formatted(what, value == null ? "is missing" : "has the wrong type"));
        }
        return type.cast(value);
    }

    /// Data is named by plain bytes and not by a link, so that pinning a history does not pin its data.
    static Cid cid(Ipld value) {
        return Cid.parse(as(value, Ipld.Bytes.class, "a CID").value());
    }

    static String text(Ipld value) {
        return as(value, Ipld.Text.class, "a string").value();
    }

    <T extends Ipld> T get(String name, Class<T> type) {
        Ipld value = fields.get(name);
        return type.isInstance(value) ? type.cast(value) : as(value, type, what + "." + name);
    }

    public String text(String name) {
        return get(name, Ipld.Text.class).value();
    }

    public byte[] bytes(String name) {
        return get(name, Ipld.Bytes.class).value();
    }

    public boolean flag(String name) {
        return get(name, Ipld.Bool.class).value();
    }

    public long int64(String name) {
        return integer(name, Long.SIZE);
    }

    public int int32(String name) {
        return (int) integer(name, Integer.SIZE);
    }

    private long integer(String name, int bits) {
        BigInteger value = get(name, Ipld.Int.class).value();
        if (value.bitLength() >= bits) {
            throw new IllegalArgumentException("%s.%s exceeds %d bits".formatted(what, name, bits));
        }
        return value.longValue();
    }

    Cid cid(String name) {
        return Cid.parse(bytes(name));
    }

    <T> Optional<T> optional(String name, Function<String, T> read) {
        return fields.containsKey(name) ? Optional.of(read.apply(name)) : Optional.empty();
    }

    FieldReader nested(String name) {
        return new FieldReader(name, get(name, Ipld.Fields.class));
    }

    <T> List<T> list(String name, Function<Ipld, T> read) {
        return get(name, Ipld.Items.class).values().stream().map(read).toList();
    }

    <T> Map<String, T> map(String name, Function<Ipld, T> read) {
        Map<String, T> values = new HashMap<>();
        get(name, Ipld.Fields.class).values().forEach((key, value) -> values.put(key, read.apply(value)));
        return values;
    }

    /// Refuses unknown fields where they would make different values look equal.
    FieldReader only(String... names) {
        List<String> known = List.of(names);
        if (!known.containsAll(fields.keySet())) {
            throw new IllegalArgumentException(what + " has an unknown field");
        }
        return this;
    }
}
