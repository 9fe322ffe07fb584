package network.mycelium.identity.provider.presence;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;

/// Shortens a list of this node's addresses for a message.
public final class AnnouncedAddresses {
    private AnnouncedAddresses() {}

    /// Reserves up to half of the list for relay addresses, so that a host with many interfaces stays reachable.
    public static List<Multiaddr> limit(List<Multiaddr> addresses, int max) {
        List<Multiaddr> relayed =
                addresses.stream().filter(Multiaddr::isRelayed).limit(max / 2).toList();
        Stream<Multiaddr> direct =
                addresses.stream().filter(address -> !address.isRelayed()).limit(max - relayed.size());
        return Stream.concat(direct, relayed.stream()).toList();
    }
}
