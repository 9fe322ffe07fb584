package network.mycelium.node.setting;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.node.command.Sizes;

/// The syntax of a text setting. Metatype has no attribute for it, so a description ends with `(format: A | B)`. Each
/// alternative is one of the names in [#named] or a literal word. It is read without running the bundle's code.
///
/// @param expected what an error message says is valid
record ValueFormat(String expected, Predicate<String> accepts) {
    private static final Pattern DECLARED = Pattern.compile("\\(format: ([^()]+)\\)\\s*$");
    private static final Set<String> NAMED_HOSTS = Set.of("dns", "dns4", "dns6", "dnsaddr", "ip6zone", "p2p");

    /// The format that a description declares; without one, any text is valid.
    static ValueFormat of(String description) {
        Matcher declared = DECLARED.matcher(description);
        if (!declared.find()) {
            return new ValueFormat("text", text -> true);
        }
        List<ValueFormat> all = Arrays.stream(declared.group(1).split("\\|", -1))
                .map(name -> named(name.strip()))
                .toList();
        return new ValueFormat(
                all.stream().map(ValueFormat::expected).collect(Collectors.joining(" or ")),
                text -> all.stream().anyMatch(format -> format.accepts.test(text)));
    }

    private static ValueFormat named(String name) {
        return switch (name) {
            case "size" -> new ValueFormat("a size such as 512M or 10G", text -> parses(text, Sizes::parse));
            case "multiaddr" ->
                new ValueFormat(
                        "a multiaddr such as /ip4/10.0.0.7/tcp/4001 or /dns/node.example.org/tcp/4001",
                        ValueFormat::isMultiaddr);
            case "host:port" -> new ValueFormat("a host and a port such as 127.0.0.1:8080", ValueFormat::isEndpoint);
            case "cidr" -> new ValueFormat("an IPv4 range such as 10.96.0.0/16", ValueFormat::isRange);
            case "cid" -> new ValueFormat("a CID", text -> text.matches("Qm\\w{44}|[bBfFkKzum][\\w+/-]{7,}"));
            case "name=count" -> new ValueFormat("NAME=COUNT", text -> text.matches("[^=]+=\\s*\\d{1,9}"));
            case "name=fraction" ->
                new ValueFormat(
                        "NAME=NUMBER with a number from 0 to 1",
                        text -> text.matches(".+=\\s*(0|0?\\.\\d+|1(\\.0+)?)"));
            default -> new ValueFormat(name, name::equalsIgnoreCase);
        };
    }

    private static boolean parses(String text, Consumer<String> parser) {
        try {
            parser.accept(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isNumber(String text, int most) {
        return text.matches("\\d{1,5}") && Integer.parseInt(text) <= most;
    }

    private static boolean isIp4(String text) {
        return text.matches("\\d+(\\.\\d+){3}") && parses(text, Inet4Address::ofLiteral);
    }

    private static boolean isEndpoint(String text) {
        int colon = text.lastIndexOf(':');
        return colon > 0
                && text.substring(0, colon).matches("[\\w.:%\\[\\]-]+")
                && isNumber(text.substring(colon + 1), 65_535);
    }

    private static boolean isRange(String text) {
        String[] parts = text.split("/", -1);
        return parts.length == 2 && isIp4(parts[0]) && isNumber(parts[1], 32);
    }

    /// Checks the host and the port. The protocols after them are libp2p's to judge.
    private static boolean isMultiaddr(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length < 3 || !parts[0].isEmpty()) {
            return false;
        }
        boolean isHost = switch (parts[1]) {
            case "ip4" -> isIp4(parts[2]);
            case "ip6" -> parses(parts[2], Inet6Address::ofLiteral);
            default -> NAMED_HOSTS.contains(parts[1]) && !parts[2].isEmpty();
        };
        boolean needsPort = !Set.of("dnsaddr", "ip6zone", "p2p").contains(parts[1]);
        return isHost && (!needsPort || parts.length > 4 && parts[3].matches("tcp|udp") && isNumber(parts[4], 65_535));
    }
}
