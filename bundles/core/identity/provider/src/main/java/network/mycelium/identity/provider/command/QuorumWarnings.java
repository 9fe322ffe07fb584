package network.mycelium.identity.provider.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.identity.Charters.Rule;

/// What a rule that leaves decisions to validators does not guard.
final class QuorumWarnings {
    /// Kinds of statement by which a component is loaded, replaced or configured, beside directives.
    private static final List<String> ALSO_DIRECT = List.of("publisher", "policy", "role", "member-roles", "task");

    private QuorumWarnings() {}

    /// @param rules of the present charter
    /// @param kinds that the next one leaves to the validators
    /// @param idle names of validators that do not run the component
    static List<String> of(List<Rule> rules, Set<String> kinds, List<String> idle) {
        List<String> warnings = new ArrayList<>();
        if (!idle.isEmpty()) {
            warnings.add("Warning: %s cannot vote without the component bft; run `component load bft` there."
                    .formatted(String.join(", ", idle)));
        }
        warnings.add("Operators can still do this without a vote:");
        List<String> open = ALSO_DIRECT.stream()
                .filter(kind -> signers(rules, kinds, kind) > 0)
                .toList();
        if (signers(rules, kinds, "directive") == 0 && !open.isEmpty()) {
            warnings.add("  change what runs by the kinds " + String.join(", ", open));
        }
        int orders = signers(rules, kinds, "order");
        if (orders > 0) {
            warnings.add("  run a command on all nodes with `network order` (%d must sign)".formatted(orders));
        }
        warnings.add("  run a command on any node with `network on` (no rule limits that)");
        warnings.add("  invite members, and revoke them, validators too");
        return warnings;
    }

    /// How many operators must sign a kind under the next charter; 0 for the quorum.
    private static int signers(List<Rule> rules, Set<String> kinds, String kind) {
        return Stream.of(kind, "*")
                .flatMap(name -> kinds.contains(name)
                        ? Stream.of(0)
                        : rules.stream()
                                .filter(rule -> rule.kind().equals(name))
                                .map(Rule::operators))
                .findFirst()
                .orElse(1);
    }
}
