package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// What a command says that it answers with `--json` ([CommandList#answers]), as a JSON Schema.
///
/// `[name, roles:texts, since:time?]` is a list of records that have these fields, `{...}` with fields is one record,
/// and `text` is a text, `texts` a list of them. ` | ` divides answers of which the words and options decide. A field
/// is a text, unless it says `texts`, `integer`, `number`, `flag`, `time`, `record` or `records`; with `?` it may be
/// null. The last field may be `...`: then other bundles add some.
public final class AnswerSchema {
    private static final Map<String, Map<String, Object>> TYPES = Map.of(
            "text", Map.of("type", "string"),
            "texts", Map.of("type", "array", "items", Map.of("type", "string")),
            "integer", Map.of("type", "integer"),
            "number", Map.of("type", "number"),
            "flag", Map.of("type", "boolean"),
            "time", Map.of("type", "string", "format", "date-time"),
            "record", Map.of("type", "object"),
            "records", Map.of("type", "array", "items", Map.of("type", "object")));
    private static final Pattern RECORDS = Pattern.compile("\\[.+]|\\{.+}");
    private static final String MORE = "...";

    private AnswerSchema() {}

    /// @throws IllegalArgumentException if it is not written so
    public static Map<String, Object> of(String answer) {
        List<Map<String, Object>> forms = new ArrayList<>();
        for (String form : answer.split(" \\| ")) {
            forms.add(form(form));
        }
        return forms.size() == 1 ? forms.getFirst() : Map.of("anyOf", forms);
    }

    private static Map<String, Object> form(String form) {
        if (form.equals("text") || form.equals("texts")) {
            return TYPES.get(form);
        }
        if (!RECORDS.matcher(form).matches()) {
            throw new IllegalArgumentException("An answer is [FIELD, ...], {FIELD, ...}, text or texts, not " + form);
        }
        Map<String, Object> record = record(form.substring(1, form.length() - 1).split(", "));
        return form.startsWith("{") ? record : Map.of("type", "array", "items", record);
    }

    private static Map<String, Object> record(String[] fields) {
        Map<String, Object> properties = new LinkedHashMap<>();
        Map<String, Object> record = new LinkedHashMap<>();
        record.put("type", "object");
        record.put("properties", properties);
        for (String field : fields) {
            if (field.equals(MORE)) {
                record.put("additionalProperties", true);
            } else {
                String[] parts = field.replaceFirst("^([^:]+)\\?$", "$1:text?").split(":", 2);
                properties.put(parts[0], type(parts.length == 2 ? parts[1] : "text"));
            }
        }
        record.put("required", List.copyOf(properties.keySet()));
        return record;
    }

    private static Map<String, Object> type(String name) {
        boolean mayLack = name.endsWith("?");
        Map<String, Object> type = TYPES.get(mayLack ? name.substring(0, name.length() - 1) : name);
        if (type == null) {
            throw new IllegalArgumentException("There is no type %s; there are: %s".formatted(name, TYPES.keySet()));
        }
        if (!mayLack) {
            return type;
        }
        Map<String, Object> either = new LinkedHashMap<>(type);
        either.put("type", List.of(type.get("type"), "null"));
        return either;
    }
}
