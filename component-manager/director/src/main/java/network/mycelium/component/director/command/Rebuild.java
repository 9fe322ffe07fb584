package network.mycelium.component.director.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Change;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Charters.Keep;
import network.mycelium.identity.Charters.Operator;
import network.mycelium.identity.Charters.Rule;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;

/// The steps that let a network continue without permanently lost members. These lose their authority, and no node
/// waits for them.
///
/// @param self this node
/// @param codes recovery codes, for a charter that takes more signatures than those of the operators who are left
record Rebuild(NetworkIdentity identity, Charters charters, PeerId self, List<Member> lost, List<String> codes) {
    /// @param what is done, for people
    record Step(String what, Work work) {}

    interface Work {
        /// @return what came of it
        String run() throws Exception;
    }

    /// In their order: each needs those before.
    ///
    /// @param isAlone whether no other member is heard
    List<Step> steps(boolean isAlone) {
        List<Step> steps = new ArrayList<>();
        if (isAlone) {
            steps.add(new Step("allow this node to sign without a sync", () -> {
                identity.alone();
                return "done";
            }));
        }
        Charter charter = charters.present();
        Set<PeerId> gone = lost.stream().flatMap(Member::keys).collect(Collectors.toSet());
        List<Operator> operators = charter.operators();
        if (operators.stream().noneMatch(operator -> operator.peer().equals(self))) {
            String name = identity.member(self).map(Member::name).orElse("recovered");
            steps.add(amend("make this node an operator with recovery codes", new Change.Add(name, self, true)));
        }
        decide(charter, gone).forEach(steps::add);
        operators.stream()
                .filter(operator -> gone.contains(operator.peer()))
                .forEach(operator -> steps.add(amend(
                        "remove operator %s and keep its statements".formatted(operator.name()),
                        new Change.Remove(operator.peer(), Keep.ALL, false))));
        lost.stream()
                .filter(member ->
                        operators.stream().noneMatch(operator -> member.keys().anyMatch(operator.peer()::equals)))
                .forEach(member -> steps.add(new Step("revoke member %s".formatted(member.name()), () -> {
                    identity.revoke(member.peer());
                    return "done";
                })));
        return steps;
    }

    /// Where too few validators are left to decide anything, operators do.
    private List<Step> decide(Charter charter, Set<PeerId> gone) {
        int all = charter.validators().size();
        long left = charter.validators().stream()
                .filter(validator -> !gone.contains(validator))
                .count();
        String kinds = charter.rules().stream()
                .filter(rule -> rule.operators() == 0)
                .map(Rule::kind)
                .collect(Collectors.joining(","));
        boolean canDecide = left >= all - (all - 1) / 3;
        return kinds.isEmpty() || canDecide
                ? List.of()
                : List.of(amend(
                        "return %s to the operators: of %d validators, %d are left".formatted(kinds, all, left),
                        new Change.Decide(kinds, 1, null)));
    }

    private Step amend(String what, Change change) {
        return new Step(what, () -> {
            Charters.Proposal proposal = charters.propose(change, codes);
            if (proposal.missing() > 0) {
                throw new IllegalStateException(
                        "The charter needs more signatures (%d) to %s. Pass recovery codes with --code FILE, or run `network charter sign %s` on other operators' nodes. Then run this command again."
                                .formatted(
                                        proposal.missing(),
                                        what,
                                        proposal.charter().hash().substring(0, 12)));
            }
            return "charter %d is in effect".formatted(proposal.charter().version());
        });
    }
}
