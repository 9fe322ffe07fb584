package network.mycelium.libp2p.core.gossip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.gossip.Rpc.Prune;
import network.mycelium.libp2p.core.gossip.Rpc.Subscription;
import network.mycelium.libp2p.core.gossip.Rpc.Suggested;

/// Builds the meshes of a [GossipRouter] by subscriptions, grafts, prunes and peer exchange. One call at a time.
///
/// @param peers the connected ones, which the router maintains
/// @param pending the control messages that a peer gets at the end of the router's call
record MeshControl(
        PeerId self,
        GossipConfig config,
        RandomGenerator random,
        GossipRouter.Output output,
        PeerScores scores,
        Mesh mesh,
        Map<PeerId, RemotePeer> peers,
        Function<PeerId, Rpc> pending) {
    /// @param sentTo the peers that this node has published to; they are preferred
    void join(String topic, Set<PeerId> sentTo, long now) {
        mesh.join(topic);
        announce(new Subscription(true, topic));
        List<PeerId> candidates = candidates(topic, now);
        candidates.sort(Comparator.comparing(p -> !sentTo.contains(p)));
        candidates.stream().limit(config.d()).forEach(peer -> graft(topic, peer, now));
    }

    void leave(String topic, long now) {
        for (PeerId peer : Set.copyOf(mesh.of(topic))) {
            mesh.remove(topic, peer);
            pruneWith(
                    topic,
                    peer,
                    others(topic, peer),
                    config.unsubscribeBackoff().toMillis(),
                    now);
        }
        mesh.leave(topic);
        announce(new Subscription(false, topic));
    }

    private void announce(Subscription subscription) {
        peers.keySet().forEach(peer -> pending.apply(peer).subscriptions().add(subscription));
    }

    /// In random order, those that could be grafted.
    List<PeerId> candidates(String topic, long now) {
        List<PeerId> found = new ArrayList<>();
        Set<PeerId> in = mesh.of(topic);
        peers.forEach((id, peer) -> {
            if (peer.follows(topic) && !in.contains(id) && !mesh.waits(topic, id, now) && scores.score(id) >= 0) {
                found.add(id);
            }
        });
        Collections.shuffle(found, Random.from(random));
        return found;
    }

    private void graft(String topic, PeerId peer, long now) {
        if (mesh.add(topic, peer, now)) {
            pending.apply(peer).graft().add(topic);
        }
    }

    private void pruneWith(String topic, PeerId peer, List<Suggested> others, long backoffMillis, long now) {
        mesh.backOff(topic, peer, now + backoffMillis);
        pending.apply(peer).prune().add(new Prune(topic, others, backoffMillis / 1000));
    }

    /// Whom a peer without fault may turn to instead of this node.
    private List<Suggested> others(String topic, PeerId peer) {
        if (scores.score(peer) < 0 || config.prunePeers() == 0) {
            return List.of();
        }
        List<Suggested> others = new ArrayList<>();
        for (PeerId id : shuffledFollowers(topic, id -> !id.equals(peer) && scores.score(id) >= 0)) {
            if (others.size() == config.prunePeers()) {
                break;
            }
            output.signedRecord(id).ifPresent(signed -> others.add(new Suggested(id.bytes(), signed)));
        }
        return others;
    }

    void subscription(PeerId from, RemotePeer peer, Subscription subscription, long now) {
        String topic = subscription.topic();
        if (!subscription.subscribe()) {
            peer.unfollow(topic);
            mesh.remove(topic, from);
        } else if (peer.follow(topic)
                // A mesh that lacks peers does not wait for the next heartbeat.
                && mesh.follows(topic)
                && mesh.of(topic).size() < config.dLow()
                && !mesh.waits(topic, from, now)
                && scores.score(from) >= 0) {
            graft(topic, from, now);
        }
    }

    void grafted(PeerId from, RemotePeer peer, String topic, long now) {
        if (!mesh.follows(topic)) {
            return;
        }
        if (mesh.of(topic).contains(from)) {
            return;
        }
        if (mesh.waits(topic, from, now)) {
            scores.misbehaved(from, 1);
            pruneWith(topic, from, List.of(), config.pruneBackoff().toMillis(), now);
        } else if (scores.score(from) < 0 || mesh.of(topic).size() >= config.dHigh() && !peer.outbound()) {
            pruneWith(topic, from, others(topic, from), config.pruneBackoff().toMillis(), now);
        } else {
            peer.follow(topic);
            mesh.add(topic, from, now);
        }
    }

    void pruned(PeerId from, Prune prune, long now) {
        if (!mesh.follows(prune.topic())) {
            return;
        }
        mesh.remove(prune.topic(), from);
        long backoff = prune.backoffSeconds() <= 0
                ? config.pruneBackoff().toMillis()
                : Math.min(prune.backoffSeconds(), 3600) * 1000;
        mesh.backOff(prune.topic(), from, now + backoff);
        if (scores.score(from) >= scores.config().acceptPx()) {
            meet(prune);
        }
    }

    /// Only as many as the mesh lacks, so that the suggesting peer cannot choose this node's peers.
    private void meet(Prune prune) {
        int there = mesh.of(prune.topic()).size();
        if (there >= config.dLow()) {
            return;
        }
        List<Suggested> strangers = prune.others().stream()
                .limit(config.prunePeers())
                .filter(other -> !isKnown(other))
                .limit(config.d() - there)
                .toList();
        if (!strangers.isEmpty()) {
            output.meet(strangers);
        }
    }

    private boolean isKnown(Suggested other) {
        try {
            PeerId id = PeerId.parse(other.peer());
            return id.equals(self) || peers.containsKey(id);
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    void maintain(String topic, long tick, long now) {
        long backoff = config.pruneBackoff().toMillis();
        for (PeerId bad : mesh.badlyScored(topic)) {
            mesh.remove(topic, bad);
            pruneWith(topic, bad, List.of(), backoff, now);
        }
        List<PeerId> wanted = List.copyOf(
                mesh.wanted(topic, candidates(topic, now), id -> peers.get(id).outbound(), tick));
        wanted.forEach(peer -> graft(topic, peer, now));
        for (PeerId surplus : mesh.surplus(topic, id -> peers.get(id).outbound())) {
            mesh.remove(topic, surplus);
            pruneWith(topic, surplus, others(topic, surplus), backoff, now);
        }
    }

    /// Sorted before, so that the same chance gives the same order.
    List<PeerId> shuffledFollowers(String topic, Predicate<PeerId> fit) {
        List<PeerId> following = new ArrayList<>(followers(topic));
        following.removeIf(fit.negate());
        Collections.sort(following);
        Collections.shuffle(following, Random.from(random));
        return following;
    }

    /// Peers known to follow a topic.
    Set<PeerId> followers(String topic) {
        Set<PeerId> following = new HashSet<>();
        peers.forEach((id, peer) -> {
            if (peer.follows(topic)) {
                following.add(id);
            }
        });
        return following;
    }
}
