package network.mycelium.federation.provider.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Presence;
import network.mycelium.identity.provider.LabMember;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// One network of a [FederationLab].
public final class LabNetwork {
    /// What the other networks of the lab call it.
    public final String name;

    public final LabNode founder;

    /// The members with the role `bridge`.
    final Set<PeerId> bridges = ConcurrentHashMap.newKeySet();

    final FederationLab lab;
    private final List<String> codes;
    private volatile Duration ahead = Duration.ZERO;

    LabNetwork(FederationLab lab, String name) throws Exception {
        this.lab = lab;
        this.name = name;
        var member = new LabMember(lab.directory.resolve(name + "-founder"));
        codes = member.identity().init(name, true).codes();
        founder = new LabNode(this, "founder", member);
        founder.bridge(true);
    }

    public String id() {
        return founder.services.identity().network().orElseThrow().id();
    }

    public LabNode member(String memberName) throws Exception {
        return member(memberName, Access.STANDARD);
    }

    public LabNode member(String memberName, Access access) throws Exception {
        var member = new LabMember(lab.directory.resolve(name + "-" + memberName));
        member.identity().join(founder.member.invite(access), memberName);
        var node = new LabNode(this, memberName, member);
        await().until(() -> founder.services.presence().state(node.id()) == Presence.State.ALIVE
                && node.services.presence().state(founder.id()) == Presence.State.ALIVE);
        return node;
    }

    /// A second operator. Both must then sign statements.
    public LabNode operator(String memberName) throws Exception {
        LabNode node = member(memberName);
        amend(new Charters.Change.Add(memberName, node.id()));
        return node;
    }

    /// Changes the charter with the founder's key and a recovery code, and waits until all members have it.
    public void amend(Charters.Change change) throws IdentityException {
        Charters.Proposal proposal = founder.services.charters().propose(change, List.of(codes.getFirst()));
        assertThat(proposal.missing()).isZero();
        await().until(() -> lab.nodes.stream()
                .filter(node -> node.network == this && node.isOpen())
                .allMatch(node -> node.services
                        .charters()
                        .present()
                        .hash()
                        .equals(proposal.charter().hash())));
    }

    /// Sets the clock of federation on all members ahead of the real one.
    public void ahead(Duration offset) {
        ahead = offset;
        lab.nodes.stream().filter(LabNode::isOpen).forEach(node -> node.federation.wake());
    }

    Instant now() {
        return Instant.now().plus(ahead);
    }
}
