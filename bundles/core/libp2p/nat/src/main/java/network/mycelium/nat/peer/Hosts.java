package network.mycelium.nat.peer;

import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;

/// Shorthands for the calls to a host.
public final class Hosts {
    private Hosts() {}

    public static boolean offers(Host host, PeerId peer, String protocol) {
        return host.peer(peer)
                .filter(info -> info.protocols().contains(protocol))
                .isPresent();
    }

    public static List<Multiaddr> addresses(Host host, PeerId peer) {
        return host.peer(peer).map(PeerInfo::addresses).orElse(List.of());
    }

    /// The newest connection without a relay. An older one may have lost its mapping in a router.
    public static Optional<Connection> direct(Host host, PeerId peer) {
        return host.connections().stream()
                .filter(c -> c.peer().equals(peer) && !c.relayed() && c.isOpen())
                .max(Comparator.comparing(Connection::opened));
    }

    /// The preferred connection to each peer that is connected without a relay and offers a protocol.
    public static List<Connection> offering(Host host, String protocol) {
        return host.connections().stream()
                .map(Connection::peer)
                .distinct()
                .filter(peer -> offers(host, peer, protocol))
                .flatMap(peer -> host.connection(peer).stream())
                .filter(connection -> !connection.relayed())
                .toList();
    }

    /// Closes a registration with the host, such as an address or a protocol.
    public static void withdraw(AutoCloseable registration) {
        try {
            registration.close();
        } catch (Exception e) {
            System.getLogger(Hosts.class.getName()).log(Level.WARNING, "a registration was not withdrawn", e);
        }
    }
}
