package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.card.LinkState.Origin;
import network.mycelium.mycorrhiza.core.card.MeshNetwork.Reach;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.support.rate.Backoff;

/// The state machine of one member: it publishes the card, stores those of the others, and opens and heals links.
///
/// The caller runs [#tick] at the time that it returned, and whenever [#wantsTick]. Times are monotonic milliseconds.
/// Not thread-safe.
public final class MeshMember {
    /// A starting node is still opening its links, and publishes them each second for this long.
    static final long STARTUP = 10_000;

    private static final long SECOND = 1_000;
    /// The members outside the map that are asked at once, and dialled in each heartbeat interval.
    private static final int PROBES = 3;

    private final PeerId self;
    private final CardCodec codec;
    private final MeshNetwork network;
    private final RandomGenerator random;
    private final CardStore store;
    private final LinkTable links;
    private final RetrySchedule probes = new RetrySchedule(new Backoff(Duration.ofSeconds(1), Duration.ofHours(1)));
    private final Set<PeerId> syncing = new HashSet<>();
    private final Set<PeerId> requested = new HashSet<>();
    private MeshProfile profile;
    private Set<PeerId> alive = Set.of();
    /// Null after a change.
    private MeshGraph graph;

    private long version;
    private long publishedAt;
    /// Until then a changed card is published after a second, not after the profile's interval.
    private long promptUntil;

    private long published;
    private long nextMeasurement;
    private long nextRepair;
    private int dials;
    private boolean wantsTick;

    /// Counts since the start.
    public record Counters(long cardsPublished, long linksOpened, long linksLost) {}

    /// @param version above that of every earlier card of this node, as far as known: the time of day serves
    public MeshMember(
            MeshProfile profile, long version, CardCodec codec, MeshNetwork network, RandomGenerator random, long now) {
        this.self = profile.card().node();
        this.profile = profile;
        this.version = version;
        this.codec = codec;
        this.network = network;
        this.random = random;
        this.store = new CardStore(self);
        this.links = new LinkTable(network, this::changed);
        this.promptUntil = now + STARTUP;
        this.nextMeasurement = now;
        this.nextRepair = now;
        publish(Optional.of(card()), now);
    }

    private void changed() {
        graph = null;
        wantsTick = true;
    }

    public boolean wantsTick() {
        return wantsTick;
    }

    public MeshProfile profile() {
        return profile;
    }

    public Counters counters() {
        return new Counters(published, links.opened(), links.lost());
    }

    /// This node's card with its present links, which the others may not have yet.
    public NodeCard card() {
        return profile.card().withLinks(links.links(profile.bandwidth()));
    }

    public List<PeerId> neighbours() {
        return links.peers();
    }

    /// The version of the stored card of a member, or 0.
    public long version(PeerId author) {
        return store.version(author);
    }

    public MeshGraph graph() {
        if (graph == null) {
            graph = store.graph(card());
        }
        return graph;
    }

    /// Applies an operator's change, which the card shows within a second.
    public void configure(MeshProfile next, long now) {
        profile = next;
        links.trim(profile, now);
        promptUntil = Math.max(promptUntil, now + 2 * SECOND);
        changed();
    }

    /// Takes new measurements of the host. They are published with the next card.
    public void capacities(NodeCard.Capacities measured) {
        profile = profile.withCard(profile.card().withCapacities(measured));
        changed();
    }

    /// Takes the members that are alive.
    public void alive(Set<PeerId> members, long now) {
        if (!members.equals(alive)) {
            alive = members;
            store.alive(members);
            links.peers().stream().filter(peer -> !members.contains(peer)).forEach(peer -> links.drop(peer, now));
            links.retries.retain(members);
            probes.retain(members);
            // The cards of returning members may have changed.
            nextRepair = now;
            changed();
        }
    }

    /// Reports that a peer has begun to offer the protocol.
    public void appeared(PeerId peer) {
        probes.reset(peer);
        wantsTick = true;
    }

    /// Reports that the connection to a peer closed. The link is checked at once.
    public void disconnected(PeerId peer, long now) {
        links.doubt(peer, now);
        wantsTick |= links.has(peer);
    }

    /// Reports a message to a peer. After a failure the link is checked within a second.
    public void sent(PeerId peer, boolean delivered, long now) {
        links.sent(peer, delivered);
        if (!delivered && links.has(peer)) {
            links.doubt(peer, now + SECOND);
            changed();
        }
    }

    /// Does what is due, and returns when to call it again.
    public long tick(long now) {
        if (now >= nextMeasurement) {
            nextMeasurement =
                    now + Math.min(LinkTable.HEARTBEAT, profile.cardInterval().toMillis());
            dials = PROBES;
            links.measure(profile.bandwidth(), now);
            store.prune(now);
        }
        long next = Math.min(nextMeasurement, links.beat(now));
        int[] hops = graph().hops(graph().number(self));
        Predicate<PeerId> joined = peer -> graph().number(peer) >= 0 && hops[graph().number(peer)] >= 0;
        attach(joined, Arrays.stream(hops).filter(one -> one >= 0).count(), now);
        probe(joined, now);
        if (isOutdated()) {
            long due = publishedAt
                    + (now < promptUntil ? SECOND : profile.cardInterval().toMillis());
            if (due <= now) {
                publish(Optional.of(card()), now);
            } else {
                next = Math.min(next, due);
            }
        }
        wantsTick = false;
        return Math.min(next, Math.min(links.retries.next(now), probes.next(now)));
    }

    private void attach(Predicate<PeerId> joined, long component, long now) {
        int free = profile.card().maxConnections() - links.occupied();
        int wanted = Math.min(free, profile.links() - links.chosen() - links.opening.size());
        Predicate<PeerId> allowed = peer -> !links.involves(peer) && links.retries.allows(peer, now);
        // After a partition each side has all its links. A node of the smaller side moves one of them across.
        boolean rejoins = 2 * component <= graph().size() && profile.links() > 0 && links.opening.isEmpty();
        if (wanted <= 0 && free > 0 && rejoins) {
            wanted = 1;
            allowed = allowed.and(joined.negate()).and(peer -> graph().degree(graph().number(peer)) > 0);
        }
        if (wanted > 0) {
            for (PeerId peer : Attachment.choose(graph(), profile.card(), allowed, wanted, random)) {
                network.call(peer, open(peer));
            }
        }
    }

    private CardExchange open(PeerId peer) {
        links.opening.add(peer);
        return CardExchange.of(Kind.OPEN, List.of(store.own()));
    }

    /// Syncs with live members that no link leads to: they are new, beyond a healed partition, or run no mesh.
    private void probe(Predicate<PeerId> joined, long now) {
        List<PeerId> outside = new ArrayList<>(alive);
        outside.removeIf(peer -> joined.test(peer) || syncing.contains(peer) || !probes.allows(peer, now));
        Collections.shuffle(outside, random);
        for (PeerId peer : outside) {
            Reach reach = network.reach(peer);
            boolean known = store.card(peer).isPresent();
            if (syncing.size() < PROBES && (reach == Reach.MESH || ((reach != Reach.NO_MESH || known) && dials > 0))) {
                dials -= reach == Reach.MESH ? 0 : 1;
                probes.pause(peer, now);
                sync(peer);
            }
        }
    }

    private void sync(PeerId peer) {
        if (syncing.add(peer)) {
            network.call(peer, syncRequest());
        }
    }

    /// A request for all cards that this node lacks.
    public CardExchange syncRequest() {
        return new CardExchange(Kind.SYNC, Duration.ZERO, false, 0, store.fingerprints(), List.of());
    }

    /// The request for a link that the caller sends itself. Empty if the peer is linked or not alive, or if no link
    /// is free.
    public Optional<CardExchange> linkRequest(PeerId peer) {
        boolean full =
                !links.involves(peer) && links.occupied() >= profile.card().maxConnections();
        if (peer.equals(self) || !alive.contains(peer) || links.has(peer) || full) {
            return Optional.empty();
        }
        requested.add(peer);
        return Optional.of(open(peer));
    }

    /// Responds to a member's request.
    public CardExchange respond(PeerId peer, CardExchange request, long now) {
        receive(peer, request.cards(), now);
        switch (request.kind()) {
            case OPEN -> {
                if (!peer.equals(self)
                        && alive.contains(peer)
                        && (links.involves(peer)
                                || links.occupied() < profile.card().maxConnections())) {
                    links.add(peer, Origin.ACCEPTED, request.roundTrip(), now);
                    links.trim(profile, now);
                }
            }
            case HEARTBEAT -> links.heard(peer, request.roundTrip(), now);
            case CLOSE -> links.drop(peer, now);
            case SYNC -> {
                return new CardExchange(
                        Kind.SYNC, Duration.ZERO, false, 0, store.fingerprints(), store.missing(request.known()));
            }
            case PUSH -> {
                return CardExchange.of(Kind.PUSH, List.of());
            }
        }
        boolean linked = request.kind() == Kind.OPEN ? links.has(peer) : links.involves(peer);
        return new CardExchange(request.kind(), Duration.ZERO, linked, store.digest(), Set.of(), List.of());
    }

    /// Takes the response to a request of this kind.
    public void answered(PeerId peer, Kind kind, CardExchange response, Duration roundTrip, long now) {
        if (kind == Kind.SYNC) {
            synced(peer, response, now);
        } else if (!response.linked() || !alive.contains(peer)) {
            failed(peer, kind, false, now);
        } else if (kind == Kind.OPEN) {
            links.opening.remove(peer);
            links.add(peer, requested.remove(peer) ? Origin.REQUESTED : Origin.CHOSEN, roundTrip, now);
            links.trim(profile, now);
            if (response.digest() != store.digest()) {
                sync(peer);
            }
        } else if (kind == Kind.HEARTBEAT) {
            links.heard(peer, roundTrip, now);
            links.retries.reset(peer);
            if (response.digest() != store.digest() && now >= nextRepair) {
                nextRepair = now + LinkTable.HEARTBEAT / 2;
                sync(peer);
            }
        }
    }

    private void synced(PeerId peer, CardExchange response, long now) {
        syncing.remove(peer);
        store.markStale(peer, false);
        int news = receive(peer, response.cards(), now);
        List<SignedCard> lacking = store.missing(response.known());
        if (!lacking.isEmpty()) {
            network.push(peer, lacking);
        }
        // The response may have been one page of several.
        if (news > 0 && !store.fingerprints().containsAll(response.known())) {
            sync(peer);
        }
        changed();
    }

    /// Reports that a request got no valid response.
    ///
    /// @param unsupported whether the peer refused the protocol
    public void failed(PeerId peer, Kind kind, boolean unsupported, long now) {
        switch (kind) {
            case OPEN -> {
                links.opening.remove(peer);
                requested.remove(peer);
                links.retries.pause(peer, now);
            }
            case HEARTBEAT -> links.drop(peer, now);
            case SYNC -> syncing.remove(peer);
            case PUSH, CLOSE -> {}
        }
        if (unsupported) {
            store.markStale(peer, true);
            links.drop(peer, now);
            changed();
        }
        wantsTick = true;
    }

    /// Stores and forwards the new cards, and returns their number.
    private int receive(PeerId from, List<SignedCard> cards, long now) {
        List<SignedCard> news = new ArrayList<>();
        for (SignedCard card : cards) {
            PeerId author = card.author();
            boolean wasOnMap = store.card(author).isPresent();
            if (author.equals(self) && card.version() > version) {
                // A card from before a restart outranks the present one, because the clock went back.
                version = card.version();
                publish(Optional.of(card()), now);
            } else if (!author.equals(self) && store.put(card, now)) {
                news.add(card);
                graph = null;
                wantsTick |= wasOnMap != card.card().isPresent() || links.chosen() < profile.links();
                if (card.card().isEmpty()) {
                    links.drop(author, now);
                }
            }
        }
        for (PeerId peer : links.peers()) {
            List<SignedCard> others =
                    news.stream().filter(one -> !one.author().equals(peer)).toList();
            if (!peer.equals(from) && !others.isEmpty()) {
                network.push(peer, others);
            }
        }
        return news.size();
    }

    private boolean isOutdated() {
        return store.own().card().map(last -> CardChanges.matter(last, card())).orElse(false);
    }

    private void publish(Optional<NodeCard> card, long now) {
        SignedCard signed = codec.sign(++version, card);
        store.put(signed, now);
        publishedAt = now;
        published++;
        List<PeerId> peers = links.peers();
        if (peers.isEmpty()) {
            peers = alive.stream()
                    .filter(peer -> !peer.equals(self) && network.reach(peer) == Reach.MESH)
                    .limit(PROBES)
                    .toList();
        }
        peers.forEach(peer -> network.push(peer, List.of(signed)));
    }

    /// Withdraws the card and releases all links. The member is not used afterwards.
    public void withdraw(long now) {
        publish(Optional.empty(), now);
        links.peers().forEach(peer -> links.drop(peer, now));
    }
}
