package network.mycelium.nat;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Tasks;

/// How this node reaches each member, at one moment. Without a network it covers the connected peers.
final class ReachReport {
    private static final Duration DIAL = Duration.ofSeconds(8);
    private static final int MAX_DIALS = 16;

    enum Reach {
        DIRECT,
        PUNCHED,
        RELAYED,
        UNREACHABLE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param address of the connection in use
    record Row(String member, PeerId peer, Reach reach, Optional<Multiaddr> address, String reason) {}

    private final NatNode node;
    private final Host host;
    private final Map<PeerId, String> names;
    private final Map<PeerId, List<Multiaddr>> alive;
    private final Map<PeerId, String> failures = new ConcurrentHashMap<>();

    ReachReport(NatNode node) {
        this.node = node;
        this.host = node.host();
        this.alive = node.members().alive();
        this.names = new HashMap<>(node.members().names());
        if (names.isEmpty()) {
            host.connections().forEach(c -> names.put(c.peer(), c.peer().toString()));
        }
    }

    String name(PeerId peer) {
        return names.getOrDefault(peer, peer.toString());
    }

    /// @param member a name or a peer id; empty for all other members
    /// @throws IllegalArgumentException if there is no such member
    List<PeerId> select(String member) {
        List<PeerId> peers = names.keySet().stream()
                .filter(peer -> !peer.equals(host.id()))
                .filter(peer -> member.isEmpty() || member.equals(name(peer)) || member.equals(peer.toString()))
                .sorted(Comparator.comparing(this::name))
                .toList();
        if (peers.isEmpty() && !member.isEmpty()) {
            throw new IllegalArgumentException(
                    "There is no other member %s; `network members` lists them.".formatted(member));
        }
        return peers;
    }

    /// Dials those that are alive and not connected, a few at once.
    void dial(List<PeerId> peers) throws InterruptedException {
        List<PeerId> missing = peers.stream()
                .filter(peer -> alive.containsKey(peer) && host.connection(peer).isEmpty())
                .toList();
        var done = new CountDownLatch(missing.size());
        var slots = new Semaphore(MAX_DIALS);
        try (var tasks = new Tasks()) {
            missing.forEach(peer -> tasks.start("reach", peer, () -> {
                slots.acquire();
                failures.put(peer, "no answer within %d s".formatted(DIAL.toSeconds()));
                try {
                    host.connect(peer, alive.get(peer));
                } catch (IOException e) {
                    if (!Thread.currentThread().isInterrupted()) {
                        failures.put(peer, String.valueOf(e.getMessage()));
                    }
                } finally {
                    slots.release();
                    done.countDown();
                }
            }));
            var _ = done.await(DIAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /// Omits members that are alive, and neither connected nor dialled.
    List<Row> rows(List<PeerId> peers) {
        return peers.stream()
                .flatMap(peer -> host.connection(peer).map(this::connected).or(() -> unreachable(peer)).stream())
                .toList();
    }

    private Row connected(Connection connection) {
        Reach reach = Reach.DIRECT;
        String reason = connection.outbound() ? "this node dialled it" : "it dialled this node";
        if (connection.relayed()) {
            reach = Reach.RELAYED;
            reason = "through %s; %s"
                    .formatted(
                            Addresses.relay(connection.remote()).map(this::name).orElse("a relay"),
                            node.puncher().state(connection));
        } else if (node.puncher().isPunched(connection)) {
            reach = Reach.PUNCHED;
            reason = "both sides dialled at once";
        }
        return new Row(name(connection.peer()), connection.peer(), reach, Optional.of(connection.remote()), reason);
    }

    private Optional<Row> unreachable(PeerId peer) {
        String reason;
        if (!alive.containsKey(peer)) {
            reason = node.needsRelay() && node.reservations().held().isEmpty()
                    ? "this node has no relay, and receives no heartbeats of it"
                    : "no member receives its heartbeats";
        } else if (!failures.containsKey(peer)) {
            return Optional.empty();
        } else if (alive.get(peer).stream().anyMatch(Multiaddr::isRelayed)) {
            reason = "neither it nor its relays connect: " + failures.get(peer);
        } else {
            reason = "it accepts no dial and has no relay (see `p2p nat` there): " + failures.get(peer);
        }
        return Optional.of(new Row(name(peer), peer, Reach.UNREACHABLE, Optional.empty(), reason));
    }
}
