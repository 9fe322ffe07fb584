package network.mycelium.repository.provider.index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.osgi.framework.Version;

/// Typed attribute values as text (OSGi Compendium 132.5.6).
final class AttributeValues {
    private AttributeValues() {}

    /// @throws IllegalArgumentException if the type is unknown or the value does not have it
    static Object parse(String type, String value) {
        if (type.equals("List")) {
            return split(value);
        }
        if (type.startsWith("List<") && type.endsWith(">")) {
            String element = type.substring("List<".length(), type.length() - 1).strip();
            return split(value).stream().map(item -> scalar(element, item)).toList();
        }
        return scalar(type, value);
    }

    private static Object scalar(String type, String value) {
        return switch (type) {
            case "String" -> value;
            case "Version" -> Version.parseVersion(value);
            case "Long" -> Long.valueOf(value.strip());
            case "Double" -> Double.valueOf(value.strip());
            default -> throw new IllegalArgumentException("unknown attribute type " + type);
        };
    }

    private static List<String> split(String value) {
        if (value.isBlank()) {
            return List.of();
        }
        List<String> items = new ArrayList<>();
        var item = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\\' && i + 1 < value.length() && ",\\".indexOf(value.charAt(i + 1)) >= 0) {
                item.append(value.charAt(++i));
            } else if (c == ',') {
                items.add(item.toString().strip());
                item.setLength(0);
            } else {
                item.append(c);
            }
        }
        items.add(item.toString().strip());
        return items;
    }

    static String type(Object value) {
        return switch (value) {
            case Version _ -> "Version";
            case Long _ -> "Long";
            case Double _ -> "Double";
            case Collection<?> list ->
                "List<" + (list.isEmpty() ? "String" : type(list.iterator().next())) + ">";
            default -> "String";
        };
    }

    static String text(Object value) {
        return value instanceof Collection<?> list
                ? list.stream()
                        .map(item -> item.toString().replace("\\", "\\\\").replace(",", "\\,"))
                        .collect(Collectors.joining(","))
                : value.toString();
    }
}
