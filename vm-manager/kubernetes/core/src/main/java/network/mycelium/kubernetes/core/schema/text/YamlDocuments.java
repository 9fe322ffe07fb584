package network.mycelium.kubernetes.core.schema.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.document.SourceNode;
import network.mycelium.component.document.SourceReader;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.JsonText;

/// Reads the documents of one text: YAML with `---` between them, or a series of JSON objects.
public final class YamlDocuments {
    private static final Pattern SEPARATOR = Pattern.compile("(?md)^---(?=[ \\t]|$)");
    /// A line that is not blank, a comment, a directive or a marker.
    private static final Pattern CONTENT =
            Pattern.compile("(?md)^(?!%)(?:---(?=\\s|$)|\\.\\.\\.(?=\\s|$))?+[ \\t]*+[^#\\s]");
    /// Both count for all documents together, with aliases expanded.
    private static final int MAX_VALUES = 2 * JsonBody.MAX_VALUES;
    private static final int MAX_CHARACTERS = 16 << 20;
    private static final int MAX_DOCUMENTS = 10_000;

    private final SourceReader reader;
    private final String name;
    private final List<Document> documents = new ArrayList<>();
    private int values;
    private long characters;

    /// A document that is not empty.
    ///
    /// @param line where its content starts, from 1
    /// @param itemLines the line of each element of its field `items`
    public record Document(int line, Object value, List<Integer> itemLines) {}

    private YamlDocuments(SourceReader reader, String name) {
        this.reader = reader;
        this.name = name;
    }

    /// @param name of the source, for errors
    /// @param text with LF at the end of each line
    /// @throws IllegalArgumentException with the name and the line
    public static List<Document> read(SourceReader reader, String name, String text) {
        var all = new YamlDocuments(reader, name);
        Matcher separator = SEPARATOR.matcher(text);
        int linesBefore = 0;
        for (int start = 0; start < text.length(); ) {
            int end = separator.find(start + 1) ? separator.start() : text.length();
            for (String piece : objects(text.substring(start, end))) {
                all.add(piece, linesBefore);
                linesBefore += (int) piece.chars().filter(c -> c == '\n').count();
            }
            start = end;
        }
        return all.documents;
    }

    /// Splits what `jq` prints. Any other text stays whole.
    private static List<String> objects(String text) {
        List<String> pieces = new ArrayList<>();
        int start = 0;
        for (int at = 0; at < text.length() && pieces.size() <= MAX_DOCUMENTS; at++) {
            if (text.charAt(at) == '{') {
                at = JsonBody.endOfValue(text, at) - 1;
                pieces.add(text.substring(start, at + 1));
                start = at + 1;
            } else if (!Character.isWhitespace(text.charAt(at))) {
                return List.of(text);
            }
        }
        pieces.add(text.substring(start));
        return pieces.size() > 2 && JsonText.isValue(pieces.getFirst()) ? pieces : List.of(text);
    }

    private void add(String text, int linesBefore) {
        if (!CONTENT.matcher(text).find()) {
            return;
        }
        if (documents.size() == MAX_DOCUMENTS) {
            throw invalid(linesBefore + 1, "there are more than %d documents; split the file".formatted(MAX_DOCUMENTS));
        }
        SourceNode root;
        try {
            root = tree(text);
        } catch (IllegalArgumentException first) {
            // The reader counts lines from the start of its text.
            tree("\n".repeat(linesBefore) + text);
            throw first;
        }
        Object value = JsonObject.freeze(value(root, linesBefore));
        List<Integer> itemLines = root.value() instanceof Map<?, ?> fields
                        && fields.get("items") instanceof SourceNode items
                        && items.value() instanceof List<?> list
                ? list.stream()
                        .map(item -> ((SourceNode) item).line() + linesBefore)
                        .toList()
                : List.of();
        if (value != null) {
            documents.add(new Document(root.line() + linesBefore, value, itemLines));
        }
    }

    private SourceNode tree(String text) {
        // The reader chooses the format by the extension. YAML may start with a brace, too.
        String alias = name.toLowerCase(Locale.ROOT).endsWith(".json") ? "source.json" : "source.yaml";
        try {
            return reader.tree(alias, text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + e.getMessage().substring(alias.length()), e);
        }
    }

    private Object value(SourceNode node, int linesBefore) {
        characters += node.value() instanceof String text ? text.length() : 0;
        if (++values > MAX_VALUES || characters > MAX_CHARACTERS) {
            throw invalid(
                    node.line() + linesBefore, "there are too many values, with aliases expanded; split the file");
        }
        if (node.value() instanceof Map<?, ?> fields) {
            Map<String, Object> object = new HashMap<>();
            fields.forEach((key, inner) -> {
                characters += key.toString().length();
                object.put(key.toString(), value((SourceNode) inner, linesBefore));
            });
            return object;
        }
        if (node.value() instanceof List<?> items) {
            return items.stream()
                    .map(item -> value((SourceNode) item, linesBefore))
                    .toList();
        }
        try {
            return YamlScalars.value((String) node.value(), node.plain(), node.tag());
        } catch (IllegalArgumentException e) {
            throw invalid(node.line() + linesBefore, e.getMessage());
        }
    }

    private IllegalArgumentException invalid(int line, String problem) {
        return new IllegalArgumentException("%s: Invalid YAML at line %d: %s.".formatted(name, line, problem));
    }
}
