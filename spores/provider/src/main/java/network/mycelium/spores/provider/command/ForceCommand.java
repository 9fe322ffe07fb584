package network.mycelium.spores.provider.command;

import java.io.PrintStream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.spores.provider.group.ForcePlan;
import network.mycelium.spores.provider.group.PrimarySpore;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:force` recovers the Raft group after it has lost its majority.
@Component
public final class ForceCommand implements CommandGroup {
    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile PrimarySpore spore;

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        Command.named(
                                        "force",
                                        "Start a new Raft group from the survivors after a permanent loss of quorum")
                                .alias("force-new-cluster")
                                .option("--empty", "Start without keys if no reachable node has data")
                                .option("--yes", Confirmation.YES_HELP)
                                .usesKey()
                                .example("--yes")
                                .runs(this::force))
                .topic("Backups and recovery");
    }

    private Object force(Arguments a, PrintStream out) throws Exception {
        PrimarySpore here = NetworkIdentity.needed(spore);
        ForcePlan plan = here.plan();
        if (plan.isEmpty() && !a.has("--empty")) {
            throw new CommandException(
                    1,
                    "No reachable node has data of the primary spore, so all keys would be lost. Start a node that"
                            + " voted in it. If all are lost for good, add --empty, then load a backup with"
                            + " `spore restore FILE`.");
        }
        Confirmation.require(plan.preview().get(), a, out);
        return here.force(plan);
    }
}
