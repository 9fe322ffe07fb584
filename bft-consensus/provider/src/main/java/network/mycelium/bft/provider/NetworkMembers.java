package network.mycelium.bft.provider;

import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.bft.provider.decision.VotePolicy;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Who may do what with the validators. Thread-safe.
///
/// @param relied on which operators this validator relies
record NetworkMembers(NetworkIdentity identity, Charters charters, Predicate<PeerId> relied)
        implements VotePolicy.Members {
    private Optional<Member> member(PeerId peer) {
        return identity.member(peer)
                .filter(member -> !member.revoked() && member.peer().equals(peer));
    }

    boolean mayAsk(PeerId peer) {
        return member(peer)
                .filter(member -> member.access().compareTo(Access.STANDARD) >= 0)
                .isPresent();
    }

    boolean mayLookOn(PeerId peer) {
        return member(peer)
                .filter(member -> member.access().compareTo(Access.READ_ONLY) >= 0)
                .isPresent();
    }

    @Override
    public boolean isOperator(String peer) {
        return charters.present().operators().stream()
                .map(Charters.Operator::peer)
                .anyMatch(operator -> operator.toString().equals(peer) && relied.test(operator));
    }

    @Override
    public Optional<Key> key(String id) {
        return identity.member(PeerId.parse(id)).map(member -> Key.of(member.peer()));
    }
}
