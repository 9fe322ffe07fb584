package network.mycelium.spores.provider.access;

import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.provider.client.Pages;

/// Applies the access rules to the caller of a command. The group only sees the certificate of the node that runs the
/// command, which may allow more than its caller has.
///
/// @param access of the caller
/// @param isOperator whether both the caller and its node have full access
public record CallerRights(Coordination keys, Access access, boolean isOperator) {
    /// For a caller that only reads.
    public CallerRights(Coordination keys, Access access) {
        this(keys, access, false);
    }

    /// @param node that runs the command
    public static CallerRights of(Coordination keys, Access access, NetworkIdentity identity, PeerId node) {
        return new CallerRights(keys, access, access == Access.FULL && certified(identity, node, node) == Access.FULL);
    }

    /// What a peer's certificate allows. A node that belongs to no network may do to itself what it wants.
    public static Access certified(NetworkIdentity identity, PeerId self, PeerId peer) {
        if (identity.network().isEmpty()) {
            return peer.equals(self) ? Access.FULL : Access.RESTRICTED;
        }
        return identity.member(peer)
                .filter(member -> !member.revoked())
                .map(Member::access)
                .orElse(Access.RESTRICTED);
    }

    /// @param stale whether the rules may be read without a leader, as the keys will be
    /// @throws CoordinationException DENIED if the caller may not
    public void read(Range range, boolean stale) throws CoordinationException {
        if (access != Access.FULL) {
            refuse(rules(stale).readDenial(access, range));
        }
    }

    /// @throws CoordinationException DENIED if the caller may not
    public void run(Transaction transaction) throws CoordinationException {
        if (!isOperator) {
            refuse(WorkloadKeys.manualDenial(transaction));
        }
        if (access == Access.FULL) {
            return;
        }
        if (AccessRules.writes(transaction).map(AccessRules::range).anyMatch(AccessRules::isOperatorsOnly)) {
            refuse(Optional.of("writing below fences/ and managers/ requires full access"));
        }
        refuse(rules(false).denial(access, transaction));
    }

    private AccessRules rules(boolean stale) throws CoordinationException {
        return AccessRules.of(new Pages(keys, stale).all(AccessRules.KEYS));
    }

    private static void refuse(Optional<String> denial) throws CoordinationException {
        if (denial.isPresent()) {
            throw new CoordinationException(CoordinationException.Kind.DENIED, denial.get());
        }
    }
}
