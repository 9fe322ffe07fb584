package network.mycelium.bft.provider.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters.Rule;
import network.mycelium.identity.core.document.Charter;

/// The charter that puts other members in the place of validators, as the command by which a keyholder proposes it.
final class Replacement {
    private Replacement() {}

    /// @param rules of the present charter
    /// @param stay names of the validators that remain
    /// @param spare names of members that could take the place of the others, the best first
    /// @param size how many validators there are
    /// @return what to do, for people
    static String command(List<Rule> rules, List<String> stay, List<String> spare, int size) {
        List<String> next = new ArrayList<>(stay);
        next.addAll(spare.subList(0, Math.min(spare.size(), size - stay.size())));
        if (next.size() < Charter.MIN_VALIDATORS) {
            return "join another node with standard access: no member can replace it";
        }
        String kinds = rules.stream()
                .filter(rule -> rule.operators() == 0)
                .map(Rule::kind)
                .collect(Collectors.joining(","));
        return "`network charter rule %s quorum --validators %s` %s"
                .formatted(
                        kinds,
                        String.join(",", next),
                        next.size() == stay.size()
                                ? "removes it"
                                : "replaces it with %s"
                                        .formatted(String.join(" and ", next.subList(stay.size(), next.size()))));
    }
}
