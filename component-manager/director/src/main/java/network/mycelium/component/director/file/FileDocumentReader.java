package network.mycelium.component.director.file;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.document.DocumentReader;
import network.mycelium.component.document.SourceNode;
import network.mycelium.component.document.SourceReader;
import network.mycelium.support.json.FieldPaths;
import org.osgi.service.component.annotations.Component;

/// Offers the reader of apply files to other bundles, so that a node has one YAML parser.
@Component
public final class FileDocumentReader implements DocumentReader, SourceReader {
    @Override
    public Object read(String name, String text) {
        return read(name, text, new Places());
    }

    @Override
    public SourceNode tree(String name, String text) {
        var places = new Places(true);
        return node(read(name, text, places), "", places);
    }

    private static Object read(String name, String text, Places places) {
        try {
            return StateFile.read(name, text, places);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    private static SourceNode node(Object value, String path, Places places) {
        Object content = switch (value) {
            case Map<?, ?> map -> {
                Map<String, SourceNode> fields = new LinkedHashMap<>();
                map.forEach((name, inner) ->
                        fields.put(name.toString(), node(inner, FieldPaths.field(path, name.toString()), places)));
                yield Collections.unmodifiableMap(fields);
            }
            case List<?> list -> {
                List<SourceNode> items = new ArrayList<>();
                list.forEach(inner -> items.add(node(inner, FieldPaths.item(path, items.size()), places)));
                yield List.copyOf(items);
            }
            case null, default -> String.valueOf(value);
        };
        boolean plain = content instanceof String && !(value instanceof String);
        return new SourceNode(places.line(path), places.tag(path).orElse(""), plain, content);
    }
}
