package network.mycelium.spores.provider.command;

import java.io.PrintStream;
import java.util.List;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.spores.provider.group.ForcePlan;
import network.mycelium.spores.provider.group.PrimarySpore;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `spore:` an operator's word about the group itself.
@Component
public final class ForceCommand implements CommandGroup {
    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile PrimarySpore spore;

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "spore",
                        List.of(Command.of(
                                        "force",
                                        "[--empty] [--yes]",
                                        "Begin a new group from the survivors, after the majority is lost for good",
                                        0,
                                        0)
                                .flags("--empty", "--yes")))
                .usesKey("force");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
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
