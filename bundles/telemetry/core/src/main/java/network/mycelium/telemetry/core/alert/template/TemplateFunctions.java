package network.mycelium.telemetry.core.alert.template;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.node.command.Json;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.Labels;

/// The functions of templates. They print what Prometheus prints; `humanizeDeadline` and `trimSpace` are additions.
final class TemplateFunctions {
    private static final int MAX_PRINTED = 8192;
    private static final Pattern VERB = Pattern.compile("%%|%([-+0]?)(\\d{0,2})(?:\\.(\\d{1,2}))?([a-z])");
    private static final List<String> LARGE = List.of("k", "M", "G", "T", "P", "E", "Z", "Y");
    private static final List<String> BINARY = List.of("ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi");
    private static final List<String> SMALL = List.of("m", "u", "n", "p", "f", "a", "z", "y");

    private TemplateFunctions() {}

    static Optional<Function<List<Object>, Object>> find(String name, int arguments) {
        if (name.equals("printf") && arguments > 0) {
            return Optional.of(TemplateFunctions::printf);
        }
        if (name.equals("index") && arguments == 2) {
            return Optional.of(all -> all.getFirst() instanceof Labels labels ? labels.get(text(all.getLast())) : "");
        }
        return arguments == 1 ? unary(name).map(function -> all -> function.apply(all.getFirst())) : Optional.empty();
    }

    private static Optional<Function<Object, String>> unary(String name) {
        return switch (name) {
            case "trimSpace" -> Optional.of(value -> text(value).strip());
            case "toUpper" -> Optional.of(value -> text(value).toUpperCase(Locale.ROOT));
            case "toLower" -> Optional.of(value -> text(value).toLowerCase(Locale.ROOT));
            case "humanize" -> numeric(value -> Math.abs(value) < 1 ? small(value) : large(value, 1000, LARGE));
            case "humanize1024" -> numeric(value -> large(value, 1024, BINARY));
            case "humanizePercentage" -> numeric(value -> general(value * 100, 4) + "%");
            case "humanizeDuration" -> numeric(TemplateFunctions::duration);
            case "humanizeTimestamp" -> numeric(TemplateFunctions::timestamp);
            case "humanizeDeadline" -> numeric(TemplateFunctions::deadline);
            default -> Optional.empty();
        };
    }

    /// A value that is not a finite number is printed unchanged.
    private static Optional<Function<Object, String>> numeric(DoubleFunction<String> function) {
        return Optional.of(value -> {
            double number = number(value);
            return Double.isFinite(number) ? function.apply(number) : text(value);
        });
    }

    private static double number(Object value) {
        try {
            return value instanceof Double number ? number : Double.parseDouble(text(value));
        } catch (NumberFormatException _) {
            return Double.NaN;
        }
    }

    /// As Go's `%v`.
    static String text(Object value) {
        return switch (value) {
            case Double number -> general(number, 0);
            case Labels labels ->
                labels.toMap().entrySet().stream()
                        .map(label -> label.getKey() + ":" + label.getValue())
                        .collect(Collectors.joining(" ", "map[", "]"));
            default -> value.toString();
        };
    }

    /// As Go's `%g`.
    ///
    /// @param digits zero for as many as the value needs
    private static String general(double value, int digits) {
        if (!Double.isFinite(value) || value == 0) {
            return PromQl.number(value);
        }
        BigDecimal decimal = (digits == 0
                        ? BigDecimal.valueOf(value)
                        : new BigDecimal(value).round(new MathContext(digits, RoundingMode.HALF_EVEN)))
                .stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        return exponent < -4 || exponent >= (digits == 0 ? 6 : digits)
                ? decimal.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent)
                : decimal.toPlainString();
    }

    private static String large(double value, int base, List<String> prefixes) {
        double scaled = value;
        int steps = 0;
        for (; steps < prefixes.size() && Math.abs(scaled) >= base; steps++) {
            scaled /= base;
        }
        return general(scaled, 4) + (steps == 0 ? "" : prefixes.get(steps - 1));
    }

    private static String small(double value) {
        double scaled = value;
        int steps = 0;
        for (; steps < SMALL.size() && scaled != 0 && Math.abs(scaled) < 1; steps++) {
            scaled *= 1000;
        }
        return general(scaled, 4) + (steps == 0 ? "" : SMALL.get(steps - 1));
    }

    private static String duration(double seconds) {
        long whole = (long) Math.abs(seconds);
        if (whole < 60) {
            return small(seconds) + "s";
        }
        return (seconds < 0 ? "-" : "")
                + (whole >= 86_400 ? whole / 86_400 + "d " : "")
                + (whole >= 3600 ? whole / 3600 % 24 + "h " : "")
                + (whole / 60 % 60 + "m " + whole % 60 + "s");
    }

    private static String timestamp(double seconds) {
        String iso = Instant.ofEpochMilli((long) (seconds * 1000)).toString();
        return iso.replace('T', ' ').replaceFirst("(?:(\\.\\d*[1-9])0*)?Z", "$1 +0000 UTC");
    }

    private static String deadline(double seconds) {
        if (seconds < 1) {
            return "now";
        }
        if (seconds < 90) {
            return "in about " + Math.round(seconds) + " s";
        }
        if (seconds < 90 * 60) {
            return "in about " + Math.round(seconds / 60) + " min";
        }
        long hours = Math.round(seconds / 3600);
        return "in about " + (hours < 48 ? hours + " h" : Math.round(hours / 24.0) + " days");
    }

    private static String printf(List<Object> arguments) {
        Iterator<Object> values = arguments.iterator();
        String printed = VERB.matcher(text(values.next())).replaceAll(verb -> {
            if (verb.group(4) == null || !values.hasNext()) {
                return verb.group(4) == null ? "%" : verb.group();
            }
            Object value = values.next();
            String text = convert(verb.group(4), verb.group(3) == null ? -1 : Integer.parseInt(verb.group(3)), value);
            text = verb.group(1).equals("+") && number(value) >= 0 ? "+" + text : text;
            int padding = Math.max(0, Integer.parseInt("0" + verb.group(2)) - text.length());
            return Matcher.quoteReplacement(
                    verb.group(1).equals("-")
                            ? text + " ".repeat(padding)
                            : (verb.group(1).equals("0") ? "0" : " ").repeat(padding) + text);
        });
        return printed.substring(0, Math.min(printed.length(), MAX_PRINTED));
    }

    /// @param precision negative if the format has none
    private static String convert(String verb, int precision, Object value) {
        if (!(value instanceof Double number) || !Double.isFinite(number)) {
            return verb.equals("q") ? Json.write(text(value)) : text(value);
        }
        int decimals = precision < 0 ? 6 : precision;
        return switch (verb) {
            case "f", "d" ->
                new BigDecimal(number)
                        .setScale(verb.equals("d") ? 0 : decimals, RoundingMode.HALF_EVEN)
                        .toPlainString();
            case "e" -> String.format(Locale.ROOT, "%." + decimals + "e", number);
            default -> general(number, Math.max(0, precision));
        };
    }
}
