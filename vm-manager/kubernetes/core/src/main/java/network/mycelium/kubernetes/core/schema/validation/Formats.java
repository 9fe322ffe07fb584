package network.mycelium.kubernetes.core.schema.validation;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The checks of single values, which the schema names with `is=`.
final class Formats {
    static final String NOT_NEGATIVE = "must be greater than or equal to 0";

    private static final Pattern PERCENT = Pattern.compile("[0-9]{1,9}%");
    private static final Pattern IPV4 = Pattern.compile("(?:(?:0|[1-9][0-9]{0,2})\\.){3}(?:0|[1-9][0-9]{0,2})");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,43}");
    private static final Pattern PREFIX_LENGTH = Pattern.compile("[0-9]{1,3}");
    private static final int MAX_PORT = 65_535;
    private static final int MAX_MODE = 0777;

    private Formats() {}

    static void check(String format, Checked checked) {
        if (format.equals("labels")) {
            checked.object().pairs().forEach((name, value) -> {
                Names.qualified(name).forEach(checked.with(name)::invalid);
                Names.labelValue(value).forEach(checked.with(value)::invalid);
            });
        } else {
            (checked.value() instanceof Long number ? ofNumber(format, number) : ofText(format, checked.text()))
                    .forEach(checked::invalid);
        }
    }

    private static List<String> ofNumber(String format, long number) {
        return switch (format) {
            case "count", "share" -> unless(number >= 0, NOT_NEGATIVE);
            case "positive" -> unless(number > 0, "must be greater than 0");
            case "port" -> unless(number >= 1 && number <= MAX_PORT, "must be between 1 and 65535, inclusive");
            case "id" ->
                unless(number >= 0 && number <= Integer.MAX_VALUE, "must be between 0 and 2147483647, inclusive");
            case "mode" ->
                unless(
                        number >= 0 && number <= MAX_MODE,
                        "must be a number between 0 and 0777 (octal), both inclusive");
            case "weight" -> unless(number >= 1 && number <= 100, "must be in the range 1-100");
            default -> throw new IllegalStateException("unknown format of numbers: " + format);
        };
    }

    private static List<String> ofText(String format, String text) {
        return switch (format) {
            case "label" -> Names.label(text);
            case "subdomain" -> Names.subdomain(text);
            case "service" -> Names.service(text);
            case "qualified" -> Names.qualified(text);
            case "key" -> Names.key(text);
            case "header" -> Names.header(text);
            case "port", "portName" -> Names.portName(text);
            case "host" ->
                isAddress(text)
                        ? List.of("must be a DNS name, not an IP address")
                        : Names.subdomain(text.startsWith("*.") ? text.substring(2) : text);
            case "search" ->
                text.equals(".")
                        ? List.of()
                        : Names.subdomain(withoutFinalDot(text).replace('_', 'x'));
            case "variable" ->
                unless(
                        text.chars().allMatch(c -> c >= ' ' && c <= '~' && c != '='),
                        "a valid environment variable name must consist only of printable ASCII characters other than '='");
            case "share" ->
                unless(
                        PERCENT.matcher(text).matches(),
                        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
            case "ip" -> unless(isAddress(text), "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
            case "cidr" -> unless(isNetwork(text), "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)");
            case "relative", "file" -> path(text, format.equals("file"));
            default -> throw new IllegalStateException("unknown format of text: " + format);
        };
    }

    private static List<String> path(String path, boolean isFile) {
        List<String> all = new ArrayList<>(unless(!path.startsWith("/"), "must be a relative path"));
        all.addAll(unless(!ascends(path), "must not contain '..'"));
        all.addAll(unless(!isFile || !path.startsWith("..") || path.startsWith("../"), "must not start with '..'"));
        return all;
    }

    static boolean ascends(String path) {
        return ("/" + path + "/").contains("/../");
    }

    static String withoutFinalDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    /// The number of a share, with or without a percent sign; -1 if it is neither.
    static long share(Checked share) {
        if (share.value() instanceof String text) {
            return PERCENT.matcher(text).matches() ? Long.parseLong(text.substring(0, text.length() - 1)) : -1;
        }
        return share.number();
    }

    static void atMostAll(Checked share) {
        share.invalidIf(share.value() instanceof String && share(share) > 100, "must not be greater than 100%");
    }

    static boolean isAddress(String text) {
        try {
            return (IPV4.matcher(text).matches() || IPV6.matcher(text).matches())
                    && InetAddress.ofLiteral(text) != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    static boolean isNetwork(String text) {
        String[] parts = text.split("/", 2);
        return parts.length == 2
                && isAddress(parts[0])
                && PREFIX_LENGTH.matcher(parts[1]).matches()
                && Integer.parseInt(parts[1])
                        <= Byte.SIZE * InetAddress.ofLiteral(parts[0]).getAddress().length;
    }

    /// Both are valid networks.
    static boolean isStrictlyInside(String inner, String outer) {
        String[] small = inner.split("/", 2);
        String[] large = outer.split("/", 2);
        byte[] one = InetAddress.ofLiteral(small[0]).getAddress();
        byte[] other = InetAddress.ofLiteral(large[0]).getAddress();
        int prefix = Integer.parseInt(large[1]);
        return one.length == other.length
                && Integer.parseInt(small[1]) > prefix
                && new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength() <= Byte.SIZE * one.length - prefix;
    }

    private static List<String> unless(boolean valid, String problem) {
        return valid ? List.of() : List.of(problem);
    }
}
