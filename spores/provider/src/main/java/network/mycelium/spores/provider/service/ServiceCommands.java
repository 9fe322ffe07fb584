package network.mycelium.spores.provider.service;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.spores.service.Instance;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:services` lists the services that nodes offer each other.
@Component
public final class ServiceCommands implements CommandGroup {

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NodeServices services;

    @Activate
    public ServiceCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("services", "List the services that nodes offer each other")
                                .argument("[SERVICE]", "List the instances of this service instead")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "[service, serving:integer, known:integer] | [node, health, heard:flag, endpoint, "
                                                + "attributes:texts]")
                                .example("dns")
                                .runs(this::list))
                .topic("Status");
    }

    private Table list(Arguments a) {
        NodeServices all = NetworkIdentity.needed(services);
        return a.has("SERVICE") ? instances(all, a.text("SERVICE")) : names(all);
    }

    private static Table names(NodeServices all) {
        Table table = Table.of("service", "serving", "known");
        all.allNames()
                .forEach(name ->
                        table.row(name, all.serving(name).size(), all.all(name).size()));
        return table;
    }

    /// In the order in which this node asks them; those that it skips come last.
    private Table instances(NodeServices all, String name) {
        List<Instance> serving = all.find(name);
        if (all.all(name).isEmpty()) {
            throw new IllegalArgumentException(
                    "No member offers the service %s. See `spore services`.".formatted(name));
        }
        Map<PeerId, String> names =
                identity.members().stream().collect(Collectors.toMap(Member::peer, Member::name, (one, other) -> one));
        Table table = Table.of("node", "health", "heard", "endpoint", "attributes");
        Set<PeerId> living = all.living();
        serving.forEach(one -> row(table, one, names, living));
        all.all(name).stream().filter(one -> !serving.contains(one)).forEach(one -> row(table, one, names, living));
        return table;
    }

    private static void row(Table table, Instance one, Map<PeerId, String> names, Set<PeerId> living) {
        table.row(
                names.getOrDefault(one.node(), one.node().toString()),
                one.health().name().toLowerCase(Locale.ROOT),
                living.contains(one.node()),
                one.service().endpoint(),
                one.service().attributes().entrySet().stream()
                        .map(Object::toString)
                        .toList());
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        NodeServices all = services;
        return all == null || !kind.equals("SERVICE") ? List.of() : all.allNames();
    }
}
