package orders.report;

import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import orders.Orders;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// A consumer of [Orders] in a component of its own.
@Component
public final class ReportCommands implements CommandGroup {
    private final Orders orders;

    @Activate
    public ReportCommands(@Reference Orders orders) {
        this.orders = orders;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "report",
                Command.named("order", "Place an order")
                        .argument("ITEM", "The item to order")
                        .answers("text")
                        .example("tea")
                        .runs(a -> orders.place(a.text("ITEM"))));
    }
}
