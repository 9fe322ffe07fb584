package network.mycelium.mycorrhiza.core.packet;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import network.mycelium.libp2p.PeerId;

/// Remembers a bounded number of packets. When it forgets one, it refuses every packet of that sender that is not
/// newer, so a flood cannot open it to a replay.
final class ReplayGuard {
    /// How far the clocks of two members may differ: an hour, and five minutes of margin.
    static final long CLOCK_SKEW_MILLIS = Duration.ofMinutes(65).toMillis();

    private final int capacity;
    private final SequencedMap<String, Sighting> seen = new LinkedHashMap<>();
    private final Map<PeerId, Sender> senders = new HashMap<>();

    private static final class Sender {
        long forgottenUpTo = -1;
    }

    /// What this node has done with a packet.
    static final class Sighting {
        private final Sender sender;
        private final long created;
        private final long refusedFrom;
        boolean delivered;
        /// The most links that a flood of it still had to cross here.
        int flood;

        private Sighting(Sender sender, SignedPacket packet) {
            this.sender = sender;
            this.created = packet.created();
            this.refusedFrom = refusedFrom(packet);
        }
    }

    ReplayGuard(int capacity) {
        this.capacity = capacity;
    }

    private static long refusedFrom(SignedPacket packet) {
        return packet.created() + packet.information().lifetime().toMillis() + CLOCK_SKEW_MILLIS;
    }

    static boolean inWindow(SignedPacket packet, long now) {
        return packet.created() <= now + CLOCK_SKEW_MILLIS && now < refusedFrom(packet);
    }

    Optional<Sighting> find(SignedPacket packet) {
        return Optional.ofNullable(seen.get(packet.id()));
    }

    /// Whether a packet that [#find] does not know may have been forgotten.
    boolean mayBeForgotten(SignedPacket packet) {
        Sender sender = senders.get(packet.sender());
        return sender != null && packet.created() <= sender.forgottenUpTo;
    }

    Sighting add(SignedPacket packet, long now) {
        while (!seen.isEmpty() && seen.firstEntry().getValue().refusedFrom <= now) {
            seen.pollFirstEntry();
        }
        if (seen.size() >= capacity) {
            Sighting oldest = seen.pollFirstEntry().getValue();
            oldest.sender.forgottenUpTo = Math.max(oldest.sender.forgottenUpTo, oldest.created);
        }
        var sighting = new Sighting(senders.computeIfAbsent(packet.sender(), _ -> new Sender()), packet);
        seen.put(packet.id(), sighting);
        return sighting;
    }

    int size() {
        return seen.size();
    }
}
