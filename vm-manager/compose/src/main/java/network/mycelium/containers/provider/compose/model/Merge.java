package network.mycelium.containers.provider.compose.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.support.json.FieldPaths;

/// The rules by which a later file overrides an earlier one, and a service the one that it extends.
final class Merge {
    private static final Pattern REPLACED =
            Pattern.compile("services\\.\\*\\.(command|entrypoint|healthcheck\\.test|environment\\..*)");
    private static final Set<String> BY_TARGET = Set.of("volumes", "secrets", "configs", "devices");

    private Merge() {}

    static Node files(Node base, Node later) {
        return merge(base, later, "");
    }

    static Node services(Node base, Node later) {
        return merge(base, later, "services.*");
    }

    /// @param pattern the path, with `*` for the service's name
    private static Node merge(Node base, Node later, String pattern) {
        if (!later.tag().isEmpty() || !base.isSet() || REPLACED.matcher(pattern).matches()) {
            return later;
        }
        if (!later.isSet()) {
            return base;
        }
        if (base.isList()) {
            return base.with(
                    Stream.concat(base.list().stream(), later.list().stream()).toList());
        }
        if (!base.isMap() || !later.isMap()) {
            return later;
        }
        Map<String, Node> all = new LinkedHashMap<>(base.map());
        later.map().forEach((key, value) -> {
            String inner = FieldPaths.field(pattern, pattern.equals("services") ? "*" : key);
            all.merge(key, value, (first, second) -> merge(first, second, inner));
        });
        return base.with(all);
    }

    /// Removes what `!reset` marks, once all files are merged.
    static Node withoutResets(Node node) {
        if (node.isList()) {
            return node.with(node.list().stream()
                    .filter(item -> !item.tag().equals(Node.RESET))
                    .map(Merge::withoutResets)
                    .toList());
        }
        if (!node.isMap()) {
            return node;
        }
        Map<String, Node> all =
                new LinkedHashMap<>(node.eachValue(Merge::withoutResets).map());
        all.values().removeIf(value -> value.tag().equals(Node.RESET));
        return node.with(all);
    }

    /// In the lists of a service, a later item replaces an earlier one for the same thing.
    static Node withoutRepeats(Node written) {
        Node service = written;
        for (String key : written.map().keySet()) {
            if (written.get(key).isList()
                    && !REPLACED.matcher("services.*." + key).matches()) {
                Map<Object, Node> items = new LinkedHashMap<>();
                written.get(key).list().forEach(item -> items.put(identity(key, item), item));
                service = service.with(key, written.get(key).with(List.copyOf(items.values())));
            }
        }
        return service;
    }

    private static Object identity(String key, Node item) {
        if (key.equals("ports")) {
            return Stream.of("host_ip", "published", "target", "protocol")
                    .map(part -> item.get(part).text().replace("0.0.0.0", ""))
                    .toList();
        }
        return BY_TARGET.contains(key) ? item.get("target").text() : String.valueOf(item.plain());
    }
}
