package orders.report;

import java.io.PrintStream;
import java.util.List;
import network.mycelium.node.command.Arguments;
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
        return CommandList.of("report", List.of(Command.of("order", "ITEM", "Place an order", 1, 1)))
                .answers("text", "order");
    }

    @Override
    public Object run(String command, Arguments arguments, PrintStream out) {
        return orders.place(arguments.word(0));
    }
}
