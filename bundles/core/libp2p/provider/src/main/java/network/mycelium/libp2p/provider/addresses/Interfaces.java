package network.mycelium.libp2p.provider.addresses;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;

/// What "all interfaces" means on this machine now.
final class Interfaces {
    private static final Logger LOG = System.getLogger(Interfaces.class.getName());

    /// Asks the machine about an interface, which may be gone since it was listed: those of containers come and go.
    interface Probe {
        boolean isUp(NetworkInterface network) throws SocketException;
    }

    private Interfaces() {}

    /// The addresses of all listeners, each once. Where IPv4's loopback address serves a port, IPv6's is left out.
    static List<Multiaddr> expand(List<Multiaddr> listened) {
        Set<Multiaddr> all = new LinkedHashSet<>();
        listened.forEach(address -> all.addAll(expand(address)));
        for (Multiaddr address : listened) {
            if (address.parts().getFirst().value().equals("0.0.0.0")) {
                all.remove(Multiaddr.parse(
                        "/ip6/::1/tcp/" + address.value(Protocol.TCP).orElseThrow()));
            }
        }
        return List.copyOf(all);
    }

    /// The addresses that an address such as `/ip4/0.0.0.0/tcp/4001` stands for; others stand for themselves.
    static List<Multiaddr> expand(Multiaddr address) {
        return expand(address, NetworkInterface::isUp);
    }

    static List<Multiaddr> expand(Multiaddr address, Probe probe) {
        String ip = address.parts().getFirst().value();
        if (!ip.equals("0.0.0.0") && !ip.equals("::")
                || address.value(Protocol.TCP).isEmpty()) {
            return List.of(address);
        }
        boolean both = ip.equals("::");
        List<Multiaddr> expanded = new ArrayList<>();
        try {
            for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
                if (!isUp(network, probe)) {
                    continue;
                }
                for (InetAddress found : network.inetAddresses().toList()) {
                    boolean fits = both || found.getAddress().length == 4;
                    if (fits && !found.isLinkLocalAddress()) {
                        List<Multiaddr.Part> parts = new ArrayList<>(address.parts());
                        parts.set(
                                0,
                                Multiaddr.tcp(new InetSocketAddress(found, 0))
                                        .parts()
                                        .getFirst());
                        expanded.add(new Multiaddr(parts));
                    }
                }
            }
        } catch (SocketException e) {
            LOG.log(Level.WARNING, "the network interfaces cannot be listed", e);
        }
        return expanded;
    }

    private static boolean isUp(NetworkInterface network, Probe probe) {
        try {
            return probe.isUp(network);
        } catch (SocketException e) {
            LOG.log(Level.DEBUG, "the interface {0} is left out: {1}", network.getName(), e.getMessage());
            return false;
        }
    }
}
