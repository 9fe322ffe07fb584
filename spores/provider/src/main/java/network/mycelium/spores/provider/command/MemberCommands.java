package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.Pages;
import network.mycelium.spores.provider.raft.Peers;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands on the members of the group.
@Component
public final class MemberCommands implements CommandGroup {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int FEWEST_VOTERS = 3;
    private static final Range REMOVED = Range.prefix(SystemKeys.REMOVED);

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GroupAdmin admin;

    @Activate
    public MemberCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("members", "List the members of the Raft group, with their progress")
                                .access(Access.READ_ONLY)
                                .answers("[node, peer, role, term:integer, index:integer?, lag:integer?, state]")
                                .runs(_ -> members(keys())),
                        Command.named("remove-member", "Remove a node from the Raft group and keep it out")
                                .argument("NODE", "The node's name or peer ID")
                                .option("--yes", "Do not ask for confirmation if fewer than three voters remain")
                                .usesKey()
                                .example("birch")
                                .runs((a, out) -> remove(keys(), a, out)),
                        Command.named("allow-member", "Allow a removed node to join the Raft group again")
                                .argument("NODE", "The node's name or peer ID")
                                .usesKey()
                                .example("birch")
                                .runs(a -> allow(keys(), a.text("NODE"))))
                .topic("Members");
    }

    private Coordination keys() {
        return NetworkIdentity.needed(coordination);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NODE")
                ? identity.members().stream().map(Member::name).toList()
                : List.of();
    }

    private String node(String peer) {
        return identity.member(PeerId.parse(peer)).map(Member::name).orElse("");
    }

    private Object members(Coordination keys) throws CoordinationException {
        GroupState state = NetworkIdentity.needed(admin).state(TIMEOUT);
        Table table = Table.of("node", "peer", "role", "term", "index", "lag", "state");
        state.voters().stream()
                .sorted(Comparator.comparing((String voter) -> !voter.equals(state.leader()))
                        .thenComparing(voter -> node(Peers.node(voter))))
                .forEach(voter -> row(table, state, voter, voter.equals(state.leader()) ? "leads" : "votes"));
        state.learners().forEach(learner -> row(table, state, learner, "learns"));
        List<String> removed =
                new Pages(keys, true).all(REMOVED).stream().map(KeyValue::text).toList();
        return removed.isEmpty()
                ? table
                : new Shown(
                        "%s%nKept out by an operator: %s".formatted(table.text(), String.join(", ", removed)), table);
    }

    private void row(Table table, GroupState state, String member, String role) {
        // A new leader knows nothing of a member that has not responded to it yet.
        Optional<Long> index =
                state.member(member).map(one -> one.progress().index()).filter(known -> known > 0);
        Optional<Long> last =
                state.member(state.leader()).map(one -> one.progress().index());
        table.row(
                node(Peers.node(member)),
                Peers.node(member),
                role,
                state.term(),
                index,
                index.flatMap(own -> last.map(newest -> Math.max(0, newest - own))),
                MemberHealth.describe(state, member));
    }

    private Object remove(Coordination keys, Arguments a, PrintStream out)
            throws CoordinationException, IOException, CommandException {
        Member node = identity.named(a.text("NODE"));
        String peer = node.peer().toString();
        GroupState state = NetworkIdentity.needed(admin).state(TIMEOUT);
        state.requireUpgraded("removing a member");
        List<String> left = state.voters().stream()
                .filter(voter -> !Peers.node(voter).equals(peer))
                .toList();
        if (left.size() < state.voters().size()) {
            long healthy = left.stream()
                    .filter(voter -> MemberHealth.of(state, voter) == MemberHealth.OK)
                    .count();
            if (healthy <= left.size() / 2) {
                throw new IllegalStateException(
                        "Without %s the group would have no majority of healthy voters: see `spore members`."
                                .formatted(node.name()));
            }
            if (left.size() < FEWEST_VOTERS) {
                Confirmation.require(
                        "Without %s, %d of the 3 voters are left that the group needs to survive a failure."
                                .formatted(node.name(), left.size()),
                        a,
                        out);
            }
        }
        keys.put(SystemKeys.REMOVED + peer, node.name().getBytes(UTF_8));
        return "%1$s leaves the group, and stays out until `spore allow-member %1$s`.".formatted(node.name());
    }

    /// Also for a node that has left the network since.
    private Object allow(Coordination keys, String node) throws CoordinationException {
        Optional<KeyValue> removed = new Pages(keys, false)
                .all(REMOVED).stream()
                        .filter(key -> key.text().equals(node) || key.key().equals(SystemKeys.REMOVED + node))
                        .findFirst();
        keys.delete(removed.orElseThrow(() -> new IllegalArgumentException(
                        "%s is not kept out of the group: see `spore members`.".formatted(node)))
                .key());
        return "%s may join the group again.".formatted(node);
    }
}
