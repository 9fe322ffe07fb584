package network.mycelium.node.setting;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import network.mycelium.node.command.SecretNames;

/// A setting as its bundle describes it.
///
/// @param type `String`, `Integer`, `Password` and so on
/// @param several whether it takes values divided by commas
/// @param standard its value where none is set, maybe empty
/// @param least the smallest value that it takes, empty without bound; `most` alike
/// @param options the only values that it takes; empty if it takes all of its type
public record Setting(
        String name,
        String type,
        boolean several,
        String standard,
        String meaning,
        String least,
        String most,
        List<String> options) {
    /// The type of a text that must be an OSGi filter. The caller validates it, because this package has no parser.
    public static final String FILTER = "Filter";

    private static final int MAX_SHOWN = 80;

    public Setting {
        options = List.copyOf(options);
    }

    /// Whether its value is shown to nobody.
    public boolean isSecret() {
        return type.equals("Password") || SecretNames.isSecret(name);
    }

    /// A value of its type, or a list of them if it takes several.
    ///
    /// @throws IllegalArgumentException if the text is no such value, with what is allowed
    public Object value(String text) {
        if (!several) {
            return one(text);
        }
        return text.isBlank()
                ? List.of()
                : Arrays.stream(text.split(",", -1))
                        .map(String::strip)
                        .map(this::one)
                        .toList();
    }

    /// Checks a value before it is written or signed: as [#value] does, and against the format that the description
    /// declares, such as `(format: off | size)`. Stored values are read by [#value] alone, so that the component
    /// decides how to fail safely.
    ///
    /// @throws IllegalArgumentException if the text is invalid, with what is expected
    public void check(String text) {
        value(text);
        if (text.isBlank() && (several || standard.isEmpty())) {
            return;
        }
        ValueFormat format = ValueFormat.of(meaning);
        for (String one : several ? text.split(",", -1) : new String[] {text}) {
            if (!format.accepts().test(one.strip())) {
                throw new IllegalArgumentException("%s takes %s%s"
                        .formatted(name, format.expected(), isSecret() ? "" : ", not " + shown(one.strip())));
            }
        }
    }

    /// A value as Configuration Admin takes it: an array where there are several.
    public static Object property(Object value) {
        if (!(value instanceof Collection<?> several)) {
            return value;
        }
        Class<?> type =
                several.isEmpty() ? String.class : several.iterator().next().getClass();
        return several.toArray((Object[]) Array.newInstance(type, 0));
    }

    private Object one(String text) {
        try {
            Object value = parsed(text);
            if (value instanceof Number && !isWithin(value.toString())
                    || !options.isEmpty() && !options.contains(text.strip())) {
                throw new IllegalArgumentException("out of bounds");
            }
            return value;
        } catch (IllegalArgumentException e) {
            throw isSecret()
                    ? new IllegalArgumentException("%s takes %s".formatted(name, wanted()))
                    : new IllegalArgumentException("%s takes %s, not %s".formatted(name, wanted(), shown(text)), e);
        }
    }

    private Object parsed(String text) {
        String bare = text.strip();
        return switch (type) {
            case "Integer" -> Integer.valueOf(bare);
            case "Long" -> Long.valueOf(bare);
            case "Short" -> Short.valueOf(bare);
            case "Byte" -> Byte.valueOf(bare);
            case "Double" -> Double.valueOf(bare);
            case "Float" -> Float.valueOf(bare);
            case "Boolean" -> {
                if (!bare.equalsIgnoreCase("true") && !bare.equalsIgnoreCase("false")) {
                    throw new IllegalArgumentException("neither true nor false");
                }
                yield Boolean.valueOf(bare);
            }
            default -> text;
        };
    }

    private boolean isWithin(String number) {
        // Neither infinite nor no number: those have no place between two bounds.
        var value = new BigDecimal(number);
        return (least.isEmpty() || value.compareTo(new BigDecimal(least)) >= 0)
                && (most.isEmpty() || value.compareTo(new BigDecimal(most)) <= 0);
    }

    private String wanted() {
        if (!options.isEmpty()) {
            return String.join(" or ", options);
        }
        return switch (type) {
            case "Boolean" -> "true or false";
            case "Integer" -> "a whole number" + bounds(Integer.toString(Integer.MAX_VALUE));
            case "Long" -> "a whole number" + bounds("");
            case "Short" -> "a whole number" + bounds(Short.toString(Short.MAX_VALUE));
            case "Byte" -> "a whole number" + bounds(Byte.toString(Byte.MAX_VALUE));
            case "Double", "Float" -> "a number" + bounds("");
            default -> "text";
        };
    }

    private String bounds(String highest) {
        String to = most.isEmpty() ? highest : most;
        return (least.isEmpty() ? "" : " from " + least)
                + (to.isEmpty() ? "" : (least.isEmpty() ? " up to " : " to ") + to);
    }

    private static String shown(String text) {
        String line = text.replaceAll("\\p{Cntrl}", "?");
        return line.length() <= MAX_SHOWN ? line : line.substring(0, MAX_SHOWN) + "...";
    }
}
