package network.mycelium.ipfs.replication.talk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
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
import network.mycelium.support.gossip.AntiEntropy;
import network.mycelium.support.gossip.AntiEntropy.Limits;
import network.mycelium.support.gossip.AntiEntropy.Result;

/// Pushes new pages to other members at once, and repairs missed ones by anti-entropy. Thread-safe.
public final class Gossip {
    /// Who is told of this node's own news, and of others'.
    private static final int OWN = 8;
    private static final int OTHERS = 3;
    private static final Limits LIMITS = new Limits(4 << 20, ReplicationRpc.MAX_PAGES, 200);
    /// Owners in one request, of 65 pages each.
    private static final int MAX_OWNERS = 300;

    private final SharedList list;
    private final ReplicationRpc rpc;
    private final Supplier<Set<PeerId>> partners;
    private final AntiEntropy<PeerId, byte[]> spread = new AntiEntropy<>(
            "replica pages", LIMITS, page -> page.length, (peer, pages) -> ask(peer, new Request.Tell(pages)));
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

    /// Records that a peer is reachable.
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
        some(OWN, Set.of()).forEach(peer -> spread.push(peer, news));
    }

    /// Takes news, and passes on what is new here.
    ///
    /// @return whether something was
    public boolean take(List<byte[]> envelopes, PeerId from) {
        List<byte[]> news = list.take(envelopes);
        some(OTHERS, Set.of(from)).forEach(peer -> spread.push(peer, news));
        return !news.isEmpty();
    }

    private List<PeerId> some(int many, Set<PeerId> without) {
        List<PeerId> all = new ArrayList<>(partners.get());
        all.removeAll(without);
        Collections.shuffle(all);
        return all.subList(0, Math.min(many, all.size()));
    }

    /// Takes what a member has that this node lacks.
    ///
    /// @return whether there was something
    public boolean compare(PeerId with) throws IOException {
        Map<PeerId, Long> theirs =
                ask(with, new Request.Sum(total(list.ask(Pages::sums)))).sums();
        Result result = spread.sync(with, () -> pull(with, theirs));
        list.synced();
        return result == Result.UPDATED;
    }

    private Result pull(PeerId with, Map<PeerId, Long> theirs) throws IOException {
        Map<PeerId, Long> mine = list.ask(Pages::sums);
        List<PeerId> different = new ArrayList<>(theirs.keySet());
        different.removeIf(owner -> theirs.get(owner).equals(mine.get(owner)) || !list.takesFrom(owner));
        if (different.isEmpty()) {
            return Result.EQUAL;
        }
        Collections.shuffle(different);
        Map<PeerId, Map<Integer, Version>> have = new LinkedHashMap<>();
        different.stream()
                .limit(MAX_OWNERS)
                .forEach(owner -> have.put(owner, list.ask(pages -> pages.versions(owner))));
        return list.take(ask(with, new Request.Have(have)).pages()).isEmpty() ? Result.DIFFERENT : Result.UPDATED;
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
