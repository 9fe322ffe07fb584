package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.containers.images.model.DeniedException;

/// Where a node may connect for an image whose name somebody chose who must not reach the node's LAN.
///
/// @param isTrusted whether an operator has named a registry, which may then be anywhere and redirect anywhere
/// @param isOpen whether an address may be contacted for any other registry, its token service or its redirects
/// @param refusal what an error says after the name of a closed host
public record RegistryPolicy(Predicate<String> isTrusted, Predicate<InetAddress> isOpen, String refusal) {
    /// The connection takes the same addresses from the JVM's cache.
    ///
    /// @param isProxied whether a proxy connects, which may know names that this host does not
    /// @throws DeniedException if one address of the host is closed
    void require(URI to, boolean isProxied) throws IOException {
        try {
            if (!Stream.of(InetAddress.getAllByName(to.toURL().getHost())).allMatch(isOpen)) {
                throw new DeniedException(to.getRawAuthority() + " " + refusal);
            }
        } catch (UnknownHostException e) {
            if (!isProxied) {
                throw e;
            }
        }
    }
}
