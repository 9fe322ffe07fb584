package network.mycelium.containers.provider.compose.translate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mycelium.containers.provider.compose.model.Node;
import network.mycelium.containers.provider.compose.model.Project;
import network.mycelium.support.json.FieldPaths;

/// The document of one service while it is written. It knows the source of each field, for errors.
final class Draft {
    final Project project;
    final String name;
    final Node service;
    final Findings findings;

    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final Map<String, Node> sources = new HashMap<>();

    Draft(Project project, String name, Findings findings) {
        this.project = project;
        this.name = name;
        this.service = project.service(name);
        this.findings = findings;
    }

    Map<String, Object> fields() {
        return fields;
    }

    /// @param field a path such as `resources.memoryMiB`
    void put(String field, Object value, Node source) {
        parent(field).put(last(field), value);
        sources.put(field, source);
    }

    /// Sets a field if its source is set.
    void copy(String field, Node source, Function<Node, Object> conversion) {
        if (source.isSet()) {
            findings.attempt(() -> put(field, conversion.apply(source), source));
        }
    }

    /// Appends to a list, unless it has the item.
    void add(String field, Object item, Node source) {
        List<Object> items = new ArrayList<>(parent(field).get(last(field)) instanceof List<?> old ? old : List.of());
        if (!items.contains(item)) {
            sources.put(FieldPaths.item(field, items.size()), source);
            items.add(item);
            put(field, items, source);
        }
    }

    /// Sets an entry of an object. Its key may contain dots.
    void putEntry(String field, String key, Object value, Node source) {
        object(parent(field), last(field)).put(key, value);
        sources.putIfAbsent(field, source);
        sources.put(FieldPaths.field(field, key), source);
    }

    /// Sets the fields of a deployment document over the translated ones. Objects merge.
    void override(Node document) {
        override(fields, "", document);
    }

    private void override(Map<String, Object> target, String path, Node document) {
        document.map().forEach((key, value) -> {
            String field = FieldPaths.field(path, key);
            sources.put(field, value);
            if (value.isMap()) {
                override(object(target, key), field, value);
            } else if (value.isSet()) {
                target.put(key, value.plain());
            } else {
                target.remove(key);
            }
        });
    }

    private Map<String, Object> parent(String field) {
        String path = FieldPaths.parent(field);
        return path.isEmpty() ? fields : object(parent(path), last(path));
    }

    private static String last(String field) {
        return field.substring(field.lastIndexOf('.') + 1);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Map<String, Object> parent, String key) {
        return (Map<String, Object>) parent.compute(key, (_, old) -> old instanceof Map ? old : new LinkedHashMap<>());
    }

    /// Where the field comes from that a message of the document's reader starts with.
    Node sourceOf(String message) {
        String field = message.split("[: ]", 2)[0];
        while (!field.isEmpty() && !sources.containsKey(field)) {
            field = FieldPaths.parent(field);
        }
        return sources.getOrDefault(field, service);
    }
}
