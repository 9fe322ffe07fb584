package network.mycelium.capsules.provider.capsule;

import java.util.Optional;
import network.mycelium.capsules.Capsules;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// What this node knows about the signers of capsules.
record Signers(PeerId self, NetworkIdentity identity) {
    /// The id of this node's network; empty without one.
    String network() {
        return identity.network().map(Network::id).orElse("");
    }

    Capsules.Standing standing(PeerId signer) {
        return signer.equals(self) ? Capsules.Standing.MEMBER : standing(signer, identity.member(signer));
    }

    /// @param owner the member that has or had the key
    static Capsules.Standing standing(PeerId signer, Optional<Member> owner) {
        if (owner.filter(member -> member.revoked() || !member.peer().equals(signer))
                .isPresent()) {
            return Capsules.Standing.REVOKED;
        }
        return owner.filter(member -> member.access().compareTo(Access.STANDARD) >= 0)
                        .isPresent()
                ? Capsules.Standing.MEMBER
                : Capsules.Standing.UNKNOWN;
    }

    /// The signer's name, with a remark if it is no longer a member.
    String describe(PeerId signer) {
        return switch (standing(signer)) {
            case MEMBER -> name(signer);
            case REVOKED -> name(signer) + " (revoked)";
            case UNKNOWN ->
                name(signer)
                        + identity.member(signer)
                                .map(member -> member.isGuest() ? " (guest)" : " (no standard access)")
                                .orElse(" (not a member)");
        };
    }

    String name(PeerId signer) {
        return identity.member(signer)
                .map(Member::name)
                .orElseGet(() -> signer.equals(self) ? "this node" : signer.toString());
    }
}
