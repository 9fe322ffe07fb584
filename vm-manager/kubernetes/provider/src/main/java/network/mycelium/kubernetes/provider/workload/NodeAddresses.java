package network.mycelium.kubernetes.provider.workload;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;

/// Chooses the IPv4 address at which other hosts reach a node. A node also announces those of its container bridges.
///
/// @param bridges the addresses of this host's bridges, which other hosts often have too
record NodeAddresses(Set<String> bridges) {
    static NodeAddresses ofThisHost() {
        try {
            return new NodeAddresses(NetworkInterface.networkInterfaces()
                    .filter(device -> device.getName().matches("(my-|docker|virbr|podman).*"))
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet()));
        } catch (SocketException e) {
            throw new UncheckedIOException("Cannot list the addresses of this host", e);
        }
    }

    /// @param connected the remote address of the connection to the node, if there is one
    /// @return empty if it has none
    String choose(List<Multiaddr> announced, Stream<Multiaddr> connected) {
        List<String> usable = ipv4(announced.stream().filter(Multiaddr::isTcp))
                .filter(address -> !InetAddress.ofLiteral(address).isLoopbackAddress() && !bridges.contains(address))
                .toList();
        return Stream.concat(ipv4(connected).filter(usable::contains), usable.stream())
                .findFirst()
                .orElse("");
    }

    private static Stream<String> ipv4(Stream<Multiaddr> addresses) {
        return addresses.flatMap(address -> address.value(Multiaddr.Protocol.IP4).stream());
    }
}
