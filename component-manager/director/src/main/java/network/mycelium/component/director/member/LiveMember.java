package network.mycelium.component.director.member;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Ignored;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.identity.Member;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.NodeSelector;

/// A member that is counted as living, and what it last said of itself.
///
/// @param peer its peer id
/// @param roles that it has
/// @param maintained whether it is in maintenance now
/// @param atMillis the time of its last heartbeat, by the scheduler's clock
public record LiveMember(
        String peer, Member member, NodeState state, Set<String> roles, boolean maintained, long atMillis) {
    public LiveMember(Member member, NodeState state, Set<String> roles, boolean maintained, long atMillis) {
        this(member.peer().toString(), member, state, roles, maintained, atMillis);
    }

    /// Whether a member may run components at all.
    public static boolean takesPart(Member member) {
        return member.access().compareTo(Access.STANDARD) >= 0;
    }

    /// Whether it takes part, and its owner lets the network direct a component to it.
    public boolean accepts(String component) {
        return takesPart(member) && PolicyReport.permits(state.status(), component);
    }

    /// Whether a directive's selector selects it, and it takes part at all.
    public boolean isSelected(Directive directive) {
        NodeSelector nodes = directive.selector().nodes();
        return accepts(directive.component())
                && GrantSelector.selects(directive, state.offer())
                && hasArchitecture(directive, nodes)
                && nodes.selects(roles, member.labels())
                && state.resources().areAtLeast(directive.selector().least());
    }

    /// Empty if it runs an earlier release, or has not reported yet.
    public Optional<String> architecture() {
        return label(Architectures.LABEL).filter(name -> !name.isEmpty());
    }

    /// Whether it has an architecture that the directive accepts. A member keeps its instances from a restart until
    /// its first report, and offers no room for others meanwhile.
    public boolean hasArchitecture(Directive directive) {
        return hasArchitecture(directive, directive.selector().nodes());
    }

    private boolean hasArchitecture(Directive directive, NodeSelector nodes) {
        return nodes.acceptsArchitecture(architecture())
                || (!directive.instance().isEmpty() && state.resources().equals(Directive.Resources.NONE));
    }

    /// The value of a label; empty if it has none.
    public Optional<String> label(String key) {
        return Optional.ofNullable((key.equals(Architectures.LABEL) ? state.status() : member.labels()).get(key));
    }

    /// Whether it runs one of these versions of a component.
    public boolean runs(String component, Versions versions) {
        return running(component).anyMatch(r -> r.state().equals(NodeState.ACTIVE) && versions.includes(r.version()));
    }

    /// Whether it runs the component, in whatever version.
    public boolean runs(String component) {
        return running(component).anyMatch(r -> r.state().equals(NodeState.ACTIVE));
    }

    /// Whether it may be serving: it runs it, or has several replicas, of which the report shows only the worst.
    public boolean mayServe(String key) {
        return running(key).anyMatch(r -> r.state().equals(NodeState.ACTIVE) || r.replicas() > 1);
    }

    /// Whether it is through with starting one of these versions of a component: it runs, failed, or cannot run there.
    public boolean hasTried(String component, Versions versions) {
        return running(component)
                .filter(r -> NodeState.isPlaced(r.state()) && !r.state().equals(NodeState.STARTING))
                .anyMatch(r -> versions.includes(r.version()));
    }

    /// What it says became of a rollout on it.
    public Optional<String> says(Directive directive, String state) {
        String number = Long.toString(directive.sequence());
        return running(directive.component())
                .filter(r -> r.state().equals(state) && r.version().equals(number))
                .map(Running::problem)
                .findFirst();
    }

    /// Its report, if that makes no sense.
    public Optional<Ignored> ignored() {
        return state.problem().isEmpty()
                ? Optional.empty()
                : Optional.of(new Ignored("report", member.name(), List.of(peer), state.problem()));
    }

    private Stream<Running> running(String component) {
        return state.running().stream().filter(r -> r.component().equals(component));
    }
}
