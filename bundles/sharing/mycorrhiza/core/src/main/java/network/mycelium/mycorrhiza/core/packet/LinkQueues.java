package network.mycelium.mycorrhiza.core.packet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.support.rate.TokenBucket;

/// The outgoing frames of each link: a queue for each priority, a byte budget, and one frame under way.
final class LinkQueues {
    static final int MAX_LINK_BYTES = 2 << 20;
    static final int MAX_BYTES = 32 << 20;
    /// A link may burst for this share of a second.
    private static final double BURST = 0.01;

    private static final PacketPriority[] PRIORITIES = PacketPriority.values();

    private final RouterHost host;
    private final Map<PeerId, Link> links = new LinkedHashMap<>();
    private long bytes;
    private long sent;
    private long sentBytes;
    private long dropped;

    private record Queued(Frame frame, long since) {
        Frame aged(long now) {
            return frame.olderBy(TimeUnit.NANOSECONDS.toMillis(now - since));
        }
    }

    private static final class Link {
        final Map<PacketPriority, Deque<Queued>> queues = new EnumMap<>(PacketPriority.class);
        final TokenBucket budget;
        final long bandwidth;
        long bytes;
        /// Null if none is under way.
        Queued writing;

        Link(long bandwidth, long now) {
            this.bandwidth = bandwidth;
            budget = new TokenBucket((double) bandwidth, bandwidth * BURST, TimeUnit.NANOSECONDS, now);
            for (PacketPriority priority : PRIORITIES) {
                queues.put(priority, new ArrayDeque<>(1));
            }
        }
    }

    LinkQueues(RouterHost host) {
        this.host = host;
    }

    /// Queues a frame. A full link drops its newest frames of lower priority, or else this frame.
    void add(PeerId peer, Frame frame) {
        Link link = links.get(peer);
        if (link == null || (link.bandwidth != host.bandwidth() && link.writing == null && link.bytes == 0)) {
            link = new Link(host.bandwidth(), host.nanos());
            links.put(peer, link);
        }
        PacketPriority priority = frame.information().priority();
        for (int i = PRIORITIES.length - 1; PRIORITIES[i] != priority; i--) {
            Deque<Queued> lower = link.queues.get(PRIORITIES[i]);
            while (!fits(link, frame) && !lower.isEmpty()) {
                account(link, -lower.removeLast().frame().size());
                dropped++;
            }
        }
        if (!fits(link, frame)) {
            dropped++;
            return;
        }
        link.queues.get(priority).add(new Queued(frame, host.nanos()));
        account(link, frame.size());
        pump(peer, link);
    }

    /// The last eighth of the total is for urgent frames, so that congested links cannot block them on another link.
    private boolean fits(Link link, Frame frame) {
        long total = frame.information().priority() == PacketPriority.URGENT ? MAX_BYTES : MAX_BYTES / 8 * 7;
        return link.bytes + frame.size() <= MAX_LINK_BYTES && bytes + frame.size() <= total;
    }

    private void account(Link link, int change) {
        link.bytes += change;
        bytes += change;
    }

    private void pump(PeerId peer, Link link) {
        while (link.writing == null && link.bytes > 0) {
            long now = host.nanos();
            // A frame may overdraw the budget, so a large frame never keeps a more urgent one from going first.
            long wait = link.budget.delay(0, now);
            if (wait > 0) {
                host.wakeAfter(wait);
                return;
            }
            Frame frame = next(link, now);
            if (frame.expired()) {
                dropped++;
                continue;
            }
            byte[] encoded = frame.encode();
            link.budget.take(encoded.length, now);
            link.writing = new Queued(frame, now);
            sent++;
            sentBytes += encoded.length;
            host.write(peer, encoded);
        }
    }

    private Frame next(Link link, long now) {
        Queued first = link.queues.values().stream()
                .filter(queue -> !queue.isEmpty())
                .findFirst()
                .orElseThrow()
                .remove();
        account(link, -first.frame().size());
        return first.aged(now);
    }

    void written(PeerId peer) {
        Link link = links.get(peer);
        if (link != null) {
            link.writing = null;
            pump(peer, link);
        }
    }

    /// Removes a link, and returns the frames that it did not send.
    List<Frame> fail(PeerId peer) {
        List<Frame> unsent = new ArrayList<>();
        Link link = links.remove(peer);
        if (link != null && link.writing != null) {
            // Slow failures age a frame, so it cannot alternate between dead relays for ever.
            unsent.add(link.writing.aged(host.nanos()));
        }
        while (link != null && link.bytes > 0) {
            unsent.add(next(link, host.nanos()));
        }
        return unsent;
    }

    void tick() {
        links.forEach(this::pump);
        long now = host.nanos();
        links.values().removeIf(link -> link.writing == null && link.bytes == 0 && link.budget.delay(0, now) == 0);
    }

    long bytes() {
        return bytes;
    }

    long sent() {
        return sent;
    }

    long sentBytes() {
        return sentBytes;
    }

    long dropped() {
        return dropped;
    }
}
