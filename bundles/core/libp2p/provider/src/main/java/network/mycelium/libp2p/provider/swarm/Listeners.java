package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;

/// Where this node listens. Thread-safe.
final class Listeners implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Listeners.class.getName());

    private final Acceptor acceptor;
    /// By what was asked for.
    private final Map<Multiaddr, Listener> all = new ConcurrentHashMap<>();

    /// Those of them whose socket was also asked for as `/ip6/::`.
    private volatile Set<Multiaddr> dualStack = Set.of();

    Listeners(Acceptor acceptor) {
        this.acceptor = acceptor;
    }

    /// Listens at exactly these addresses from now on; those that are listened on already stay as they are.
    ///
    /// @param before the ports to try first for addresses with port 0
    /// @throws IOException naming those that cannot be had; the others are listened on
    synchronized void listenOn(List<Multiaddr> asked, Map<Multiaddr, Integer> before) throws IOException {
        // Java's socket on all interfaces takes both families, if the host has them, and cannot be bound twice.
        dualStack = asked.stream()
                .filter(address -> ipv6Twin(address).filter(asked::contains).isPresent())
                .collect(Collectors.toSet());
        List<Multiaddr> wanted = new ArrayList<>(asked);
        dualStack.forEach(address -> wanted.removeAll(List.of(ipv6Twin(address).orElseThrow())));
        IOException failure = null;
        for (Multiaddr gone : List.copyOf(all.keySet())) {
            if (!wanted.contains(gone)) {
                all.remove(gone).close();
            }
        }
        for (Multiaddr address : wanted) {
            if (all.containsKey(address)) {
                continue;
            }
            try {
                var listener = new Listener(acceptor, address, before.getOrDefault(address, 0));
                all.put(address, listener);
                listener.start();
            } catch (IOException e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure = new IOException(failure.getMessage() + " " + e.getMessage(), failure);
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /// `/ip6/::` with the port of an address on all IPv4 interfaces; empty for any other address.
    private static Optional<Multiaddr> ipv6Twin(Multiaddr address) {
        return Optional.of(address)
                .filter(any -> any.isTcp() && any.parts().getFirst().value().equals("0.0.0.0"))
                .map(any ->
                        Multiaddr.parse("/ip6/::/tcp/" + any.value(Protocol.TCP).orElseThrow()));
    }

    /// The port of each address that is listened on, by what was asked for.
    Map<Multiaddr, Integer> ports() {
        Map<Multiaddr, Integer> ports = new TreeMap<>(Comparator.comparing(Multiaddr::toString));
        all.forEach((wanted, listener) -> ports.put(wanted, listener.port()));
        return ports;
    }

    /// The listening socket from whose port a destination can be dialled, one on all interfaces if possible.
    Optional<InetSocketAddress> sourceFor(InetAddress destination) {
        return all.values().stream()
                .map(Listener::socket)
                .filter(socket -> reaches(socket.getAddress(), destination))
                .min(Comparator.comparing((InetSocketAddress socket) ->
                                !socket.getAddress().isAnyLocalAddress())
                        .thenComparingInt(InetSocketAddress::getPort));
    }

    private static boolean reaches(InetAddress source, InetAddress destination) {
        return source.isAnyLocalAddress()
                || source.getClass() == destination.getClass()
                        && source.isLoopbackAddress() == destination.isLoopbackAddress();
    }

    /// With real ports.
    List<Multiaddr> addresses() {
        List<Multiaddr> addresses = new ArrayList<>();
        all.forEach((wanted, listener) -> {
            addresses.add(listener.address());
            if (dualStack.contains(wanted)) {
                ipv6Twin(listener.address()).ifPresent(addresses::add);
            }
        });
        return addresses;
    }

    @Override
    public void close() {
        for (Listener listener : all.values()) {
            try {
                listener.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "a listener did not close", e);
            }
        }
    }
}
