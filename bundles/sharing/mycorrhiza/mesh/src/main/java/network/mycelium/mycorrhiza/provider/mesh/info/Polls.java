package network.mycelium.mycorrhiza.provider.mesh.info;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.knowledge.ThreatAlert;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Poll;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.support.json.Fields;

/// Opens polls, casts this node's votes and checks those of others. A poll starts when this node receives it, so
/// clocks need not agree. Thread-safe.
final class Polls {
    /// How long after a poll has closed a vote still counts, which covers its retries.
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final PeerId self;
    private final PacketStore store;
    private final AlertHandler alerts;
    private final Function<Information, String> sender;

    Polls(PeerId self, PacketStore store, AlertHandler alerts, Function<Information, String> sender) {
        this.self = self;
        this.store = store;
        this.alerts = alerts;
        this.sender = sender;
    }

    /// Checks that this node signs no vote that conflicts with an earlier one.
    ///
    /// @throws IllegalArgumentException if it has voted otherwise in that layer
    void checkOwn(Vote vote) {
        for (StoredPacket stored : store.votes(vote.poll(), self)) {
            Vote earlier = Vote.of(stored.signed().information());
            if (earlier.layer() == vote.layer() && !earlier.option().equals(vote.option())) {
                throw new IllegalArgumentException(
                        "This node has voted \"%s\" in layer %d. It can change its vote only in a later layer."
                                .formatted(earlier.option(), vote.layer()));
            }
        }
    }

    /// The vote that this node would cast now.
    ///
    /// @throws IllegalArgumentException if it cannot
    Vote vote(StoredPacket opened, String option) {
        Poll poll = Poll.of(opened.signed().information());
        if (!poll.voters().containsKey(self)) {
            throw new IllegalArgumentException("This node is not a voter: it ran no mesh when the poll started.");
        }
        if (!poll.options().contains(option)) {
            throw new IllegalArgumentException("Invalid option \"%s\": expected one of %s"
                    .formatted(Fields.shown(option), String.join(", ", poll.options())));
        }
        int layer = layer(opened, poll)
                .orElseThrow(() -> new IllegalArgumentException("The poll has closed. See `info tally`."));
        return new Vote(opened.signed().id(), layer, option);
    }

    static OptionalInt layer(StoredPacket opened, Poll poll) {
        return poll.layerAt(Duration.between(opened.received(), Instant.now()));
    }

    /// The stored votes that arrived in time.
    List<StoredPacket> votes(StoredPacket opened) {
        Instant end = opened.received()
                .plus(Poll.of(opened.signed().information()).duration())
                .plus(GRACE);
        return store.votes(opened.signed().id()).stream()
                .filter(vote -> vote.received().isBefore(end))
                .toList();
    }

    /// Looks for an earlier vote that conflicts with a new one. Only the poll's author alerts the others, and only
    /// for a voter's first conflict, so that one fault causes one alert.
    void check(SignedPacket vote) {
        String poll = Vote.of(vote.information()).poll();
        List<SignedPacket> earlier = store.votes(poll, vote.sender()).stream()
                .map(StoredPacket::signed)
                .takeWhile(other -> !other.id().equals(vote.id()))
                .limit(2L * Poll.MAX_LAYERS)
                .toList();
        earlier.stream().filter(other -> Vote.conflict(other, vote)).findFirst().ifPresent(other -> {
            alerts.countOffence(AlertHandler.earlier(other, vote));
            boolean known = earlier.stream().anyMatch(a -> earlier.stream().anyMatch(b -> Vote.conflict(a, b)));
            if (!known
                    && store.find(poll)
                            .filter(opened -> opened.signed().sender().equals(self))
                            .isPresent()) {
                var _ = sender.apply(ThreatAlert.ofConflict(other, vote));
            }
        });
    }
}
