package quickstart;

import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.mesh.Propagation;
import network.mycelium.mycorrhiza.mesh.Topology;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Runs each program as a command, with the services that it needs.
@Component
public final class QuickStartCommands implements CommandGroup {
    private final Market market;
    private final Topology topology;
    private final Propagation propagation;

    @Activate
    public QuickStartCommands(
            @Reference Market market, @Reference Topology topology, @Reference Propagation propagation) {
        this.market = market;
        this.topology = topology;
        this.propagation = propagation;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "quickstart",
                Command.named("setup", "Set up this node")
                        .runs(_ -> Table.single(SetUpNode.run(market, topology, propagation))),
                Command.named("compute", "Request computing power")
                        .answers("text")
                        .runs(_ -> RequestComputingPower.run(market)),
                Command.named("discover", "Share a discovery")
                        .answers("text")
                        .runs(_ -> ShareDiscovery.run(propagation)),
                Command.named("check", "Check the health of the network")
                        .answers("text")
                        .runs(_ -> CheckHealth.run(topology)));
    }
}
