package network.mycelium.support.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.support.address.AddressRange;

/// Selects the proxy of a request as curl and Go do. It looks up no name. Immutable.
public final class Proxies {
    /// An IPv6 address has a port only after its brackets.
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");

    private final String https;
    private final String http;
    private final String source;
    private final List<String> exceptions;

    private Proxies(String https, String http, String source, List<String> exceptions) {
        this.https = https;
        this.http = http;
        this.source = source;
        this.exceptions = exceptions;
    }

    /// Reads `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, or else their lower-case forms.
    public static Proxies of(Map<String, String> environment) {
        return new Proxies(
                variable(environment, "HTTPS_PROXY"),
                variable(environment, "HTTP_PROXY"),
                "HTTPS_PROXY or HTTP_PROXY",
                List.of(variable(environment, "NO_PROXY")
                        .toLowerCase(Locale.ROOT)
                        .split("[,\\s]+")));
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isBlank() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value).strip();
    }

    /// The same exceptions, with the proxy of a setting unless that is blank.
    ///
    /// @param setting its name, for errors
    public Proxies overriddenBy(String setting, String proxy) {
        String both = setting + ", " + source;
        return proxy.isBlank()
                ? new Proxies(https, http, both, exceptions)
                : new Proxies(proxy.strip(), proxy.strip(), both, exceptions);
    }

    /// Empty if no proxy is named for the address, or it is on the loopback or in `NO_PROXY`.
    ///
    /// @throws IOException if the address needs a proxy, and that is invalid
    public Optional<URI> select(URI to) throws IOException {
        String text = "https".equalsIgnoreCase(to.getScheme()) ? https : http;
        if (text.isEmpty() || isExempt(to.toURL())) {
            return Optional.empty();
        }
        // The text may contain a password, so neither the message nor a cause repeats it.
        String problem =
                "Invalid proxy in %s: expected http://[USER:PASSWORD@]HOST:PORT, with the password percent-encoded"
                        .formatted(source);
        try {
            var proxy = new URI(text.contains("://") ? text : "http://" + text);
            if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null && proxy.getPort() <= 0xffff) {
                return Optional.of(proxy);
            }
            throw new IOException(problem);
        } catch (URISyntaxException e) {
            throw new IOException(problem + " (" + e.getReason() + ")");
        }
    }

    /// It takes a URL because a URI has no host if the name contains an underscore.
    boolean isExempt(URL to) {
        String host = to.getHost().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        int port = to.getPort() < 0 ? to.getDefaultPort() : to.getPort();
        Optional<InetAddress> ip = range(host).map(AddressRange::first);
        if ("localhost".equals(host)
                || ip.filter(InetAddress::isLoopbackAddress).isPresent()) {
            return true;
        }
        return exceptions.stream().anyMatch(entry -> {
            Matcher withPort = WITH_PORT.matcher(entry);
            return withPort.matches()
                    ? Integer.parseInt(withPort.group(2)) == port && covers(withPort.group(1), host, ip)
                    : covers(entry, host, ip);
        });
    }

    private static boolean covers(String entry, String host, Optional<InetAddress> ip) {
        if ("*".equals(entry)) {
            return true;
        }
        if (ip.isPresent()) {
            return range(entry).filter(range -> range.contains(ip.get())).isPresent();
        }
        String domain = entry.replaceAll("^\\*?\\.|\\.$", "");
        return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
    }

    /// Empty for a name.
    private static Optional<AddressRange> range(String text) {
        try {
            return Optional.of(AddressRange.parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
