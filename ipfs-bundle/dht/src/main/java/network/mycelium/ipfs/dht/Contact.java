package network.mycelium.ipfs.dht;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// A peer with the addresses that are known for it.
public record Contact(PeerId id, List<Multiaddr> addresses) {
    private static final int MAX_ADDRESSES = 8;

    public Contact {
        addresses = List.copyOf(addresses);
    }

    KadKey key() {
        return KadKey.of(id.bytes());
    }

    /// Keeps at most eight accepted addresses, those of TCP first.
    public Contact retain(Predicate<Multiaddr> accepted) {
        return new Contact(
                id,
                addresses.stream()
                        .filter(accepted)
                        .distinct()
                        .sorted(Comparator.comparing(address -> !address.isTcp()))
                        .limit(MAX_ADDRESSES)
                        .toList());
    }

    /// Whether it has an address that a host can dial without further transports.
    public boolean isDialable() {
        return addresses.stream().anyMatch(Multiaddr::isTcp);
    }
}
