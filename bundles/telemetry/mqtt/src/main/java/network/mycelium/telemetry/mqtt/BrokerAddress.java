package network.mycelium.telemetry.mqtt;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a broker listens.
///
/// @param host a name or an IP address, without brackets
record BrokerAddress(String host, int port, boolean tls) {
    /// Not `java.net.URI`, which refuses the underscores that the names of containers have.
    private static final Pattern URL = Pattern.compile(
            "(?:(tcp|mqtt|tls|ssl|mqtts)://)?(?:\\[([0-9a-f:.]{2,45})]|([a-z0-9._-]{1,253}))(?::(\\d{1,5}))?/?");

    /// @throws IllegalArgumentException if the URL is invalid; the message does not repeat it, as it may have a
    /// password
    static BrokerAddress parse(String url) {
        if (url.contains("@")) {
            throw new IllegalArgumentException(
                    "Invalid --mqtt: the URL has a user name or a password. Use --user and --secret.");
        }
        Matcher parts = URL.matcher(url.strip().toLowerCase(Locale.ROOT));
        if (parts.matches()) {
            String scheme = parts.group(1);
            boolean tls =
                    scheme == null ? "8883".equals(parts.group(4)) : !scheme.equals("tcp") && !scheme.equals("mqtt");
            int usual = tls ? 8883 : 1883;
            int port = parts.group(4) == null ? usual : Integer.parseInt(parts.group(4));
            if (port > 0 && port <= 65_535) {
                return new BrokerAddress(parts.group(2) == null ? parts.group(3) : parts.group(2), port, tls);
            }
        }
        throw new IllegalArgumentException("Invalid --mqtt: expected tcp://HOST[:PORT] or tls://HOST[:PORT].");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
