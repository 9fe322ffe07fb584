package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.card.LinkState.Origin;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.support.rate.Backoff;

/// This node's links and their heartbeats. Times are milliseconds.
final class LinkTable {
    static final long HEARTBEAT = 30_000;
    /// The end that accepted a link checks it after two missed heartbeats.
    private static final long OVERDUE = 2 * HEARTBEAT + 5_000;

    final RetrySchedule retries = new RetrySchedule(new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(2)));
    /// The peers that were asked for a link, and have not responded.
    final Set<PeerId> opening = new HashSet<>();

    private final MeshNetwork network;
    private final Runnable changed;
    private final Map<PeerId, LinkState> links = new LinkedHashMap<>();
    private long opened;
    private long lost;

    LinkTable(MeshNetwork network, Runnable changed) {
        this.network = network;
        this.changed = changed;
    }

    List<PeerId> peers() {
        return List.copyOf(links.keySet());
    }

    boolean has(PeerId peer) {
        return links.containsKey(peer);
    }

    /// Whether the link exists, or is about to.
    boolean involves(PeerId peer) {
        return has(peer) || opening.contains(peer);
    }

    int occupied() {
        return links.size() + (int) opening.stream().filter(peer -> !has(peer)).count();
    }

    int chosen() {
        return (int) links.values().stream()
                .filter(one -> one.origin == Origin.CHOSEN)
                .count();
    }

    long opened() {
        return opened;
    }

    long lost() {
        return lost;
    }

    List<Link> links(long bandwidth) {
        return links.values().stream().map(one -> one.link(bandwidth)).toList();
    }

    /// Adds a link. If both ends opened it at the same time, both send heartbeats.
    void add(PeerId peer, Origin origin, Duration roundTrip, long now) {
        if (!has(peer) || origin != Origin.ACCEPTED) {
            var link = new LinkState(peer, origin, network.traffic(peer), now);
            opened += links.put(peer, link) == null ? 1 : 0;
            network.tag(peer, link.tag());
        }
        heard(peer, roundTrip, now);
        changed.run();
    }

    void heard(PeerId peer, Duration roundTrip, long now) {
        LinkState link = links.get(peer);
        if (link != null) {
            link.roundTrip(roundTrip);
            link.due = now + (link.origin == Origin.ACCEPTED ? OVERDUE : HEARTBEAT);
        }
    }

    void sent(PeerId peer, boolean delivered) {
        if (has(peer)) {
            links.get(peer).sent(delivered);
        }
    }

    /// Brings the link's next heartbeat forward.
    void doubt(PeerId peer, long at) {
        if (has(peer)) {
            links.get(peer).due = Math.min(links.get(peer).due, at);
        }
    }

    void drop(PeerId peer, long now) {
        if (links.remove(peer) != null) {
            lost++;
            retries.pause(peer, now);
            network.tag(peer, 0);
            changed.run();
        }
    }

    /// Closes the least used links while there are too many.
    void trim(MeshProfile profile, long now) {
        while (chosen() > profile.links()) {
            closeLeastUsed(one -> one.origin == Origin.CHOSEN, profile.bandwidth(), now);
        }
        while (links.size() > profile.card().maxConnections()) {
            closeLeastUsed(_ -> true, profile.bandwidth(), now);
        }
    }

    /// Of equally strong links, the oldest is closed.
    private void closeLeastUsed(Predicate<LinkState> among, long bandwidth, long now) {
        PeerId peer = links.values().stream()
                .filter(among)
                .min(Comparator.comparingLong(one -> Math.round(100 * one.utilization(bandwidth))))
                .orElseThrow()
                .peer;
        drop(peer, now);
        network.call(peer, CardExchange.of(Kind.CLOSE, List.of()));
    }

    void measure(long bandwidth, long now) {
        for (LinkState link : links.values()) {
            link.measure(network.traffic(link.peer), bandwidth, now);
            network.tag(link.peer, link.tag());
        }
        changed.run();
    }

    /// Sends the heartbeats that are due, and returns when the next one is.
    long beat(long now) {
        long next = Long.MAX_VALUE;
        for (LinkState link : links.values()) {
            if (link.due <= now) {
                link.due = now + HEARTBEAT;
                network.call(
                        link.peer, CardExchange.of(Kind.HEARTBEAT, List.of()).withRoundTrip(link.lastRoundTrip()));
            }
            next = Math.min(next, link.due);
        }
        return next;
    }
}
