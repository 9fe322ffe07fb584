package network.mycelium.containers.core;

/// A port of a service.
///
/// @param name as `http`; may be empty
/// @param port at the service's address
/// @param target in the container
/// @param published the port on the addresses of each selected node; 0 for none
/// @param publishedAddress the only address of a node at which it is published; empty for all
public record Port(String name, int port, int target, Protocol protocol, int published, String publishedAddress) {
    public enum Protocol {
        TCP,
        UDP
    }

    /// A port that is not published.
    public Port(String name, int port, int target, Protocol protocol) {
        this(name, port, target, protocol, 0, "");
    }

    public boolean isPublished() {
        return published != 0;
    }

    /// Whether both need the same socket of a node.
    public boolean conflictsWith(Port other) {
        return isPublished()
                && published == other.published
                && protocol == other.protocol
                && (publishedAddress.isEmpty()
                        || other.publishedAddress.isEmpty()
                        || publishedAddress.equals(other.publishedAddress));
    }

    /// Where it is published, such as `8080`, `53/udp` or `127.0.0.1:8080`.
    public String publication() {
        String host = publishedAddress.contains(":") ? "[" + publishedAddress + "]" : publishedAddress;
        return (host.isEmpty() ? "" : host + ":") + published + (protocol == Protocol.UDP ? "/udp" : "");
    }
}
