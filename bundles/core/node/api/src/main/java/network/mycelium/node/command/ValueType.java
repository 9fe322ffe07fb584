package network.mycelium.node.command;

import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The type and default of an argument or option. The value is checked before the command runs. Immutable.
public final class ValueType {
    /// Any text.
    public static final ValueType TEXT = new ValueType(Kind.TEXT);

    /// A file or directory, relative to the caller's working directory. `-` and the empty string stay as they are.
    /// Only callers on the node's host may give one. See [Arguments#file].
    public static final ValueType PATH = new ValueType(Kind.PATH);

    /// A URL, which stays as it is, or else a [#PATH].
    public static final ValueType LOCATION = new ValueType(Kind.LOCATION);

    /// `example.org:80` or `[::1]:80`. See [Arguments#address].
    public static final ValueType HOST_PORT = new ValueType(Kind.HOST_PORT);

    /// One `KEY=VALUE`, whose value may be empty or contain commas. See [Arguments#pairs].
    public static final ValueType KEY_VALUE = new ValueType(Kind.KEY_VALUE);

    /// `KEY=VALUE,KEY=VALUE`. See [Arguments#pairs].
    public static final ValueType KEY_VALUES = new ValueType(Kind.KEY_VALUES);

    /// A number of bytes, or `512M`, `1Gi`, `1.5g`. See [Arguments#size].
    public static final ValueType SIZE = size(1, "bytes");

    /// A [#SIZE] whose bare number is MiB.
    public static final ValueType SIZE_MIB = size(1L << 20, "MiB");

    /// A [#SIZE] whose bare number is GiB.
    public static final ValueType SIZE_GIB = size(1L << 30, "GiB");

    /// An access level. Read it with `get(name, Access.class)`.
    public static final ValueType ACCESS = keyword(Access.class);

    private enum Kind {
        TEXT,
        PATH,
        LOCATION,
        HOST_PORT,
        KEY_VALUE,
        KEY_VALUES,
        INTEGER,
        DECIMAL,
        SIZE,
        DURATION,
        KEYWORD,
        CUSTOM
    }

    /// A checked value.
    ///
    /// @param text as typed, except that a keyword has its declared spelling and a path is absolute
    record Value(String text, Object parsed) {}

    private final Kind kind;

    // Written only on a new copy, before it is returned.
    private List<String> keywords = List.of();
    private List<?> constants = List.of();
    private Function<String, ?> parser;
    private ChronoUnit timeUnit;
    private long unit = 1;
    private String unitName = "";
    private String min;
    private String max;
    private String fallback;

    private ValueType(Kind kind) {
        this.kind = kind;
    }

    private ValueType copy() {
        var copy = new ValueType(kind);
        copy.keywords = keywords;
        copy.constants = constants;
        copy.parser = parser;
        copy.timeUnit = timeUnit;
        copy.unit = unit;
        copy.unitName = unitName;
        copy.min = min;
        copy.max = max;
        copy.fallback = fallback;
        return copy;
    }

    /// An integer in an inclusive range. See [Arguments#number(String)] and [Arguments#longNumber].
    public static ValueType integer(long min, long max) {
        return new ValueType(Kind.INTEGER).between(Long.toString(min), Long.toString(max));
    }

    /// An `int` of at least `min`.
    public static ValueType integer(int min) {
        return integer(min, Integer.MAX_VALUE);
    }

    /// A number with a fraction, in an inclusive range. See [Arguments#decimal].
    public static ValueType decimal(double min, double max) {
        return new ValueType(Kind.DECIMAL).between(plain(min), plain(max));
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private static ValueType size(long unit, String unitName) {
        var type = new ValueType(Kind.SIZE);
        type.unit = unit;
        type.unitName = unitName;
        return type;
    }

    /// `90s`, `1h30m` or `1d`. See [Arguments#duration].
    ///
    /// @param bare the unit of a number without one
    public static ValueType duration(ChronoUnit bare) {
        var type = new ValueType(Kind.DURATION);
        type.timeUnit = bare;
        type.unit = bare.getDuration().toMillis();
        type.unitName = bare == ChronoUnit.MILLIS ? "milliseconds" : bare.name().toLowerCase(Locale.ROOT);
        return type;
    }

    /// One of these keywords, in any letter case and with `_` for `-`. [Arguments#text] returns it as declared.
    public static ValueType keyword(String... keywords) {
        return new ValueType(Kind.KEYWORD).or(keywords);
    }

    /// A constant of an enum, written `read-only` for `READ_ONLY`. See [Arguments#get].
    public static ValueType keyword(Class<? extends Enum<?>> constants) {
        var type = new ValueType(Kind.KEYWORD);
        type.constants = List.of(constants.getEnumConstants());
        List<String> keywords = new ArrayList<>();
        for (Enum<?> constant : constants.getEnumConstants()) {
            keywords.add(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        type.keywords = List.copyOf(keywords);
        return type;
    }

    /// A type of the command's own. See [Arguments#get].
    ///
    /// @param parser throws an `IllegalArgumentException` whose message says what it expected
    public static ValueType parsedBy(Function<String, ?> parser) {
        var type = new ValueType(Kind.CUSTOM);
        type.parser = parser;
        return type;
    }

    /// Also accepts these keywords, as in `integer(0, 1000).or("all")`. See [Arguments#is].
    public ValueType or(String... more) {
        ValueType type = copy();
        List<String> all = new ArrayList<>(keywords);
        all.addAll(List.of(more));
        type.keywords = List.copyOf(all);
        return type;
    }

    /// Limits a size or duration to an inclusive range, written as a user would: `between("1s", "1h")`.
    public ValueType between(String least, String most) {
        ValueType type = copy();
        type.min = least;
        type.max = most;
        return type;
    }

    /// Sets the default, written as a user would. Help shows it.
    public ValueType orElse(Object value) {
        ValueType type = copy();
        type.fallback = value.toString();
        return type;
    }

    /// The default, as a user would write it.
    public Optional<String> defaultValue() {
        return Optional.ofNullable(fallback);
    }

    /// The keywords that it accepts.
    public List<String> keywords() {
        return keywords;
    }

    /// Whether a value may name a file on the node's host.
    public boolean isPath() {
        return kind == Kind.PATH || kind == Kind.LOCATION;
    }

    boolean isPair() {
        return kind == Kind.KEY_VALUE;
    }

    boolean isWhole() {
        return kind == Kind.INTEGER || kind == Kind.SIZE || kind == Kind.DURATION;
    }

    /// Describes the accepted values for help, such as `1 to 100`. Empty if the type adds nothing to a description.
    public String hint() {
        List<String> parts = new ArrayList<>();
        if (kind == Kind.KEYWORD) {
            parts.add("one of: " + String.join(", ", keywords));
        }
        if (max != null && !isOpenEnded()) {
            parts.add(min + " to " + max);
        }
        if (kind == Kind.SIZE || kind == Kind.DURATION) {
            parts.add("such as %s; a plain number is %s"
                    .formatted(kind == Kind.SIZE ? "512M or 2G" : "90s or 2h", unitName));
        }
        return String.join("; ", parts);
    }

    private boolean isOpenEnded() {
        return kind == Kind.INTEGER && Long.parseLong(max) >= Integer.MAX_VALUE;
    }

    /// @param name of the argument or option, for the error
    /// @throws UsageException if the text is not of this type
    Value check(String name, String text, Arguments caller) {
        for (int i = 0; i < keywords.size(); i++) {
            String keyword = keywords.get(i);
            if (keyword.equalsIgnoreCase(text.replace('_', '-')) || keyword.equalsIgnoreCase(text)) {
                return new Value(keyword, i < constants.size() ? constants.get(i) : keyword);
            }
        }
        try {
            if (isPath() && !text.isEmpty() && !text.equals("-")) {
                String path = kind == Kind.PATH ? caller.path(text).toString() : caller.location(text);
                return new Value(path, path);
            }
            Object parsed = parse(text);
            if (max != null
                    && (magnitude(parsed).compareTo(magnitude(parse(min))) < 0
                            || magnitude(parsed).compareTo(magnitude(parse(max))) > 0)) {
                throw new IllegalArgumentException("out of range");
            }
            return new Value(text, parsed);
        } catch (IllegalArgumentException e) {
            // A custom parser decides itself whether its message may repeat the value, which may be a secret.
            throw new UsageException(
                    kind == Kind.CUSTOM
                            ? "Invalid %s: %s".formatted(name, e.getMessage())
                            : "Invalid %s \"%s\": expected %s.%s"
                                    .formatted(name, text, expected(), Suggestions.didYouMean(text, keywords)),
                    e);
        }
    }

    private Object parse(String text) {
        return switch (kind) {
            case TEXT, PATH, LOCATION -> text;
            case HOST_PORT -> address(text);
            case KEY_VALUE -> matching(text, "(?s)[^=]+=.*");
            case KEY_VALUES -> {
                Stream.of(text.split(",")).forEach(pair -> matching(pair, "(?s)\\s*|.*=.*"));
                yield text;
            }
            case INTEGER -> Long.valueOf(text);
            case DECIMAL -> Double.valueOf(text);
            case SIZE -> Sizes.parse(text, unit);
            case DURATION -> Durations.parse(text, timeUnit);
            case KEYWORD -> throw new IllegalArgumentException("no keyword matches");
            case CUSTOM -> parser.apply(text);
        };
    }

    private static String matching(String text, String pattern) {
        if (!text.matches(pattern)) {
            throw new IllegalArgumentException("does not match " + pattern);
        }
        return text;
    }

    private static InetSocketAddress address(String text) {
        matching(text, "([^\\s:/\\[\\]]+|\\[[\\w:.%]+]):\\d{1,5}");
        int colon = text.lastIndexOf(':');
        return InetSocketAddress.createUnresolved(
                text.substring(0, colon).replaceAll("[\\[\\]]", ""), Integer.parseInt(text.substring(colon + 1)));
    }

    private static BigDecimal magnitude(Object parsed) {
        return parsed instanceof Duration duration
                ? BigDecimal.valueOf(duration.toMillis())
                : new BigDecimal(parsed.toString());
    }

    private String expected() {
        String range = max == null ? "" : " from %s to %s".formatted(min, max);
        String type = switch (kind) {
            case TEXT, CUSTOM, PATH, LOCATION -> "a path";
            case HOST_PORT -> "HOST:PORT";
            case KEY_VALUE, KEY_VALUES -> "KEY=VALUE";
            case INTEGER -> isOpenEnded() ? "an integer of at least " + min : "an integer" + range;
            case DECIMAL -> "a number" + range;
            case SIZE -> "a size" + (max == null ? " such as 512M or 1.5G" : range);
            case DURATION -> "a duration" + (max == null ? " such as 90s, 1h30m or 1d" : range);
            case KEYWORD -> "one of " + String.join(", ", keywords);
        };
        return kind == Kind.KEYWORD || keywords.isEmpty() ? type : type + ", or " + String.join(" or ", keywords);
    }

    /// Converts an integer, size or duration to the unit of a bare number.
    ///
    /// @throws UsageException if it is not a whole number of that unit
    long inBareUnit(String name, Value value) {
        long amount = magnitude(value.parsed()).longValueExact();
        if (amount % unit != 0) {
            throw new UsageException(
                    "Invalid %s \"%s\": expected a whole number of %s.".formatted(name, value.text(), unitName));
        }
        return amount / unit;
    }
}
