package network.mycelium.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.node.command.Secrets;
import network.mycelium.shell.Orders.Order;
import org.osgi.service.component.annotations.Component;

/// Describes orders, without the secrets in their commands.
@Component
public final class OrderDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(OrderCodec.KIND)) {
            return Optional.empty();
        }
        Order order = OrderCodec.order(statement);
        List<String> facts = new ArrayList<>(List.of("run " + Secrets.hide(order.command())));
        order.nodes().forEach(node -> facts.add("node " + node));
        order.roles().forEach(role -> facts.add("role " + role));
        new TreeMap<>(order.labels()).forEach((key, value) -> facts.add("label %s=%s".formatted(key, value)));
        if (facts.size() == 1) {
            facts.add("on all");
        }
        return Optional.of(facts);
    }
}
