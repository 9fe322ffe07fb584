package network.mycelium.ipfs.gateway.rpc;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.core.ipld.Ipld;

/// Values of answers.
public final class Json {
    private Json() {}

    /// @param fields names and values in turn: text, whole numbers, truth, lists of text, or what is a value already
    public static Ipld of(Object... fields) {
        Map<String, Ipld> values = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            values.put((String) fields[i], value(fields[i + 1]));
        }
        return new Ipld.Fields(values);
    }

    private static Ipld value(Object value) {
        return switch (value) {
            case Ipld made -> made;
            case String text -> new Ipld.Text(text);
            case Long number -> new Ipld.Int(number);
            case Integer number -> new Ipld.Int(number);
            case Double number -> new Ipld.Real(number);
            case Boolean truth -> new Ipld.Bool(truth);
            case List<?> items -> {
                List<Ipld> all = new ArrayList<>();
                items.forEach(item -> all.add(value(item)));
                yield new Ipld.Items(all);
            }
            default -> throw new IllegalArgumentException("There is no JSON for " + value.getClass());
        };
    }
}
