package network.mycelium.containers.provider.admission;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.core.Dependency;
import network.mycelium.containers.core.Deployment;

/// Checks the dependencies among deployments.
///
/// @param deployments by their instances' names
record DependencyGraph(Map<String, Deployment> deployments) {
    /// A path from a deployment back to itself; empty if there is none. Targets need not be deployed yet.
    Optional<String> cycle(String start) {
        Map<String, String> reachedFrom = new HashMap<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty() && !reachedFrom.containsKey(start)) {
            String from = open.remove();
            for (Dependency next : Optional.ofNullable(deployments.get(from))
                    .map(Deployment::dependsOn)
                    .orElse(List.of())) {
                if (reachedFrom.putIfAbsent(next.instance(), from) == null) {
                    open.add(next.instance());
                }
            }
        }
        if (!reachedFrom.containsKey(start)) {
            return Optional.empty();
        }
        Deque<String> path = new ArrayDeque<>(List.of(start));
        do {
            path.addFirst(reachedFrom.get(path.getFirst()));
        } while (!path.getFirst().equals(start));
        return Optional.of("the dependencies form a cycle: " + String.join(" -> ", path));
    }

    /// Why a deployed target can never reach a condition; empty if it can.
    Optional<String> mismatch(Dependency dependency) {
        Deployment target = deployments.get(dependency.instance());
        if (target == null) {
            return Optional.empty();
        }
        if (dependency.condition() == Dependency.Condition.COMPLETED
                && target.job().isEmpty()) {
            return Optional.of("%s is not a job, so it never completes".formatted(target.instance()));
        }
        if (dependency.condition() == Dependency.Condition.HEALTHY
                && target.job().isPresent()) {
            return Optional.of(
                    "%s is a job, so it is never ready: use the condition completed".formatted(target.instance()));
        }
        return Optional.empty();
    }
}
