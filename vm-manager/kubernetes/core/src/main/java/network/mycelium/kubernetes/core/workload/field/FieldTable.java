package network.mycelium.kubernetes.core.workload.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;

/// Classifies each field as implemented, ignored with a warning, or refused. A field that `fields.txt` does not list
/// is refused.
public final class FieldTable {
    /// By the name of a kind or of a shared part, then by path.
    private static final Map<String, Map<String, Row>> SECTIONS = load();

    private static final Set<String> ENVELOPE = Set.of("apiVersion", "kind", "metadata", "status");

    /// @param treatment `implemented`, `ignored`, `refused`, or `=` and the section that continues
    /// @param accepted values that need neither a warning nor a refusal
    public record Row(String path, String treatment, List<String> accepted, String note) {}

    private FieldTable() {}

    /// In the order of the manual.
    public static Map<String, List<Row>> sections() {
        Map<String, List<Row>> all = new LinkedHashMap<>();
        SECTIONS.forEach((name, rows) -> all.put(name, List.copyOf(rows.values())));
        return all;
    }

    /// All fields of a kind without a section take effect, or are reviewed elsewhere.
    public static void review(Kind kind, JsonObject object, Findings findings) {
        if (SECTIONS.containsKey(kind.kindName())) {
            fields(kind.kindName(), "", "", object, findings);
        }
    }

    /// @param row the path within the section, with a final dot unless it is empty
    /// @param shown the path within the object, likewise
    private static void fields(String section, String row, String shown, JsonObject object, Findings findings) {
        boolean isWholeObject = row.isEmpty()
                && SECTIONS.get(section).keySet().iterator().next().startsWith("spec");
        object.forEach((name, value) -> {
            if (!isWholeObject || !ENVELOPE.contains(name)) {
                field(section, row + name, shown + name, value, findings);
            }
        });
    }

    private static void field(String section, String path, String shown, Object value, Findings findings) {
        Map<String, Row> rows = SECTIONS.get(section);
        Row row = rows.get(path);
        if (row != null && row.treatment().startsWith("=")) {
            objects(shown, value, (at, object) -> fields(row.treatment().substring(1), "", at, object, findings));
        } else if (row != null) {
            apply(row, shown, value, findings);
        } else if (rows.keySet().stream().anyMatch(other -> other.startsWith(path + "."))) {
            objects(shown, value, (at, object) -> fields(section, path + ".", at, object, findings));
        } else if (!isEmpty(value)) {
            findings.refuse(shown, "Mycelium does not support this field");
        }
    }

    private static void objects(String shown, Object value, BiConsumer<String, JsonObject> visitor) {
        if (value instanceof JsonObject object) {
            visitor.accept(shown + ".", object);
        } else if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                objects("%s[%d]".formatted(shown, i), items.get(i), visitor);
            }
        }
    }

    private static void apply(Row row, String shown, Object value, Findings findings) {
        List<?> values = value instanceof List<?> items ? items : Collections.singletonList(value);
        if (isEmpty(value) || values.stream().allMatch(one -> row.accepted().contains(String.valueOf(one)))) {
            return;
        }
        String note = row.note().replace("`", "");
        if (row.treatment().equals("ignored")) {
            findings.warn(shown, "ignored by Mycelium. " + note);
        } else if (row.treatment().equals("refused")) {
            String supported = row.accepted().isEmpty()
                    ? "does not support this field"
                    : "supports only " + String.join(", ", row.accepted());
            findings.refuse(shown, "Mycelium %s. %s".formatted(supported, note));
        }
    }

    private static boolean isEmpty(Object value) {
        return value == null || value.equals("") || value.equals(List.of()) || value.equals(JsonObject.EMPTY);
    }

    private static Map<String, Map<String, Row>> load() {
        Map<String, Map<String, Row>> sections = new LinkedHashMap<>();
        Map<String, Row> rows = new LinkedHashMap<>();
        for (String line : text().lines().toList()) {
            if (line.startsWith("[")) {
                rows = new LinkedHashMap<>();
                sections.put(line.substring(1, line.length() - 1), rows);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] cells = (line + "||").split(" *\\| *", -1);
                List<String> accepted = cells[2].isEmpty() ? List.of() : List.of(cells[2].split(", "));
                rows.put(cells[0], new Row(cells[0], cells[1], accepted, cells[3]));
            }
        }
        return sections;
    }

    private static String text() {
        try (InputStream in = FieldTable.class.getResourceAsStream("fields.txt")) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
