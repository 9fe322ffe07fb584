package network.mycelium.telemetry.provider.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.document.SourceNode;
import network.mycelium.component.document.SourceReader;
import network.mycelium.support.json.FieldPaths;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.core.alert.RuleFileException;

/// Reads the text of a rule file, and names the line of each error and warning.
final class RuleSource {
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final String path;
    private final Map<String, Integer> lines = new HashMap<>();
    private final RuleFile file;

    /// @param name by which the network knows the file
    /// @param path for messages
    /// @throws IllegalArgumentException if the file is invalid
    RuleSource(SourceReader reader, String name, String path, String text) {
        this.path = path;
        Object document = value("", reader.tree(path, text));
        try {
            file = RuleFile.parse(name, document);
        } catch (RuleFileException e) {
            throw new IllegalArgumentException(
                    place(e.path()) + (e.path().isEmpty() ? ": " : ", ") + e.getMessage(), e);
        }
    }

    private Object value(String at, SourceNode node) {
        lines.put(at, node.line());
        if (!node.tag().isEmpty()) {
            throw new IllegalArgumentException("%s: the tag %s is not supported; remove it or quote the value"
                    .formatted(place(at), Fields.shown(node.tag())));
        }
        if (node.value() instanceof Map<?, ?> map) {
            Map<String, Object> fields = new LinkedHashMap<>();
            map.forEach((name, inner) ->
                    fields.put(name.toString(), value(FieldPaths.field(at, name.toString()), (SourceNode) inner)));
            return fields;
        }
        if (node.value() instanceof List<?> list) {
            List<Object> items = new ArrayList<>();
            list.forEach(inner -> items.add(value(FieldPaths.item(at, items.size()), (SourceNode) inner)));
            return items;
        }
        return node.plain() && NULLS.contains(node.value().toString()) ? null : node.value();
    }

    /// A field that is absent has the line of its parent.
    private String place(String at) {
        String known = at;
        while (!lines.containsKey(known)) {
            known = FieldPaths.parent(known);
        }
        return path + " line " + lines.get(known);
    }

    RuleFile file() {
        return file;
    }

    List<String> warnings() {
        return file.warnings().stream()
                .map(warning -> place(warning.path()) + ": " + warning.text())
                .toList();
    }
}
