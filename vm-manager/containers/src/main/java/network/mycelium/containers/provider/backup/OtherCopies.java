package network.mycelium.containers.provider.backup;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.containers.provider.backup.DataOwners.User;
import network.mycelium.containers.provider.directive.Directed;

/// Names the items that a restore leaves in the backup although no replica waits for them. A node has one volume of a
/// name, and each lost node may have had its own.
record OtherCopies(Predicate<ItemName> isOfLostNode, Function<ItemName, List<User>> users) {
    /// @param items local volumes and disks
    List<String> find(List<ItemName> items) {
        return items.stream().collect(Collectors.groupingBy(one -> List.of(one.kind(), one.name()))).values().stream()
                .map(this::others)
                .filter(others -> !others.isEmpty())
                .map(others ->
                        "A node has one copy of %s. To get another on a new node, run `backup restore` there with %s."
                                .formatted(
                                        others.getFirst().name(),
                                        others.stream()
                                                .map(one -> Directed.COMPONENT + "/" + one)
                                                .collect(Collectors.joining(" or "))))
                .toList();
    }

    private List<ItemName> others(List<ItemName> rivals) {
        List<User> all = users.apply(rivals.getFirst());
        if (all.isEmpty()) {
            // One volume also has several items: this node backs up under its own name what it has restored.
            boolean hasSeveral = rivals.stream().filter(isOfLostNode).count() > 1;
            return rivals.stream()
                    .filter(one -> isOfLostNode.test(one) ? hasSeveral : one.replica() > 0 && rivals.size() > 1)
                    .toList();
        }
        return all.stream().anyMatch(user -> user.signed().concernsAll())
                ? rivals.stream().filter(isOfLostNode).toList()
                : List.of();
    }
}
