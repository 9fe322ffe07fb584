package network.mycelium.ipfs.replication.talk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.Version;
import network.mycelium.ipfs.replication.wire.Answer;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.PeerId;

/// Brings pages to others: news at once, whatever that missed by comparisons. Safe from any thread.
public final class Gossip {
    private static final Logger LOG = System.getLogger(Gossip.class.getName());
    /// Who is told of this node's own news, and of others'.
    private static final int OWN = 8;
    private static final int OTHERS = 3;
    /// What waits for one member, in bytes; what is more comes by comparison.
    private static final int MAX_WAITING = 4 << 20;
    private static final int MAX_ROUNDS = 200;
    /// Owners in one request, of 65 pages each.
    private static final int MAX_OWNERS = 300;

    private final SharedList list;
    private final ReplicationRpc rpc;
    private final Supplier<Set<PeerId>> partners;
    /// Guarded by this. Who has an entry is being told.
    private final Map<PeerId, List<byte[]>> waiting = new HashMap<>();
    /// How often in a row somebody did not answer.
    private final Map<PeerId, Integer> silent = new ConcurrentHashMap<>();

    /// @param partners living members that keep replicas, without this node
    public Gossip(SharedList list, ReplicationRpc rpc, Supplier<Set<PeerId>> partners) {
        this.list = list;
        this.rpc = rpc;
        this.partners = partners;
    }

    public boolean isSelf(PeerId peer) {
        return peer.equals(list.self());
    }

    /// Whether somebody answered lately, or was not asked.
    public boolean answers(PeerId peer) {
        return silent.getOrDefault(peer, 0) < 2;
    }

    /// Somebody showed that he is there.
    public void heard(PeerId peer) {
        silent.remove(peer);
    }

    /// Asks, and remembers whether there was an answer.
    public Answer ask(PeerId peer, Request request) throws IOException {
        try {
            Answer answer = rpc.ask(peer, request);
            heard(peer);
            return answer;
        } catch (IOException e) {
            silent.merge(peer, 1, Integer::sum);
            throw e;
        }
    }

    /// Tells this node's own news.
    public void publish() {
        List<byte[]> news = list.publish();
        pass(news, some(OWN, Set.of()));
    }

    /// Takes news, and passes on what is new here.
    ///
    /// @return whether something was
    public boolean take(List<byte[]> envelopes, PeerId from) {
        List<byte[]> news = list.take(envelopes);
        pass(news, some(OTHERS, Set.of(from)));
        return !news.isEmpty();
    }

    private List<PeerId> some(int many, Set<PeerId> without) {
        List<PeerId> all = new ArrayList<>(partners.get());
        all.removeAll(without);
        Collections.shuffle(all);
        return all.subList(0, Math.min(many, all.size()));
    }

    private synchronized void pass(List<byte[]> news, Collection<PeerId> to) {
        if (news.isEmpty()) {
            return;
        }
        for (PeerId peer : to) {
            List<byte[]> queue = waiting.get(peer);
            if (queue == null) {
                waiting.put(peer, new ArrayList<>(news));
                Thread.ofVirtual().name("replicas to " + peer.brief()).start(() -> send(peer));
            } else if (size(queue) < MAX_WAITING) {
                queue.addAll(news);
            }
        }
    }

    private static long size(List<byte[]> envelopes) {
        return envelopes.stream().mapToLong(envelope -> envelope.length).sum();
    }

    private void send(PeerId to) {
        try {
            for (List<byte[]> next; !(next = next(to)).isEmpty(); ) {
                ask(to, new Request.Tell(next));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} learns of replicas by the next comparison: {1}", to, e.getMessage());
            synchronized (this) {
                waiting.remove(to);
            }
        }
    }

    /// @return nothing if nothing waits, and then nobody is being told any more
    private synchronized List<byte[]> next(PeerId to) {
        List<byte[]> queue = waiting.get(to);
        List<byte[]> part = new ArrayList<>();
        long size = 0;
        while (!queue.isEmpty() && (part.isEmpty() || size + queue.getFirst().length <= ReplicationRpc.MAX_PAGES)) {
            size += queue.getFirst().length;
            part.add(queue.removeFirst());
        }
        if (part.isEmpty()) {
            waiting.remove(to);
        }
        return part;
    }

    /// Takes what a member has that this node lacks.
    ///
    /// @return whether there was something
    public boolean compare(PeerId with) throws IOException {
        Map<PeerId, Long> theirs =
                ask(with, new Request.Sum(total(list.ask(Pages::sums)))).sums();
        boolean hasNews = false;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Map<PeerId, Map<Integer, Version>> have = new LinkedHashMap<>();
            Map<PeerId, Long> mine = list.ask(Pages::sums);
            List<PeerId> different = new ArrayList<>(theirs.keySet());
            different.removeIf(owner -> theirs.get(owner).equals(mine.get(owner)) || !list.takesFrom(owner));
            Collections.shuffle(different);
            different
                    .subList(0, Math.min(MAX_OWNERS, different.size()))
                    .forEach(owner -> have.put(owner, list.ask(pages -> pages.versions(owner))));
            if (have.isEmpty()) {
                break;
            }
            try {
                List<byte[]> pages = ask(with, new Request.Have(have)).pages();
                if (pages.isEmpty() || list.take(pages).isEmpty()) {
                    break;
                }
            } catch (IllegalArgumentException e) {
                throw new IOException("%s gives pages that are none: %s".formatted(with, e.getMessage()), e);
            }
            hasNews = true;
        }
        return hasNews;
    }

    /// What a member is answered who compares.
    public Answer compared(Request.Sum sum) {
        Map<PeerId, Long> sums = list.ask(Pages::sums);
        return sum.value() == total(sums) ? Answer.NOTHING : Answer.sums(sums);
    }

    private static long total(Map<PeerId, Long> sums) {
        return sums.values().stream().mapToLong(Long::longValue).sum();
    }
}
