package network.mycelium.identity.provider;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.MemberStatus.State;
import network.mycelium.identity.Presence;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.identity.provider.statements.StatementCompaction;
import network.mycelium.libp2p.PeerId;

/// Combines what the documents say of the members with what the members report themselves. Thread-safe.
record MemberRoster(NetworkDocuments documents, SwimPresence presence, PeerId self)
        implements StatementCompaction.Peers {
    List<MemberStatus> statuses() {
        return documents.statuses().stream()
                .map(one ->
                        !one.member().revoked() && presence.hasLeft(one.member().peer())
                                ? new MemberStatus(one.member(), State.LEFT)
                                : one)
                .toList();
    }

    /// Whether all other members have left, so that there is nobody to sync with.
    boolean isDeserted() {
        return others().isEmpty() && statuses().stream().anyMatch(one -> one.state() == State.LEFT);
    }

    /// Forgets that members left once they are revoked.
    void prune() {
        if (documents.read(holding ->
                holding.missingPin().isEmpty() && holding.missingLists().isEmpty())) {
            presence.retainDepartures(statuses().stream()
                    .filter(one -> one.state() != State.REVOKED)
                    .map(one -> one.member().peer())
                    .toList());
        }
    }

    /// Valid, revoked and excluded members.
    List<Member> members() {
        return in(State.MEMBER, State.REVOKED, State.EXCLUDED).toList();
    }

    /// The members to connect to. An expired one may know of renewals that this node has missed.
    List<Member> others() {
        return in(State.MEMBER, State.EXPIRED)
                .filter(member -> !member.peer().equals(self))
                .toList();
    }

    private Stream<Member> in(State... states) {
        return statuses().stream()
                .filter(status -> List.of(states).contains(status.state()))
                .map(MemberStatus::member);
    }

    /// The members that last reported a version without compactions.
    Set<PeerId> outdated() {
        return others().stream()
                .map(Member::peer)
                .filter(peer -> presence.compacts(peer).equals(Optional.of(false)))
                .collect(Collectors.toSet());
    }

    @Override
    public List<String> unconfirmed() {
        return others().stream()
                .filter(member -> !presence.compacts(member.peer()).orElse(false))
                .map(Member::name)
                .sorted()
                .toList();
    }

    @Override
    public List<PeerId> alive() {
        return presence.present().stream().map(Presence.Present::peer).toList();
    }
}
