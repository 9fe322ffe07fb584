package network.mycelium.component.director.command;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.instance.Revisions;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network waves`: the nodes of each rollout, in the order in which they change.
@Component
public final class WaveReport implements CommandGroup {
    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Activate
    public WaveReport(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        Command waves = Command.named("waves", "Show the progress of each rollout, node by node")
                .alias("rollouts")
                .access(Access.READ_ONLY)
                .answers("[component, from, to, paused:flag, wave:integer, node, state, detail]")
                .runs(a -> waves());
        return CommandList.of("network", waves).topic(NetworkCommands.ROLLOUTS);
    }

    Table waves() {
        Table table = Table.of("component", "from", "to", "paused", "wave", "node", "state", "detail");
        Director all = NetworkIdentity.needed(director);
        Map<String, NodeReport> nodes = byAnyKey(all.nodes());
        for (Directive directive : all.directives()) {
            // What an instance is set to counts as its version.
            Directive versions = directive.instance().isEmpty() ? directive : Revisions.asVersions(directive);
            rows(table, versions, all.waves(directive), nodes);
        }
        return table;
    }

    /// Members by all peer ids that they have had: a rollout names them by those of its beginning.
    private Map<String, NodeReport> byAnyKey(List<NodeReport> nodes) {
        Map<String, NodeReport> all = new HashMap<>();
        nodes.forEach(node -> all.put(node.peer(), node));
        for (Member member : identity.members()) {
            NodeReport node = all.get(member.peer().toString());
            if (node != null) {
                member.formerKeys().forEach(key -> all.putIfAbsent(key.toString(), node));
            }
        }
        return all;
    }

    private static void rows(
            Table table, Directive directive, List<List<String>> waves, Map<String, NodeReport> nodes) {
        for (int wave = 0; wave < waves.size(); wave++) {
            for (String peer : waves.get(wave)) {
                NodeReport node = nodes.get(peer);
                // Who left the network is not waited for.
                if (node != null) {
                    State state = state(directive, node);
                    table.row(
                            directive.key(),
                            directive.rollout().orElseThrow().from(),
                            directive.versions(),
                            directive.rollout().orElseThrow().paused(),
                            wave + 1,
                            node.name(),
                            state.word(),
                            state.detail());
                }
            }
        }
    }

    private record State(String word, String detail) {}

    private static State state(Directive directive, NodeReport node) {
        if (!node.alive()) {
            return new State("silent", "");
        }
        String number = Long.toString(directive.sequence());
        Versions versions = Versions.parse(directive.versions());
        Optional<State> stopped = Optional.empty();
        State state = new State("waits", "");
        for (Running one : node.components()) {
            if (!one.component().equals(directive.key())) {
                continue;
            }
            switch (one.state()) {
                case NodeState.REJECTED, NodeState.HALTED -> {
                    if (one.version().equals(number)) {
                        stopped = Optional.of(new State(one.state().toLowerCase(Locale.ROOT), one.problem()));
                    }
                }
                default -> {
                    if (versions.includes(one.version())) {
                        state = new State(one.state().equals("ACTIVE") ? "runs" : "changes", one.problem());
                    }
                }
            }
        }
        return stopped.orElse(state);
    }
}
