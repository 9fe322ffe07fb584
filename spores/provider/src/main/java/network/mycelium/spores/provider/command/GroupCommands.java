package network.mycelium.spores.provider.command;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.raft.Peers;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` commands on the state of all spores and on Raft leadership.
@Component
public final class GroupCommands implements CommandGroup {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final NetworkIdentity identity;
    private final List<SporeSource> sources = new CopyOnWriteArrayList<>();

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile GroupAdmin admin;

    @Activate
    public GroupCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(SporeSource source) {
        sources.add(source);
    }

    void removeSource(SporeSource source) {
        sources.remove(source);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("status", "Show the state of each kind of spore")
                                .access(Access.READ_ONLY)
                                .answers("[spore, authority:integer, state, age seconds:integer?]")
                                .runs(_ -> status()),
                        Command.named("why", "Show what each spore reports about a name")
                                .alias("explain")
                                .argument("NAME", "A node, service, key or lock")
                                .access(Access.READ_ONLY)
                                .answers("[spore, says, age seconds:integer, counts:flag]")
                                .example("birch")
                                .runs(a -> why(a.text("NAME"), a.access())),
                        Command.named("transfer", "Transfer Raft leadership to another voter")
                                .alias("transfer-leader")
                                .topic("Members")
                                .argument("[NODE]", "The new leader. Default: the leader chooses")
                                .usesKey()
                                .example("birch")
                                .runs(a -> transfer(a.option("NODE", ""))))
                .topic("Status");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NODE")
                ? identity.members().stream().map(Member::name).toList()
                : List.of();
    }

    private Stream<SporeSource> ordered() {
        return sources.stream().sorted(Comparator.comparing(SporeSource::kind));
    }

    private Object status() {
        Table table = Table.of("spore", "authority", "state", "age seconds");
        ordered().forEach(source -> {
            SporeSource.State state = source.state();
            table.row(
                    name(source),
                    source.kind().ordinal() + 1,
                    state.text(),
                    state.age().map(Duration::toSeconds));
        });
        return table;
    }

    private static String name(SporeSource source) {
        return source.kind().name().toLowerCase(Locale.ROOT);
    }

    private Object why(String name, Access caller) {
        Table table = Table.of("spore", "says", "age seconds", "counts");
        ordered()
                .forEach(source -> source.about(name, caller)
                        .forEach(said -> table.row(
                                name(source),
                                said.text(),
                                said.age().toSeconds(),
                                table.rows().isEmpty())));
        if (table.rows().isEmpty()) {
            throw new IllegalArgumentException("No reachable spore has a record of " + name + ".");
        }
        return table;
    }

    private String node(String name) {
        return identity.member(Peers.peer(name)).map(Member::name).orElse("");
    }

    private Object transfer(String node) throws CoordinationException {
        String to = node.isEmpty() ? "" : identity.named(node).peer().toString();
        GroupAdmin group = NetworkIdentity.needed(admin);
        String before = group.state(TIMEOUT).leader();
        group.transfer(to, TIMEOUT);
        Optional<String> now = successor(group, before);
        if (now.filter(leader -> !leader.startsWith(to)).isPresent()) {
            throw new IllegalStateException(
                    "%s lost the election, and %s leads. Run the command again.".formatted(node, node(now.get())));
        }
        return now.map(leader -> node(leader) + " leads.")
                .orElse("The transfer was requested, but the leader has not changed. See `spore members`.");
    }

    private static Optional<String> successor(GroupAdmin group, String before) throws CoordinationException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            String now = group.state(TIMEOUT).leader();
            if (!now.isEmpty() && !now.equals(before)) {
                return Optional.of(now);
            }
        }
        return Optional.empty();
    }
}
