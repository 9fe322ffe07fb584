package network.mycelium.ipfs.provider.command;

import java.time.Duration;
import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `ipfs:place` sets the placement rule of pinned content.
@Component
public final class PlacementCommands implements CommandGroup {
    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    private final NetworkIdentity identity;

    // Only in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public PlacementCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        Command.named("place", "Set the nodes that must or must not store a pin")
                                .details("Without options, the command removes the placement rule.")
                                .argument("CID", Words.CID, "The pinned root")
                                .option("--on|--include MEMBER,...", "Members that must have a replica")
                                .option("--off|--exclude MEMBER,...", "Members that must not have a replica")
                                .option("--only", "Store it only on the members of --on")
                                .option("--reason TEXT", "A note that `ipfs why` shows")
                                .usesKey()
                                .example("bafkqaaa --on ash,birch --off cedar")
                                .runs(this::place))
                .topic("Pins and replicas");
    }

    private String place(Arguments a) throws IdentityException {
        Statements said = NetworkIdentity.needed(statements);
        Cid root = Words.cid(a);
        var rule =
                new PlacementRule(members(a, "--on"), members(a, "--off"), a.has("--only"), a.option("--reason", ""));
        said.publish(PlacementRule.KIND, root.toString(), rule.body(), FOREVER);
        return said.told(PlacementRule.KIND, root.toString());
    }

    private List<PeerId> members(Arguments a, String option) {
        return a.list(option, "").stream()
                .map(name -> identity.named(name).peer())
                .toList();
    }
}
