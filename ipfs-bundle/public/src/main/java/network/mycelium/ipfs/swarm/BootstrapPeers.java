package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.ipfs.dht.DhtAddresses;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.dns.DnsaddrResolver;

/// The configured bootstrap peers, with their names resolved.
///
/// @param failures why some addresses could not be resolved
record BootstrapPeers(List<Contact> peers, List<String> failures) {
    static BootstrapPeers resolve(List<Multiaddr> configured, DnsaddrResolver resolver) {
        Map<PeerId, List<Multiaddr>> byPeer = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        for (Multiaddr entry : configured) {
            try {
                List<Multiaddr> usable = resolver.resolve(entry).stream()
                        .filter(address -> address.isTcp() && address.peer().isPresent())
                        .toList();
                if (usable.isEmpty()) {
                    throw new IOException("it has no TCP address");
                }
                for (Multiaddr address : usable) {
                    List<Multiaddr> numeric = numeric(address.withoutPeer());
                    byPeer.computeIfAbsent(address.peer().orElseThrow(), _ -> new ArrayList<>())
                            .addAll(numeric);
                }
            } catch (IOException e) {
                failures.add("%s cannot be resolved: %s".formatted(entry, e.getMessage()));
            }
        }
        return new BootstrapPeers(
                byPeer.entrySet().stream()
                        .map(peer -> new Contact(peer.getKey(), peer.getValue()))
                        .toList(),
                List.copyOf(failures));
    }

    private static List<Multiaddr> numeric(Multiaddr address) throws UnknownHostException {
        if (DhtAddresses.ip(address).isPresent()) {
            return List.of(address);
        }
        Multiaddr.Part name = address.parts().getFirst();
        int port = Integer.parseInt(address.value(Multiaddr.Protocol.TCP).orElseThrow());
        return Arrays.stream(InetAddress.getAllByName(name.value()))
                .filter(ip -> name.protocol()
                        != (ip instanceof Inet4Address ? Multiaddr.Protocol.DNS6 : Multiaddr.Protocol.DNS4))
                .map(ip -> Multiaddr.tcp(new InetSocketAddress(ip, port)))
                .toList();
    }
}
