package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// How registries are reached.
///
/// @param logins by the registry's host, with its port if it has one; asked each time that a registry wants one
/// @param plain whether a host is spoken to without TLS; those on this machine always are
/// @param patience the timeout for connecting, and for each part of a response
/// @param allowed whether a registry may be contacted, by the host in the names of its images
/// @param routes read for each request, so that a change of settings applies at once
public record RegistrySettings(
        LoginSource logins,
        Predicate<String> plain,
        Duration patience,
        Predicate<String> allowed,
        Supplier<RegistryRoutes> routes) {
    /// No logins, a timeout of 30 seconds, and only registries on the loopback: others must be allowed explicitly.
    public static final RegistrySettings USUAL = new RegistrySettings(Map.of(), Set.of(), Duration.ofSeconds(30));

    /// Finds the credentials for a registry.
    public interface LoginSource {
        /// @param problems is told of each place that should have had them, and failed
        Optional<Login> of(String host, Consumer<String> problems);
    }

    /// Fixed settings for registries on the loopback.
    public RegistrySettings(Map<String, Login> logins, Set<String> plain, Duration patience) {
        this(
                (host, _) -> Optional.ofNullable(logins.get(host)),
                Set.copyOf(plain)::contains,
                patience,
                RegistrySettings::isLoopback,
                () -> RegistryRoutes.DIRECT);
    }

    /// @throws IOException if a setting is invalid
    RegistryRoutes currentRoutes() throws IOException {
        try {
            return routes.get();
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// The same with one login for all registries.
    RegistrySettings with(Login login) {
        return new RegistrySettings((_, _) -> Optional.of(login), plain, patience, allowed, routes);
    }

    /// Whether a host is this machine, which nobody listens in on.
    static boolean isLoopback(String host) {
        String name = host.startsWith("[") ? host.substring(0, host.indexOf(']') + 1) : host.replaceFirst(":\\d+$", "");
        return "localhost".equals(name) || "[::1]".equals(name) || name.matches("127(\\.\\d{1,3}){3}");
    }

    boolean isPlain(String host) {
        return plain.test(host) || isLoopback(host);
    }
}
