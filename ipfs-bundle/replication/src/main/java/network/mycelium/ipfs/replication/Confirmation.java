package network.mycelium.ipfs.replication;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import network.mycelium.ipfs.replication.list.Page;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.talk.Gossip;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Waits until a [Consistency] level is reached. Thread-safe.
final class Confirmation {
    private static final Logger LOG = System.getLogger(Confirmation.class.getName());
    private static final Duration STEP = Duration.ofMillis(500);
    /// For which a node that closes waits for others.
    private static final Duration GOODBYE = Duration.ofSeconds(2);

    private final SharedList list;
    private final Gossip gossip;
    private final StorageMembers storageMembers;
    private final ClusterView surroundings;
    private final Signal signal;

    Confirmation(
            SharedList list, Gossip gossip, StorageMembers storageMembers, ClusterView surroundings, Signal signal) {
        this.list = list;
        this.gossip = gossip;
        this.storageMembers = storageMembers;
        this.surroundings = surroundings;
        this.signal = signal;
    }

    /// @param introduced whether this node may tell something
    void await(Cid root, Consistency level, Duration patience, BooleanSupplier introduced) throws IOException {
        long until = System.nanoTime() + patience.toNanos();
        try {
            await(until, introduced, () -> "this node has not synced with other members yet");
            gossip.publish();
            if (level == Consistency.CAUSAL) {
                Set<PeerId> told = ConcurrentHashMap.newKeySet();
                await(
                        until,
                        () -> tell(root, told, until),
                        () -> "these members have not confirmed it: " + others(told));
            } else if (level == Consistency.STRONG) {
                await(until, () -> shortage(root) <= 0, () -> missing(root));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for members to confirm " + root);
        }
    }

    void awaitIntroduction(BooleanSupplier introduced, Duration timeout) throws IOException {
        long until = System.nanoTime() + timeout.toNanos();
        try {
            for (long count = signal.count(); !introduced.getAsBoolean(); count = signal.count()) {
                if (System.nanoTime() - until >= 0) {
                    throw new IOException("This node has not synced the list of pins since its start. Try again.");
                }
                signal.await(count, STEP);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while the list of pins was synced");
        }
    }

    /// What is missing, in words for people.
    private interface Reason {
        String text();
    }

    private void await(long until, BooleanSupplier done, Reason reason) throws IOException, InterruptedException {
        for (long count = signal.count(); !done.getAsBoolean(); count = signal.count()) {
            if (System.nanoTime() - until >= 0) {
                throw new IOException(
                        "The content is stored here and replication continues, but it was not confirmed in time: "
                                + reason.text());
            }
            signal.await(count, STEP);
        }
    }

    private List<PeerId> others(Set<PeerId> told) {
        return storageMembers.candidates().stream()
                .map(Candidate::peer)
                .filter(peer -> !gossip.isSelf(peer) && !told.contains(peer))
                .toList();
    }

    private boolean tell(Cid root, Set<PeerId> told, long until) {
        List<byte[]> page = list.ask(pages -> pages.envelope(list.self(), Page.numberOf(root))).stream()
                .toList();
        tellAll(others(told), page, told, Duration.ofNanos(Math.max(1, until - System.nanoTime())));
        return others(told).isEmpty();
    }

    private void tellAll(Collection<PeerId> peers, List<byte[]> pages, Set<PeerId> told, Duration limit) {
        List<Thread> threads = new ArrayList<>();
        for (PeerId peer : peers) {
            threads.add(Thread.ofVirtual().name("telling " + peer.brief()).start(() -> {
                try {
                    gossip.ask(peer, new Request.Tell(pages));
                    told.add(peer);
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "{0} was not notified: {1}", peer, e.getMessage());
                }
            }));
        }
        long until = System.nanoTime() + limit.toNanos();
        try {
            for (Thread thread : threads) {
                thread.join(Duration.ofNanos(Math.max(1, until - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int shortage(Cid cid) {
        Root root = list.ask(pages -> pages.root(cid));
        return surroundings.rule(cid).least(root.storage()) - (int) trusted(root);
    }

    private long trusted(Root root) {
        PlacementRule rule = surroundings.rule(root.cid());
        return storageMembers.candidates().stream()
                .filter(member -> rule.suits(member.peer(), member.trust(), root.storage())
                        && root.held().containsKey(member.peer()))
                .count();
    }

    private String missing(Cid cid) {
        Root root = list.ask(pages -> pages.root(cid));
        Map<Boolean, Long> able = storageMembers.candidates().stream()
                .collect(Collectors.partitioningBy(
                        member -> member.trust() >= root.storage().trust(), Collectors.counting()));
        return "%d of %d replicas exist; %d live storage members are trusted enough for %s, %d are not"
                .formatted(
                        trusted(root),
                        root.storage().replicas(),
                        able.get(true),
                        root.storage().text(),
                        able.get(false));
    }

    /// Tells the others what this node has to say last.
    void eviction() {
        tellAll(storageMembers.partners(), list.publish(), ConcurrentHashMap.newKeySet(), GOODBYE);
    }
}
