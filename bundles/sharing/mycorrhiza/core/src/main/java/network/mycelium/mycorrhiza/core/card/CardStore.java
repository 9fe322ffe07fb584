package network.mycelium.mycorrhiza.core.card;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.support.records.SignedRecords;
import network.mycelium.support.records.SignedRecords.Verdict;

/// The newest card of each member. Times are milliseconds.
final class CardStore {
    static final long MAX_BYTES = 32 << 20;
    /// How long the card of an unreachable member is stored.
    static final long RETENTION = 300_000;

    private final PeerId self;
    /// A member that changes its card too often is not forwarded. A later sync brings its newest card.
    private final SignedRecords<PeerId, PeerId, SignedCard> cards = new SignedRecords<PeerId, PeerId, SignedCard>()
            .limitBytes(MAX_BYTES)
            .limitRate(1, 30);

    private final Map<PeerId, Long> absentSince = new HashMap<>();
    /// Members that refused the protocol since their card arrived: they stopped without withdrawing it.
    private final Set<PeerId> stale = new HashSet<>();

    private Set<PeerId> alive = Set.of();

    CardStore(PeerId self) {
        this.self = self;
    }

    void alive(Set<PeerId> members) {
        alive = members;
    }

    boolean isAlive(PeerId member) {
        return member.equals(self) || alive.contains(member);
    }

    /// The stored version, or 0.
    long version(PeerId author) {
        return cards.get(author).map(SignedCard::version).orElse(0L);
    }

    /// @return whether the card is new, and within the limits
    boolean put(SignedCard card, long now) {
        boolean isTaken = card.author().equals(self)
                ? cards.isNew(card)
                : cards.admit(card, SignedRecords.UNLIMITED, now) == Verdict.NEW;
        if (isTaken) {
            cards.put(card);
            stale.remove(card.author());
        }
        return isTaken;
    }

    void markStale(PeerId author, boolean isStale) {
        if (isStale && cards.keys().contains(author)) {
            stale.add(author);
        } else {
            stale.remove(author);
        }
    }

    /// The card of a member that is on the map.
    Optional<NodeCard> card(PeerId author) {
        return cards.get(author)
                .filter(_ -> isAlive(author) && !stale.contains(author))
                .flatMap(SignedCard::card);
    }

    /// The map. A neighbour confirmed its link to this node directly, so that link counts before its card lists it.
    MeshGraph graph(NodeCard own) {
        Map<PeerId, NodeCard> all = new HashMap<>();
        cards.keys().forEach(author -> card(author).ifPresent(card -> all.put(author, card)));
        all.put(self, own);
        own.links().forEach(link -> all.computeIfPresent(link.peer(), (_, card) -> withLinkBack(card, link)));
        return MeshGraph.of(all.values());
    }

    private NodeCard withLinkBack(NodeCard card, Link link) {
        if (card.link(self).isPresent()) {
            return card;
        }
        List<Link> all = new ArrayList<>(card.links());
        all.removeIf(one -> !isAlive(one.peer()));
        all.add(new Link(
                self, link.roundTrip(), link.bandwidth(), link.utilization(), link.delivery(), link.strength()));
        return all.size() > card.maxConnections() ? card : card.withLinks(all);
    }

    SignedCard own() {
        return cards.get(self).orElseThrow();
    }

    private Stream<SignedCard> shared() {
        return cards.stream().filter(card -> isAlive(card.author()));
    }

    long digest() {
        return shared().mapToLong(SignedCard::fingerprint).sum();
    }

    Set<Long> fingerprints() {
        return shared().map(SignedCard::fingerprint).collect(Collectors.toSet());
    }

    /// One page of the cards that a peer lacks.
    List<SignedCard> missing(Set<Long> known) {
        return SignedRecords.page(
                shared().filter(card -> !known.contains(card.fingerprint())), SignedCard::size, CardCodec.PAGE);
    }

    void prune(long now) {
        absentSince.keySet().removeIf(this::isAlive);
        cards.removeIf(card ->
                !isAlive(card.author()) && now - absentSince.computeIfAbsent(card.author(), _ -> now) >= RETENTION);
        absentSince.keySet().retainAll(cards.keys());
        stale.retainAll(cards.keys());
    }
}
