package network.mycelium.repository.maven.feature.activator;

import java.io.IOException;
import java.lang.reflect.Array;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.felix.utils.properties.InterpolationHelper;
import org.osgi.framework.BundleContext;

/// The typed values of a configuration in a generated bundle. Each line is `KEY TYPE VALUE...`, URL-encoded; the type
/// is
/// a simple class name, with `[]` for an array or `<>` for a collection.
public final class ConfigValues {
    public static final String FILE = "OSGI-INF/config.txt";

    private static final Map<String, Class<?>> TYPES = Stream.of(
                    String.class,
                    Integer.class,
                    int.class,
                    Long.class,
                    long.class,
                    Float.class,
                    float.class,
                    Double.class,
                    double.class,
                    Byte.class,
                    byte.class,
                    Short.class,
                    short.class,
                    Character.class,
                    char.class,
                    Boolean.class,
                    boolean.class)
            .collect(Collectors.toMap(Class::getSimpleName, type -> type));

    private ConfigValues() {}

    public static byte[] write(Map<String, Object> values) {
        var text = new StringBuilder();
        new TreeMap<>(values).forEach((key, value) -> {
            List<?> items = List.of(value);
            String type = value.getClass().getSimpleName();
            if (value.getClass().isArray()) {
                items = IntStream.range(0, Array.getLength(value))
                        .mapToObj(i -> Array.get(value, i))
                        .toList();
            } else if (value instanceof Collection<?> several) {
                items = List.copyOf(several);
                type = (items.isEmpty() ? String.class : items.getFirst().getClass()).getSimpleName() + "<>";
            }
            text.append(encode(key)).append(' ').append(type);
            items.forEach(item -> text.append(' ').append(encode(item.toString())));
            text.append('\n');
        });
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /// Reads the values of a bundle, and replaces their placeholders as Karaf does.
    static Map<String, Object> read(BundleContext context) throws IOException {
        List<List<String>> lines = new String(KarafHome.entry(context, FILE), StandardCharsets.UTF_8)
                .lines()
                .map(line -> Stream.of(line.split(" ", -1))
                        .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                        .toList())
                .toList();
        Map<String, String> others = new HashMap<>();
        lines.stream().filter(line -> line.size() == 3).forEach(line -> others.put(line.get(0), line.get(2)));
        Map<String, Object> values = new TreeMap<>();
        for (List<String> line : lines) {
            String key = line.get(0);
            Class<?> type = TYPES.get(line.get(1).replaceFirst("\\W+", ""));
            Map<String, String> siblings = new HashMap<>(others);
            siblings.remove(key);
            List<Object> items = new ArrayList<>();
            for (String item : line.subList(2, line.size())) {
                items.add(convert(
                        type,
                        InterpolationHelper.substVars(
                                item, "", null, siblings, name -> KarafHome.property(context, name))));
            }
            values.put(
                    key,
                    line.get(1).endsWith("[]")
                            ? array(type, items)
                            : line.get(1).endsWith("<>") ? items : items.getFirst());
        }
        return values;
    }

    /// @param type a simple class name, such as `Long` or `int`
    /// @throws IllegalArgumentException if Configuration Admin has no such type
    public static Class<?> type(String type) {
        if (!TYPES.containsKey(type)) {
            throw new IllegalArgumentException("unknown type " + type);
        }
        return TYPES.get(type);
    }

    public static Object array(Class<?> type, List<Object> items) {
        Object array = Array.newInstance(type, items.size());
        for (int i = 0; i < items.size(); i++) {
            Array.set(array, i, items.get(i));
        }
        return array;
    }

    public static Object convert(Class<?> type, String text) {
        return switch (type.getSimpleName()) {
            case "Integer", "int" -> Integer.valueOf(text);
            case "Long", "long" -> Long.valueOf(text);
            case "Float", "float" -> Float.valueOf(text);
            case "Double", "double" -> Double.valueOf(text);
            case "Byte", "byte" -> Byte.valueOf(text);
            case "Short", "short" -> Short.valueOf(text);
            case "Character", "char" -> text.charAt(0);
            case "Boolean", "boolean" -> Boolean.valueOf(text);
            default -> text;
        };
    }
}
