package network.mycelium.repository.maven.feature;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.repository.maven.feature.activator.ConfigValues;
import org.apache.felix.utils.properties.TypedProperties;

/// Reads the text of a `<config>` as Karaf does: properties, typed properties, or JSON (OSGi Compendium 150.3.4).
/// Placeholders stay, because each node has its own values for them.
final class ConfigText {
    /// The placeholders of Felix's interpolation plugin, which Karaf runs.
    private static final Pattern PLUGIN = Pattern.compile("\\$\\[(env|prop):([^;\\]]+)(?:;default=([^;\\]]*))?]");
    private static final Pattern OTHER_PLUGIN = Pattern.compile("\\$\\[(env|prop|secret):[^]]*]");

    private ConfigText() {}

    /// @throws IllegalArgumentException if it is malformed
    static Map<String, Object> read(String text) throws IOException {
        String plain = PLUGIN.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement("${%s%s%s}"
                        .formatted(
                                found.group(1).equals("env") ? "env:" : "",
                                found.group(2),
                                found.group(3) == null ? "" : ":-" + found.group(3))));
        Map<String, Object> values = new TreeMap<>();
        if (plain.stripLeading().startsWith("{")) {
            json(plain).forEach((key, value) -> values.put(key.split(":", 2)[0], typed(key, value)));
        } else {
            var properties = new TypedProperties(false);
            properties.load(new StringReader(plain.lines().map(String::strip).collect(Collectors.joining("\n"))));
            values.putAll(properties);
        }
        values.forEach((key, value) -> {
            if (value == null || OTHER_PLUGIN.matcher(value.toString()).find()) {
                throw new IllegalArgumentException(
                        ("the value of %s is not supported: it is null, or has $[secret:...] or a"
                                        + " placeholder with options. Set it with a directive or a settings file")
                                .formatted(key));
            }
        });
        return values;
    }

    private static Map<String, JsonElement> json(String text) {
        try {
            Map<String, JsonElement> all =
                    new TreeMap<>(JsonParser.parseString(text).getAsJsonObject().asMap());
            all.keySet().removeIf(key -> key.startsWith(":configurator:"));
            return all;
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("malformed JSON", e);
        }
    }

    private static Object typed(String key, JsonElement value) {
        List<JsonElement> items = value.isJsonArray() ? value.getAsJsonArray().asList() : List.of(value);
        String declared = key.contains(":") ? key.split(":", 2)[1] : value.isJsonArray() ? "[]" : "";
        String name = declared.replaceAll("Collection|[<>\\[\\]]", "");
        Class<?> type = name.isEmpty() ? naturalType(items) : ConfigValues.type(name);
        List<Object> converted = new ArrayList<>();
        items.forEach(item -> converted.add(
                ConfigValues.convert(type, item.isJsonPrimitive() ? item.getAsString() : item.toString())));
        if (declared.startsWith("Collection")) {
            return converted;
        }
        if (!declared.endsWith("[]") && converted.size() != 1) {
            throw new IllegalArgumentException("%s has to have one value".formatted(key));
        }
        return declared.endsWith("[]") ? ConfigValues.array(type, converted) : converted.getFirst();
    }

    private static Class<?> naturalType(List<JsonElement> items) {
        if (items.isEmpty() || !items.stream().allMatch(JsonElement::isJsonPrimitive)) {
            return String.class;
        }
        if (items.stream().allMatch(item -> item.getAsJsonPrimitive().isNumber())) {
            return items.stream().allMatch(item -> item.getAsString().matches("-?\\d+")) ? Long.class : Double.class;
        }
        return items.stream().allMatch(item -> item.getAsJsonPrimitive().isBoolean()) ? Boolean.class : String.class;
    }
}
