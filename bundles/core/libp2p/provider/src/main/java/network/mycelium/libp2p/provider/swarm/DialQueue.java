package network.mycelium.libp2p.provider.swarm;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.Multiaddr.Protocol;
import network.mycelium.support.address.AddressScope;

/// The order in which one dial tries addresses. Direct ones come first, the nearest first. Relayed ones start when all
/// direct ones have failed, or after [#RELAY_DELAY]. Used by one thread.
final class DialQueue {
    static final int PUBLIC = 2;
    /// As in go-libp2p.
    static final Duration RELAY_DELAY = Duration.ofMillis(500);

    private static final int MAX_PARALLEL = 8;
    private static final int MAX_DIRECT = 32;
    private static final int MAX_RELAYED = 8;
    /// With those that names stand for.
    private static final int MAX_ADDRESSES = 96;

    private final Deque<Multiaddr> direct = new ArrayDeque<>();
    private final Deque<Multiaddr> relayed = new ArrayDeque<>();
    /// Each address of this dial, with the name that it was found under, or itself.
    private final Map<Multiaddr, Multiaddr> sources = new LinkedHashMap<>();

    DialQueue(List<Multiaddr> addresses) {
        for (Multiaddr address : nearestFirst(addresses)) {
            Deque<Multiaddr> lane = address.isRelayed() ? relayed : direct;
            if (lane.size() < (lane == direct ? MAX_DIRECT : MAX_RELAYED)
                    && sources.putIfAbsent(address, address) == null) {
                lane.add(address);
            }
        }
    }

    /// The addresses of a name take its place in the queue.
    void resolved(Multiaddr name, List<Multiaddr> addresses) {
        List<Multiaddr> added = new ArrayList<>();
        for (Multiaddr address : nearestFirst(addresses)) {
            if (sources.size() < MAX_ADDRESSES && sources.putIfAbsent(address, source(name)) == null) {
                added.add(address);
            }
        }
        added.reversed().forEach(address -> (address.isRelayed() ? relayed : direct).addFirst(address));
    }

    /// @param running attempts that have not ended
    /// @param elapsed since the dial began
    /// @return empty if none is due
    Optional<Multiaddr> next(int running, Duration elapsed) {
        if (!relayed.isEmpty() && (direct.isEmpty() && running == 0 || elapsed.compareTo(RELAY_DELAY) >= 0)) {
            return Optional.of(relayed.remove());
        }
        return Optional.ofNullable(running < MAX_PARALLEL ? direct.poll() : null);
    }

    boolean isEmpty() {
        return direct.isEmpty() && relayed.isEmpty();
    }

    /// The given address that an address of this dial came from.
    Multiaddr source(Multiaddr address) {
        return sources.get(address);
    }

    Set<Multiaddr> all() {
        return sources.keySet();
    }

    private static List<Multiaddr> nearestFirst(List<Multiaddr> addresses) {
        return addresses.stream()
                .sorted(Comparator.comparingInt((Multiaddr address) -> distance(address))
                        .thenComparing(address -> !address.isTcp())
                        // A node learns of its router, and so of its need for a relay, only over IPv4.
                        .thenComparing(address -> address.value(Protocol.IP6).isPresent()))
                .toList();
    }

    /// 0 for this host, 1 for private networks, [#PUBLIC] for others, and 3 for names.
    static int distance(Multiaddr address) {
        return switch (address.parts().getFirst().protocol()) {
            case IP4, IP6 -> {
                InetAddress ip =
                        InetAddress.ofLiteral(address.parts().getFirst().value());
                yield ip.isLoopbackAddress() ? 0 : AddressScope.isPublic(ip) ? PUBLIC : 1;
            }
            default -> 3;
        };
    }
}
