package network.mycelium.containers.images.registry;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.support.web.Proxies;
import network.mycelium.support.web.TrustedAuthorities;

/// The mirrors, proxy and certificate authorities by which a node reaches registries. Immutable.
///
/// @param authorities PEM files and directories of them that are trusted besides Java's own; they need not exist
public record RegistryRoutes(List<Mirror> mirrors, Proxies proxies, List<Path> authorities) {
    /// No mirror, no proxy, and Java's own authorities.
    public static final RegistryRoutes DIRECT = new RegistryRoutes(List.of(), Proxies.of(Map.of()), List.of());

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
        authorities = List.copyOf(authorities);
    }

    /// A node's settings, completed by the variables that Docker and curl read.
    ///
    /// @param proxy empty for that of the environment
    /// @throws IllegalArgumentException if a mirror is invalid
    public static RegistryRoutes of(
            List<String> mirrors, String proxy, List<String> authorities, Map<String, String> environment) {
        return new RegistryRoutes(
                mirrors.stream()
                        .filter(text -> !text.isBlank())
                        .map(Mirror::parse)
                        .toList(),
                Proxies.of(environment).overriddenBy("registry.proxy", proxy),
                Stream.concat(
                                authorities.stream()
                                        .filter(file -> !file.isBlank())
                                        .map(Path::of),
                                TrustedAuthorities.ofHost(environment).stream())
                        .toList());
    }

    /// The names under which mirrors may have an image, in the order of the settings.
    List<Reference> mirrored(Reference image) {
        return mirrors.stream()
                .filter(mirror -> mirror.registry().equals(image.registry()))
                .map(mirror -> mirror.of(image))
                .toList();
    }
}
