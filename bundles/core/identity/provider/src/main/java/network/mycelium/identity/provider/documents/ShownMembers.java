package network.mycelium.identity.provider.documents;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.MemberStatus;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// The members that readers see. A charter arrives before its lists, and no certificate is in effect in between.
/// Readers
/// then see the earlier members, because they would otherwise take them for removed and reschedule their work. Only
/// the new charter grants full access. The caller holds the lock of the store.
final class ShownMembers {
    private List<MemberStatus> complete = List.of();

    /// @param current the members by the documents that are here
    /// @param waiting whether a document that the charter names is missing
    List<MemberStatus> of(List<MemberStatus> current, boolean waiting) {
        if (!waiting) {
            complete = current;
            return current;
        }
        Map<PeerId, MemberStatus> shown = new LinkedHashMap<>();
        current.forEach(status -> shown.put(status.member().peer(), status));
        for (MemberStatus earlier : complete) {
            MemberStatus now = shown.get(earlier.member().peer());
            // An operator's roles and labels come from its certificate.
            if (now == null ? !hasFullAccess(earlier) : isOperator(now) && isOperator(earlier)) {
                shown.put(earlier.member().peer(), earlier);
            }
        }
        return List.copyOf(shown.values());
    }

    private static boolean isOperator(MemberStatus status) {
        return hasFullAccess(status) && status.state() == MemberStatus.State.MEMBER;
    }

    private static boolean hasFullAccess(MemberStatus status) {
        return status.member().access() == Access.FULL;
    }
}
