package network.mycelium.ipfs.swarm;

import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.ipfs.dht.DhtAddresses;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.address.AddressScope;

/// Keeps strangers from directing this node to addresses behind its firewall. In the WAN it dials only public
/// addresses, and in a LAN only private ones. The operator's bootstrap addresses are exempt. Thread-safe.
final class DialPolicy implements ConnectionGate {
    private final boolean isLan;
    private volatile List<Contact> bootstrap = List.of();

    DialPolicy(boolean isLan) {
        this.isLan = isLan;
    }

    /// @param peers with IP addresses, not names
    void exempt(List<Contact> peers) {
        bootstrap = List.copyOf(peers);
    }

    /// Whether an address that a stranger named may be used. The host asks again for each IP address of a name.
    boolean accepts(Multiaddr address) {
        if (!isLan) {
            return DhtAddresses.isGlobal(address) || DhtAddresses.isName(address);
        }
        return DhtAddresses.isIn(address, AddressScope.PRIVATE)
                || (DhtAddresses.isIn(address, AddressScope.LOOPBACK)
                        && bootstrap.stream()
                                .flatMap(peer -> peer.addresses().stream())
                                .anyMatch(one -> DhtAddresses.isIn(one, AddressScope.LOOPBACK)));
    }

    @Override
    public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
        boolean isAllowed = peer.isEmpty()
                ? !isLan || !DhtAddresses.isGlobal(address)
                : accepts(address) || isBootstrap(peer.get(), address.withoutPeer());
        return isAllowed
                ? Optional.empty()
                : Optional.of("%s is not a %s address".formatted(address, isLan ? "private" : "public"));
    }

    private boolean isBootstrap(PeerId peer, Multiaddr address) {
        return bootstrap.stream()
                .anyMatch(one -> one.id().equals(peer) && one.addresses().contains(address));
    }
}
