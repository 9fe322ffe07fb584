package network.mycelium.component.director.fence;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Member;
import network.mycelium.libp2p.PeerId;

/// Who grants fences to this node.
///
/// @param authority empty if nobody does
/// @param problem why nobody does, or empty
record Choice(Optional<FencingAuthority> authority, String problem) {
    /// How this node stands in its network.
    enum Standing {
        /// It belongs to no network, or is the only node of one.
        ALONE,
        /// There are others.
        AMONG_OTHERS,
        /// What it knows of its network is not there yet.
        UNKNOWN;

        /// Of a node that belongs to a network. Operators count too: one that has just joined knows them before it
        /// knows the members.
        ///
        /// @param self empty while it is not known
        static Standing of(Optional<Member> self, Optional<Charter> charter, Collection<Member> members) {
            if (self.isEmpty() || charter.isEmpty()) {
                return UNKNOWN;
            }
            List<PeerId> own = self.get().keys().toList();
            Stream<PeerId> operators = charter.get().operators().stream().map(Operator::peer);
            Stream<PeerId> others = members.stream()
                    .filter(member -> !member.revoked() && LiveMember.takesPart(member))
                    .map(Member::peer);
            return Stream.concat(operators, others).allMatch(own::contains) ? ALONE : AMONG_OTHERS;
        }
    }

    /// The authority that a charter names: the quorum where that decides about `fence`, else the primary spore.
    static String named(Charter charter) {
        return Stream.of("fence", "*")
                        .flatMap(kind -> charter.rules().stream()
                                .filter(rule -> rule.kind().equals(kind)))
                        .findFirst()
                        .filter(rule -> rule.operators() == 0)
                        .isPresent()
                ? FencingAuthority.QUORUM
                : FencingAuthority.PRIMARY;
    }

    /// @param named the authority that the charter names
    /// @param present those that are registered
    /// @param self how a node that is alone grants itself
    static Choice of(Standing standing, String named, Collection<FencingAuthority> present, FencingAuthority self) {
        Optional<FencingAuthority> there =
                present.stream().filter(one -> one.name().equals(named)).findFirst();
        if (standing == Standing.UNKNOWN) {
            return new Choice(Optional.empty(), "this node does not know its network yet");
        }
        if (there.isPresent()) {
            return new Choice(there, "");
        }
        return standing == Standing.ALONE
                ? new Choice(Optional.of(self), "")
                : new Choice(
                        Optional.empty(),
                        named.equals(FencingAuthority.QUORUM)
                                ? "this network has no fencing authority: its charter names the validators, which are unavailable"
                                : "this network has no fencing authority: it has no primary spore");
    }
}
