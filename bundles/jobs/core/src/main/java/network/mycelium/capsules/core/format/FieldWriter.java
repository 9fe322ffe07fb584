package network.mycelium.capsules.core.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;

/// Builds a map for encoding.
final class FieldWriter {
    private final Map<String, Ipld> fields = new HashMap<>();

    static Ipld bytes(Cid cid) {
        return new Ipld.Bytes(cid.bytes());
    }

    FieldWriter put(String name, Ipld value) {
        fields.put(name, value);
        return this;
    }

    FieldWriter put(String name, String value) {
        return put(name, new Ipld.Text(value));
    }

    FieldWriter put(String name, long value) {
        return put(name, new Ipld.Int(value));
    }

    FieldWriter put(String name, Cid value) {
        return put(name, bytes(value));
    }

    FieldWriter put(String name, Optional<Cid> value) {
        return value.isPresent() ? put(name, value.get()) : this;
    }

    <T> FieldWriter put(String name, List<T> values, Function<T, Ipld> write) {
        return put(name, new Ipld.Items(values.stream().map(write).toList()));
    }

    <T> FieldWriter put(String name, Map<String, T> values, Function<T, Ipld> write) {
        var nested = new FieldWriter();
        values.forEach((key, value) -> nested.put(key, write.apply(value)));
        return put(name, nested.build());
    }

    Ipld build() {
        return new Ipld.Fields(fields);
    }
}
