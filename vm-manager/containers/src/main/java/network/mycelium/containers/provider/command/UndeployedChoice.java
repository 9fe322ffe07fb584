package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.provider.volume.UndeployedData;
import network.mycelium.containers.provider.volume.UndeployedData.Move;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;

/// `volume choose` for data that no deployment mounts. The choice takes effect at the next deployment.
///
/// @param isDeployed takes the name of an instance
record UndeployedChoice(UndeployedData data, Predicate<String> isDeployed) {
    /// @param name of a deployment, a volume or a host path
    /// @param replica from 0
    String choose(String name, OptionalInt replica, NodeReport node, boolean empty, boolean yes)
            throws IOException, CommandException {
        Move move = data.find(name, replica);
        check(name, move, node);
        List<Located> copies = data.copies()
                .filter(one -> move.volumes().contains(one.copy().name()))
                .toList();
        List<Located> there =
                copies.stream().filter(one -> one.peer().equals(node.peer())).toList();
        List<String> lacking = move.volumes().stream()
                .filter(volume ->
                        there.stream().noneMatch(one -> one.copy().name().equals(volume)))
                .toList();
        if (!empty && !lacking.isEmpty()) {
            throw VolumeChoice.lacks(node, String.join(", ", lacking));
        }
        // No command empties a host path.
        boolean setsAside = empty && lacking.isEmpty() && !name.startsWith("/");
        if (setsAside) {
            VolumeChoice.refuseShared(there);
        }
        List<String> emptied = setsAside ? List.copyOf(move.volumes()) : lacking;
        List<Located> left = copies.stream()
                .filter(one ->
                        one.peer().equals(node.peer()) ? setsAside : move.from().contains(one.peer()))
                .toList();
        String plan = plan(move, node, setsAside ? List.of() : there, emptied, left);
        Confirmation.requireYes(yes, "The next deployment would " + plan);
        data.apply(move, node.peer(), emptied::contains);
        return "The next deployment will " + plan;
    }

    private void check(String name, Move move, NodeReport node) {
        if (move.isEmpty()) {
            throw new IllegalArgumentException(
                    "There is no deployment, local volume or written host path %s. See `volume list`.".formatted(name));
        }
        for (String instance :
                move.replicas().stream().map(UndeployedData::instance).toList()) {
            if (isDeployed.test(instance)) {
                throw new IllegalArgumentException(
                        "%s would move too, but is deployed. Run `volume choose %1$s %s` first."
                                .formatted(instance, node.name()));
            }
        }
        if (data.hasOtherReplica(move, node.peer())) {
            throw new IllegalArgumentException("%s has another replica of %s.".formatted(node.name(), name));
        }
    }

    private static String plan(
            Move move, NodeReport node, List<Located> used, List<String> emptied, List<Located> left) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                used.isEmpty()
                        ? "run on %s.".formatted(node.name())
                        : "run from %s.".formatted(VolumeChoice.described(used)));
        emptied.forEach(volume -> sentences.add(volume + " starts empty."));
        if (!left.isEmpty()) {
            sentences.add(
                    "It lacks what was written to %s. That copy is kept.".formatted(VolumeChoice.described(left)));
        }
        if (!move.paths().isEmpty()) {
            sentences.add(VolumeChoice.finds(node, move.paths()));
        }
        return String.join(" ", sentences);
    }
}
