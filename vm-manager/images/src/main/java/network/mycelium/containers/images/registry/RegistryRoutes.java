package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.Reference;

/// The mirrors, proxy and certificate authorities by which a node reaches registries. Immutable.
///
/// @param httpsProxy for requests over TLS; empty for none, and checked only when a request needs it
/// @param httpProxy for the others
/// @param direct hosts, domains and IPv4 ranges that are reached without the proxy, as in `NO_PROXY`
/// @param authorities PEM files and directories of them that are trusted besides Java's own; they need not exist
public record RegistryRoutes(
        List<Mirror> mirrors, String httpsProxy, String httpProxy, List<String> direct, List<Path> authorities) {
    /// No mirror, no proxy, and Java's own authorities.
    public static final RegistryRoutes DIRECT = new RegistryRoutes(List.of(), "", "", List.of(), List.of());

    /// Where Debian, Red Hat, SUSE and Alpine store the authorities that the host trusts.
    private static final List<String> SYSTEM_BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final Pattern RANGE = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3})/([12]?\\d|3[0-2])");

    /// A registry that is asked before the one that an image names.
    ///
    /// @param prefix of its repositories; empty, or with a slash at the end
    public record Mirror(String registry, String host, String prefix) {
        /// @param text `[REGISTRY=]HOST[/PATH]`; the default registry is `docker.io`
        static Mirror parse(String text) {
            int equals = text.indexOf('=');
            String[] address = text.substring(equals + 1)
                    .strip()
                    .replaceFirst("^https?://", "")
                    .replaceFirst("/+$", "")
                    .split("/", 2);
            try {
                var mirror = new Mirror(
                        Reference.registry(equals < 0 ? "docker.io" : text.substring(0, equals)),
                        address[0],
                        address.length == 1 ? "" : address[1] + "/");
                var _ = mirror.of(Reference.parse("probe"));
                return mirror;
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "Invalid registry mirror \"%s\": expected [REGISTRY=]HOST[/PATH].".formatted(text), e);
            }
        }

        Reference of(Reference image) {
            return new Reference(host, prefix + image.repository(), image.tag(), image.digest());
        }
    }

    public RegistryRoutes {
        mirrors = List.copyOf(mirrors);
        direct = List.copyOf(direct);
        authorities = List.copyOf(authorities);
    }

    /// A node's settings, completed by the variables that Docker and curl read.
    ///
    /// @param proxy empty for that of the environment
    /// @throws IllegalArgumentException if a mirror is invalid
    public static RegistryRoutes of(
            List<String> mirrors, String proxy, List<String> authorities, Map<String, String> environment) {
        List<String> trusted = new ArrayList<>(authorities);
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        trusted.addAll(bundle.isEmpty() ? SYSTEM_BUNDLES : List.of(bundle));
        trusted.addAll(List.of(environment.getOrDefault("SSL_CERT_DIR", "").split(":", -1)));
        return new RegistryRoutes(
                mirrors.stream()
                        .filter(text -> !text.isBlank())
                        .map(Mirror::parse)
                        .toList(),
                proxy.isBlank() ? variable(environment, "HTTPS_PROXY") : proxy.strip(),
                proxy.isBlank() ? variable(environment, "HTTP_PROXY") : proxy.strip(),
                Stream.of(variable(environment, "NO_PROXY")
                                .toLowerCase(Locale.ROOT)
                                .split("[,\\s]+"))
                        .filter(entry -> !entry.isEmpty())
                        .toList(),
                trusted.stream().filter(file -> !file.isBlank()).map(Path::of).toList());
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isBlank() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value).strip();
    }

    private static Optional<URI> proxy(String text) throws IOException {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        // The text may contain a password, so neither the message nor a cause repeats it.
        String problem =
                "Invalid proxy in registry.proxy, HTTPS_PROXY or HTTP_PROXY: expected http://[USER:PASSWORD@]HOST:PORT.";
        try {
            var proxy = new URI(text.contains("://") ? text : "http://" + text);
            if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null) {
                return Optional.of(proxy);
            }
            throw new IOException(problem);
        } catch (URISyntaxException e) {
            throw new IOException(problem + " " + e.getReason() + ".");
        }
    }

    /// The names under which mirrors may have an image, in the order of the settings.
    List<Reference> mirrored(Reference image) {
        return mirrors.stream()
                .filter(mirror -> mirror.registry().equals(image.registry()))
                .map(mirror -> mirror.of(image))
                .toList();
    }

    /// Empty if the address is reached directly.
    ///
    /// @throws IOException if the address needs a proxy, and that is invalid
    Optional<URI> proxyFor(URI to) throws IOException {
        String authority = to.getRawAuthority().toLowerCase(Locale.ROOT);
        if (RegistrySettings.isLoopback(authority) || direct.stream().anyMatch(entry -> covers(entry, authority))) {
            return Optional.empty();
        }
        return proxy("https".equals(to.getScheme()) ? httpsProxy : httpProxy);
    }

    private static boolean covers(String entry, String authority) {
        String host = authority.replaceFirst(":\\d+$", "");
        Matcher range = RANGE.matcher(entry);
        if (range.matches()) {
            int hostBits = 32 - Integer.parseInt(range.group(2));
            return host.matches("\\d{1,3}(\\.\\d{1,3}){3}")
                    && number(host) >>> hostBits == number(range.group(1)) >>> hostBits;
        }
        String domain = entry.replaceFirst("^\\*?\\.", "");
        return "*".equals(entry)
                || Stream.of(host, authority).anyMatch(name -> name.equals(domain) || name.endsWith("." + domain));
    }

    private static long number(String address) {
        return Stream.of(address.split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high << 8 | low);
    }
}
