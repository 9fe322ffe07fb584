package network.mycelium.ipfs.replication;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.mycelium.ipfs.replication.keep.ReplicaEviction;
import network.mycelium.ipfs.replication.keep.ReplicaStore;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.ClusterView.Rights;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.talk.Gossip;
import network.mycelium.ipfs.replication.talk.ReplicationRpc;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.ipfs.replication.wire.Answer;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;

/// Responds to the requests of other members, according to their access. Thread-safe.
///
/// | access | may |
/// |---|---|
/// | read-only | read the list |
/// | limited and more | tell news, ask for proofs; ask for replicas of the roots of which it is the steward |
record Responder(
        SharedList list,
        Gossip gossip,
        StorageMembers storageMembers,
        ClusterView surroundings,
        ReplicaStore keeper,
        ReplicaEviction eviction,
        Runnable news)
        implements BiFunction<PeerId, Request, Answer> {

    /// @throws IllegalArgumentException if this member may not ask that
    @Override
    public Answer apply(PeerId peer, Request request) {
        Rights rights = surroundings.rights(peer);
        boolean reads = request instanceof Request.Sum || request instanceof Request.Have;
        if (!rights.belongs() || rights.access().compareTo(Access.READ_ONLY) < 0 || !reads && !rights.takesPart()) {
            throw new IllegalArgumentException("a member with %s access may not send this request"
                    .formatted(rights.access().text()));
        }
        gossip.heard(peer);
        return switch (request) {
            case Request.Sum sum -> gossip.compared(sum);
            case Request.Have(var owners) ->
                Answer.pages(list.ask(pages -> pages.newer(owners, ReplicationRpc.MAX_PAGES)));
            case Request.Tell(List<byte[]> envelopes) -> {
                if (gossip.take(envelopes, peer)) {
                    news.run();
                }
                yield Answer.NOTHING;
            }
            case Request.Keep(List<Cid> roots) -> each(peer, roots, keeper::keep);
            case Request.Leave(List<Cid> roots) ->
                each(peer, roots, root -> {
                    eviction.consider(root);
                    return Outcome.LATER;
                });
            case Request.Challenge challenge -> Answer.proof(eviction.answer(challenge));
        };
    }

    private Answer each(PeerId peer, List<Cid> roots, Function<Cid, Outcome> what) {
        List<Candidate> members = storageMembers.candidates();
        if (members.stream().map(Candidate::peer).noneMatch(peer::equals)) {
            // It has just come, and its pages are on their way.
            return Answer.outcomes(roots.stream().map(root -> Outcome.UNKNOWN).toList());
        }
        return Answer.outcomes(roots.stream()
                .map(root -> storageMembers.isSteward(peer, root, members) ? what.apply(root) : Outcome.DENIED)
                .toList());
    }
}
