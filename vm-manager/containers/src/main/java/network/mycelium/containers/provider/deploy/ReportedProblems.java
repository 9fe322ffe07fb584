package network.mycelium.containers.provider.deploy;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Ordinals;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.directive.Directed;

/// Why the replicas of a deployment are missing or not ready.
public final class ReportedProblems {
    private ReportedProblems() {}

    /// What the nodes report about a deployment, and why replicas have no node.
    public static List<String> of(Director director, Directive directive, List<NodeReport> nodes) {
        return Stream.concat(
                        nodes.stream().flatMap(node -> on(node, directive).map(why -> node.name() + ": " + why)),
                        director.shortfall(directive).stream())
                .distinct()
                .toList();
    }

    /// The cause of missing replicas if nobody reports one. A node reports nothing about them before it runs
    /// containers.
    ///
    /// @param serving the node of each ready replica
    /// @return by the peer IDs of the nodes that have fewer ready replicas than they should
    public static Map<String, String> unreported(Director director, Directive directive, List<String> serving) {
        Map<String, Integer> wanted = director.replicas(directive);
        Map<String, String> causes = new LinkedHashMap<>();
        director.nodes().stream()
                .filter(node -> wanted.getOrDefault(node.peer(), 0) > Collections.frequency(serving, node.peer()))
                .forEach(node -> causes.put(node.peer(), unreported(node)));
        return causes;
    }

    /// What each node reports, by its peer ID; the result of [#unreported] if replicas are missing and none does.
    public static Map<String, String> byNode(Director director, Directive directive, List<String> serving) {
        Map<String, String> causes = new LinkedHashMap<>();
        director.nodes()
                .forEach(node -> on(node, directive)
                        .reduce((one, other) -> one + "; " + other)
                        .ifPresent(why -> causes.put(node.peer(), why)));
        Deployment deployment = DeploymentDirectives.document(directive).deployment();
        boolean isShort = deployment.replicas() == Deployment.EVERYWHERE || serving.size() < deployment.replicas();
        if (causes.isEmpty()
                && isShort
                && deployment.job().isEmpty()
                && !deployment.discovery().isService()) {
            causes.putAll(unreported(director, directive, serving));
        }
        return causes;
    }

    private static String unreported(NodeReport node) {
        if (!node.alive()) {
            return "the node is unreachable";
        }
        return node.runs(Directed.COMPONENT)
                ? "it announces no ready replica"
                : "the component containers has not started";
    }

    /// The nodes that have not turned a deployment down. The others do not matter once all its replicas serve.
    public static List<NodeReport> withoutUnfit(List<NodeReport> nodes, Directive directive) {
        return nodes.stream()
                .filter(node -> node.components().stream()
                        .noneMatch(one -> one.component().equals(directive.key())
                                && one.state().equals("UNFIT")))
                .toList();
    }

    /// What one node reports. Reports about the rollout of an earlier directive are omitted.
    public static Stream<String> on(NodeReport node, Directive directive) {
        return node.components().stream()
                .filter(running -> Ordinals.covers(directive, running.component())
                        && !running.problem().isEmpty())
                .filter(running -> !Set.of("REJECTED", "HALTED").contains(running.state())
                        || running.version().equals(Long.toString(directive.sequence())))
                .map(running -> running.component().equals(directive.key())
                        ? running.problem()
                        : "replica %s: %s"
                                .formatted(
                                        running.component()
                                                .substring(directive.key().length() + 1),
                                        running.problem()));
    }
}
