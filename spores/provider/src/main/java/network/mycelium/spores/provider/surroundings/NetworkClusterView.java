package network.mycelium.spores.provider.surroundings;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// The network as the node's other bundles know it.
///
/// @param self this node's peer id
/// @param placeLabel see [SporesConfig#place_label]
public record NetworkClusterView(
        PeerId self,
        NetworkIdentity identity,
        Charters charters,
        Statements statements,
        Director director,
        String placeLabel)
        implements ClusterView {
    /// A group outlives its founder.
    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    private static final Set<String> BACKBONE = Set.of("backbone", "sclerotium");
    private static final String CLIENT = "hypha";

    @Override
    public Optional<Founding> founding() {
        return statements.find(Founding.KIND, Founding.KEY).map(Statement::body).map(Founding::parse);
    }

    /// The operator of the longest standing: so two never begin one in the same moment.
    private Optional<Operator> first() {
        return charters.present().operators().stream()
                .min(Comparator.comparingInt(Operator::since)
                        .thenComparing(operator -> operator.peer().toString()));
    }

    @Override
    public boolean isOperator() {
        return charters.present().operators().stream()
                .anyMatch(operator -> operator.peer().equals(self));
    }

    @Override
    public void second() throws IdentityException {
        boolean waits = statements.proposals().stream()
                .filter(proposal ->
                        proposal.kind().equals(Founding.KIND) && proposal.key().equals(Founding.KEY))
                .anyMatch(proposal ->
                        first().filter(founder -> proposal.signers().contains(founder.peer()))
                                        .isPresent()
                                && !proposal.signers().contains(self)
                                && Founding.parse(proposal.body()).epoch() == 1);
        if (waits && isOperator()) {
            statements.approve(Founding.KIND, Founding.KEY);
        }
    }

    @Override
    public Optional<String> founder() {
        return first().filter(operator -> !operator.peer().equals(self))
                .map(operator -> ("%s creates it when it runs this component, or run `spore force` on another"
                                + " operator's node")
                        .formatted(operator.name()));
    }

    @Override
    public String found(Founding founding, boolean first) throws IdentityException {
        if (first) {
            try {
                // What was said once stands, also if its signer has gone since. This waits until that is known here.
                statements.endorse(Founding.KIND, Founding.KEY);
                return "";
            } catch (IdentityException e) {
                if (e.kind() != IdentityException.Kind.NOT_FOUND) {
                    throw e;
                }
            }
            if (statements.waits(Founding.KIND, Founding.KEY)) {
                return "it requires the approval of other operators: `network approve %s %s`"
                        .formatted(Founding.KIND, Founding.KEY);
            }
        }
        statements.publish(Founding.KIND, Founding.KEY, founding.body(), FOREVER);
        return statements.told(Founding.KIND, Founding.KEY);
    }

    @Override
    public List<Neighbour> neighbours() {
        return director.liveNodes().stream()
                .map(node -> new Neighbour(
                        node.peer(),
                        node.name(),
                        rank(node.roles()),
                        member(node.peer())
                                .map(member -> member.labels().getOrDefault(placeLabel, ""))
                                .orElse(""),
                        // A node that may not participate has no influence on the leader either.
                        MemberReport.parse(node.status().get(MemberReport.NAME))
                                .filter(report -> belongs(node.peer()))))
                .toList();
    }

    private static int rank(Collection<String> roles) {
        if (roles.stream().anyMatch(BACKBONE::contains)) {
            return 0;
        }
        return roles.contains(CLIENT) ? 2 : 1;
    }

    private Optional<Member> member(String peer) {
        return identity.member(PeerId.parse(peer));
    }

    @Override
    public boolean belongs(String peer) {
        return member(peer)
                .filter(member -> member.hasAccess(Access.STANDARD)
                        && member.peer().toString().equals(peer))
                .isPresent();
    }

    @Override
    public List<String> eligible() {
        return identity.memberStatuses().stream()
                .filter(one -> one.state() == MemberStatus.State.MEMBER)
                .map(one -> one.member().peer().toString())
                .filter(this::belongs)
                .toList();
    }

    @Override
    public boolean hasLeft(String peer) {
        PeerId id = PeerId.parse(peer);
        return identity.memberStatuses().stream()
                .anyMatch(one -> one.state() == MemberStatus.State.LEFT
                        && one.member().peer().equals(id));
    }

    @Override
    public boolean isCloned(String peer) {
        return member(peer).map(Member::peer).filter(identity::isCloned).isPresent();
    }

    @Override
    public String name(String peer) {
        return member(peer).map(Member::name).orElse(peer);
    }
}
