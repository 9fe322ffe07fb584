package network.mycelium.ipfs.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import org.osgi.service.component.annotations.Component;

/// Describes decisions about where content is stored.
@Component
public final class PlacementRuleDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        if (!statement.kind().equals(PlacementRule.KIND)) {
            return Optional.empty();
        }
        PlacementRule rule = PlacementRule.parse(statement.body());
        List<String> facts = new ArrayList<>();
        rule.on().forEach(peer -> facts.add("on " + peer));
        rule.off().forEach(peer -> facts.add("not on " + peer));
        facts.add(rule.only() ? "on no other node" : "on any other node");
        if (!rule.reason().isEmpty()) {
            facts.add("reason: " + rule.reason());
        }
        return Optional.of(facts);
    }
}
