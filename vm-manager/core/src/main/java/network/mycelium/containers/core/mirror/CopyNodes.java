package network.mycelium.containers.core.mirror;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What a writer knows of the other nodes, and so where its volume's copies belong.
///
/// @param eligible the nodes that could run the deployment now, the best place for a new copy first
/// @param selected those that the deployment's placement permits, also if they are unreachable or in maintenance
public record CopyNodes(List<String> eligible, Set<String> selected, Set<String> reachable) {
    /// Whether a writer could improve a volume: rebuild a member, add one or drop one.
    ///
    /// @param record names the node that would write
    /// @param current the members that are in sync and respond
    public boolean needsWriter(VolumeRecord record, int copies, Set<String> current) {
        Set<String> lagging = new HashSet<>(record.members());
        lagging.removeAll(current);
        return lagging.stream().anyMatch(reachable::contains)
                || !members(record, copies, current, lagging).equals(record.members());
    }

    /// The members that a volume should have next. A copy is dropped only when enough others are current.
    ///
    /// @param current the writer, and the members that are in sync and connected
    /// @param lost the members that have been behind for so long that they are replaced
    List<String> members(VolumeRecord record, int copies, Set<String> current, Set<String> lost) {
        List<String> members = new ArrayList<>(record.members());
        boolean staysHere = eligible.contains(record.writer());
        for (String candidate : eligible) {
            List<String> counted = members.stream()
                    .filter(one -> selected.contains(one) && !lost.contains(one))
                    .toList();
            boolean isShort = counted.size() < copies || counted.stream().noneMatch(eligible::contains);
            if (isShort && !members.contains(candidate) && members.size() < VolumeRecord.MAX_MEMBERS) {
                members.add(candidate);
            }
        }
        record.members().reversed().stream()
                .filter(one -> !one.equals(record.writer()))
                .sorted(Comparator.<String, Boolean>comparing(current::contains).thenComparing(eligible::contains))
                .filter(one -> {
                    List<String> others = current.stream()
                            .filter(other -> !other.equals(one) && selected.contains(other))
                            .toList();
                    // The deployment must leave the writer's node, and this may be its only target.
                    boolean isTarget = !staysHere && others.stream().noneMatch(eligible::contains);
                    return others.size() >= copies && !isTarget;
                })
                .findFirst()
                .ifPresent(members::remove);
        return members;
    }
}
