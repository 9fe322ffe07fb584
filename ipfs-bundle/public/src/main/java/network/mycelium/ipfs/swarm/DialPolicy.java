package network.mycelium.ipfs.swarm;

import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.dht.AddressScope;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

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
        return switch (AddressScope.of(address)) {
            case PUBLIC, NAME -> !isLan;
            case PRIVATE -> isLan;
            case LOOPBACK ->
                isLan
                        && bootstrap.stream()
                                .flatMap(peer -> peer.addresses().stream())
                                .anyMatch(one -> AddressScope.of(one) == AddressScope.LOOPBACK);
            case UNROUTABLE -> false;
        };
    }

    @Override
    public Optional<String> refuseAddress(Optional<PeerId> peer, Multiaddr address) {
        boolean isAllowed = peer.isEmpty()
                ? !isLan || AddressScope.of(address) != AddressScope.PUBLIC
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
