package network.mycelium.capsules.core.archive;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.libp2p.PeerId;

/// What an archive proves about the tasks of the job that is its root. Of each task, the outcome counts that most
/// members signed. An archive cannot show that it has all tasks.
///
/// @param tasks those with a result of a member
/// @param failed those among them whose program failed
/// @param fewestSigners the signers of the task that has the fewest; empty without tasks
public record JobResults(int tasks, int failed, List<PeerId> fewestSigners) {
    private record Task(String name, Action action) {}

    public static JobResults of(Archive archive, Function<PeerId, Capsules.Standing> standing) {
        Map<Task, Map<Outcome, Set<PeerId>>> signers = new LinkedHashMap<>();
        for (Capsule capsule : archive.capsules()) {
            if (capsule.body() instanceof ResultBody result
                    && result.job().equals(archive.root().id())
                    && standing.apply(capsule.signer()) == Capsules.Standing.MEMBER) {
                signers.computeIfAbsent(new Task(result.task(), result.action()), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(result.outcome(), _ -> new LinkedHashSet<>())
                        .add(capsule.signer());
            }
        }
        Comparator<Map.Entry<Outcome, Set<PeerId>>> bySigners =
                Comparator.comparingInt(entry -> entry.getValue().size());
        List<Map.Entry<Outcome, Set<PeerId>>> best = signers.values().stream()
                .flatMap(outcomes -> outcomes.entrySet().stream().max(bySigners).stream())
                .toList();
        return new JobResults(
                best.size(),
                (int) best.stream().filter(entry -> !entry.getKey().succeeded()).count(),
                best.stream()
                        .min(bySigners)
                        .map(entry -> List.copyOf(entry.getValue()))
                        .orElse(List.of()));
    }
}
