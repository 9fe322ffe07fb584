package network.mycelium.telemetry.provider.alert;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.telemetry.core.alert.AlertCluster;
import network.mycelium.telemetry.core.alert.RuleGroup;
import network.mycelium.telemetry.provider.cluster.Members;

/// The members, and their rights from their certificates.
///
/// @param settled see [AlertCluster#isSettled]
record AlertMembers(Members peers, NetworkIdentity identity, BooleanSupplier settled) implements AlertCluster {
    @Override
    public String self() {
        return peers.self().id().toString();
    }

    @Override
    public String name(String peer) {
        Members.Peer self = peers.self();
        return peer.equals(self.id().toString())
                ? self.name()
                : identity.member(PeerId.parse(peer)).map(Member::name).orElse(peer);
    }

    @Override
    public Rights rights(String peer) {
        Optional<Member> member = identity.member(PeerId.parse(peer)).filter(known -> !known.revoked());
        if (member.isEmpty()) {
            // A node without a network evaluates all of its rules.
            return peer.equals(self()) ? Rights.ALL : Rights.NONE;
        }
        if (member.get().hasAccess(Access.STANDARD)) {
            return Rights.ALL;
        }
        return member.get().hasAccess(Access.READ_ONLY) ? Rights.OWN : Rights.NONE;
    }

    @Override
    public Map<String, Boolean> members() {
        return peers.all().stream()
                .collect(Collectors.toMap(Members.Peer::name, Members.Peer::alive, Boolean::logicalOr));
    }

    @Override
    public Optional<String> evaluator(String group) {
        return peers.order(group).stream()
                .map(peer -> peer.id().toString())
                .filter(peer -> rights(peer) == Rights.ALL)
                .findFirst();
    }

    @Override
    public boolean isSettled() {
        return settled.getAsBoolean();
    }

    /// Who evaluates a group, for people.
    String evaluatorName(RuleGroup group) {
        return group.perNode()
                ? "each node"
                : evaluator(group.id()).map(this::name).orElse("");
    }

    boolean isInNetwork() {
        return identity.member(peers.self().id())
                .filter(member -> !member.revoked())
                .isPresent();
    }

    /// The other members that are alive.
    List<PeerId> others() {
        PeerId self = peers.self().id();
        return peers.all().stream()
                .filter(peer -> peer.alive() && !peer.id().equals(self))
                .map(Members.Peer::id)
                .toList();
    }
}
