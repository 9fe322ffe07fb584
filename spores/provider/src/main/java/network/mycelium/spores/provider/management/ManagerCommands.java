package network.mycelium.spores.provider.management;

import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.spores.provider.management.Managers.Holder;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:managers` lists the network's elected managers.
@Component(service = CommandGroup.class)
public final class ManagerCommands implements CommandGroup {
    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Managers managers;

    @Activate
    public ManagerCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named("managers", "List the network's elected managers and their reports")
                                .access(Access.READ_ONLY)
                                .answers("[manager, node, says]")
                                .runs(_ -> list()))
                .topic("Status");
    }

    private Table list() {
        Map<Office, Holder> holders = NetworkIdentity.needed(managers).holders();
        Table table = Table.of("manager", "node", "says");
        holders.forEach((office, holder) -> table.row(office.text(), name(holder.peer()), holder.says()));
        return table;
    }

    private String name(String peer) {
        return identity.member(PeerId.parse(peer)).map(Member::name).orElse(peer);
    }
}
