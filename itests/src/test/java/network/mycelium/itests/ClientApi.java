package network.mycelium.itests;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.json.JSONArray;
import org.json.JSONObject;

/// What programs rely on that use a node from outside, a line for each thing: paths of the HTTP API with the access,
/// words and options that they take, and the fields of answers.
///
/// @param lines what each thing is, by its name
record ClientApi(SortedMap<String, String> lines) {
    private static final String IS = ": ";
    /// How many words a command takes.
    private static final Pattern RANGE = Pattern.compile("(\\d+)\\.\\.(\\d*)");

    private static final List<String> LEVELS = List.of("everybody", "read-only", "limited", "standard", "full");

    /// @param document as OpenAPI describes it
    static ClientApi of(JSONObject document) {
        var api = new ClientApi(new TreeMap<>());
        JSONObject paths = document.getJSONObject("paths");
        for (String path : paths.keySet()) {
            JSONObject methods = paths.getJSONObject(path);
            for (String method : methods.keySet()) {
                if (methods.get(method) instanceof JSONObject operation) {
                    api.add(document, method.toUpperCase(Locale.ROOT) + " " + path, operation);
                }
            }
        }
        return api;
    }

    static ClientApi parse(String text) {
        var api = new ClientApi(new TreeMap<>());
        text.lines().filter(line -> !line.isBlank()).forEach(line -> {
            int is = line.lastIndexOf(IS);
            api.lines.put(line.substring(0, is), line.substring(is + IS.length()));
        });
        return api;
    }

    String text() {
        return lines.entrySet().stream()
                .map(line -> line.getKey() + IS + line.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private void add(JSONObject document, String call, JSONObject operation) {
        JSONArray security = operation.optJSONArray("security", document.getJSONArray("security"));
        lines.put(
                call,
                security.isEmpty()
                        ? LEVELS.getFirst()
                        : security.getJSONObject(0).getJSONArray("token").getString(0));
        for (Object each : operation.optJSONArray("parameters", new JSONArray())) {
            JSONObject parameter = (JSONObject) each;
            lines.put(call + " ?" + parameter.getString("name"), taken(parameter.getJSONObject("schema")));
        }
        if (operation.has("requestBody")) {
            JSONObject fields = json(operation.getJSONObject("requestBody")).getJSONObject("properties");
            if (fields.has("words")) {
                lines.put(call + " words", taken(fields.getJSONObject("words")));
            }
            JSONObject options = fields.optJSONObject("options", new JSONObject());
            JSONObject named = options.optJSONObject("properties", new JSONObject());
            named.keySet()
                    .forEach(option -> lines.put(call + " options." + option, taken(named.getJSONObject(option))));
        }
        JSONObject responses = operation.getJSONObject("responses");
        for (String status : responses.keySet()) {
            JSONObject response = resolved(document, responses.getJSONObject(status));
            if (response.getJSONObject("content").has("application/json")) {
                // Failures are told alike, whatever fails.
                answer((status.equals("200") ? call : "any") + " " + status, resolved(document, json(response)));
            }
        }
    }

    private static JSONObject json(JSONObject body) {
        return body.getJSONObject("content").getJSONObject("application/json").getJSONObject("schema");
    }

    private static JSONObject resolved(JSONObject document, JSONObject part) {
        return part.has("$ref")
                ? (JSONObject) document.query(part.getString("$ref").substring(1))
                : part;
    }

    /// What a caller may give.
    private static String taken(JSONObject schema) {
        return schema.has("minItems")
                ? "%d..%s".formatted(schema.getInt("minItems"), schema.optString("maxItems"))
                : type(schema);
    }

    private static String type(JSONObject schema) {
        Object type = schema.opt("type");
        String names = type instanceof JSONArray several
                ? StreamSupport.stream(several.spliterator(), false)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" or "))
                : String.valueOf(type);
        return schema.has("format") ? names.replace("string", schema.getString("format")) : names;
    }

    /// The fields of an answer.
    ///
    /// @param at the name of what answers, and where in its answer this is
    void answer(String at, JSONObject schema) {
        JSONArray forms = schema.optJSONArray("anyOf");
        if (forms != null) {
            for (int i = 0; i < forms.length(); i++) {
                answer("%s (%d)".formatted(at, i + 1), forms.getJSONObject(i));
            }
            return;
        }
        lines.put(at, type(schema));
        if (schema.has("items")) {
            answer(at + "[]", schema.getJSONObject("items"));
        }
        JSONObject fields = schema.optJSONObject("properties", new JSONObject());
        fields.keySet().forEach(field -> answer(at + "." + field, fields.getJSONObject(field)));
    }

    /// What a client of another version would miss here: what is gone, or is something else now. What is new is no
    /// matter.
    List<String> lacks(ClientApi before) {
        List<String> lacks = new ArrayList<>();
        before.lines.forEach((name, what) -> {
            String now = lines.get(name);
            if (now == null) {
                lacks.add("%s%s%s is gone".formatted(name, IS, what));
            } else if (!now.equals(what) && !isWider(now, what)) {
                lacks.add("%s%s%s, and was %s".formatted(name, IS, now, what));
            }
        });
        return lacks;
    }

    static boolean isAccess(String what) {
        return LEVELS.contains(what);
    }

    /// Whether whoever gave what was asked for gives what is asked for now: as many words, and enough access.
    private static boolean isWider(String now, String before) {
        Matcher taken = RANGE.matcher(now);
        Matcher given = RANGE.matcher(before);
        if (taken.matches() && given.matches()) {
            boolean reaches = taken.group(2).isEmpty()
                    || !given.group(2).isEmpty()
                            && Integer.parseInt(taken.group(2)) >= Integer.parseInt(given.group(2));
            return reaches && Integer.parseInt(taken.group(1)) <= Integer.parseInt(given.group(1));
        }
        return LEVELS.contains(now) && LEVELS.contains(before) && LEVELS.indexOf(now) < LEVELS.indexOf(before);
    }

    /// The same of those parts of the API that another one has, too, by the first word of their paths.
    ClientApi within(ClientApi other) {
        Map<String, Boolean> parts = other.lines.keySet().stream()
                .collect(Collectors.toMap(ClientApi::part, name -> true, (one, two) -> one));
        var within = new ClientApi(new TreeMap<>(lines));
        within.lines.keySet().removeIf(name -> !parts.containsKey(part(name)));
        return within;
    }

    private static String part(String name) {
        return name.replaceAll("^(\\S+ /[^/ ]*).*", "$1");
    }
}
