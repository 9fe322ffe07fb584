package network.mycelium.identity.provider.command;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.member.Access;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.node.health.HealthCheck.Problem;

/// Members who joined by `network invite --access full`. Only a charter makes an operator, so they have standard access
/// until one names them.
final class OperatorCandidates {
    private OperatorCandidates() {}

    /// @param statements null while the node is in no network
    static List<Problem> problems(Charters charters, Statements statements) {
        if (statements == null) {
            return List.of();
        }
        Set<String> appointed = charters.path().stream()
                .flatMap(charter -> charter.operators().stream())
                .map(Charters.Operator::name)
                .collect(Collectors.toSet());
        return statements.of(MemberBody.KIND).stream()
                .map(statement -> MemberBody.parse(statement.key(), statement.body()))
                .filter(member -> member.access() == Access.FULL && !member.revoked())
                .map(MemberBody::name)
                .filter(name -> !appointed.contains(name))
                .map(name -> new Problem(
                        "%s was invited with full access, and has standard access until the charter names it"
                                .formatted(name),
                        "run `network charter add %s`, or `network revoke %s`".formatted(name, name)))
                .toList();
    }
}
