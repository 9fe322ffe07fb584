package network.mycelium.libp2p.portmap;

import java.net.InetAddress;
import java.util.List;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.support.address.AddressScope;

/// Decides whether a mapping's external address is announced. A router's claim is not proof, because a firewall or a
/// second router may be in front of it. Used by one thread.
///
/// The address is always a candidate, so the component `nat` asks for a dial-back and announces it on success. This
/// class announces it once a member has connected to it. It also does so while no member outside is connected, because
/// the first ticket of a network needs the address before anybody can test it.
final class MappedAddress {
    private final Multiaddr address;
    private final AddressManager addresses;
    private final AutoCloseable candidate;
    private boolean reached;
    /// Null while the address is not announced.
    private AutoCloseable announcement;

    MappedAddress(Multiaddr address, AddressManager addresses) {
        this.address = address;
        this.addresses = addresses;
        this.candidate = addresses.addCandidate(address);
    }

    Multiaddr address() {
        return address;
    }

    /// What a directly connected member reported.
    ///
    /// @param seen this node's address
    /// @param inbound whether the member dialled
    record Report(Multiaddr seen, boolean inbound) {
        static List<Report> of(List<Connection> connections) {
            return connections.stream()
                    .filter(connection -> !connection.relayed())
                    .flatMap(connection ->
                            connection.observed().map(seen -> new Report(seen, !connection.outbound())).stream())
                    .toList();
        }

        private boolean isFromOutside() {
            return seen.value(Protocol.IP4)
                    .map(InetAddress::ofLiteral)
                    .filter(AddressScope::isPublic)
                    .isPresent();
        }
    }

    void update(List<Report> reports) throws Exception {
        reached |= reports.contains(new Report(address, true));
        boolean wanted = reached || reports.stream().noneMatch(Report::isFromOutside);
        if (wanted && announcement == null) {
            announcement = addresses.add(address);
        } else if (!wanted) {
            withdraw();
        }
    }

    private void withdraw() throws Exception {
        if (announcement != null) {
            announcement.close();
            announcement = null;
        }
    }

    void remove() throws Exception {
        withdraw();
        candidate.close();
    }
}
