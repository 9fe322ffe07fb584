package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.volume.PathRecords;
import network.mycelium.containers.provider.volume.PathRecords.Entry;
import network.mycelium.containers.provider.volume.PinnedPaths;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// What `volume list` and `volume remove` do for host paths.
record PathCommands(PathRecords records, PinnedVolumes pinned, InstanceStates states, String self) {
    /// The state of any copy on a node that is no longer a member.
    static final String LOST = "lost";

    private static final Shown UNMEASURED = new Shown("-", 0L);

    /// Adds a row for each path and node.
    ///
    /// @param instance empty for all
    void list(String instance, Table table, Predicate<String> isLost) {
        String keys = instance.isEmpty() ? ".*" : Pattern.quote(key(instance)) + "(\\.\\d+)?";
        Map<List<String>, Located> rows = new LinkedHashMap<>();
        states.copies().stream()
                .filter(one -> one.copy().kind().equals(PinnedPaths.KIND)
                        && one.copy().key().matches(keys))
                .forEach(one -> rows.merge(
                        List.of(one.copy().name(), one.peer()),
                        one,
                        BinaryOperator.minBy(Comparator.comparing(Located::role))));
        rows.values()
                .forEach(one -> table.row(
                        one.copy().name(),
                        one.node(),
                        isLost.test(one.peer()) ? LOST : one.role().name().toLowerCase(Locale.ROOT),
                        UNMEASURED,
                        UNMEASURED,
                        one.copy().modified().truncatedTo(ChronoUnit.SECONDS),
                        one.reachable()));
    }

    private static String key(String instance) {
        return Directed.COMPONENT + "/" + instance;
    }

    private boolean isBoundHere(String instance) {
        return states.bindings(key(instance)).stream()
                .anyMatch(one -> one.owner().equals(self));
    }

    String forget(String source, boolean yes) throws IOException, CommandException {
        String path = HostMounts.normalized(source);
        List<String> users = records.all().stream()
                .filter(one -> one.path().equals(path))
                .map(Entry::instance)
                .toList();
        if (users.isEmpty()) {
            throw new IllegalArgumentException(
                    "No deployment has written to %s on this node. See `volume list`; `volume choose` moves it from a lost node."
                            .formatted(path));
        }
        for (String user : users) {
            if (isBoundHere(user)
                    && pinned.deployed(user)
                            .filter(one -> HostMounts.of(one).containsKey(path))
                            .isPresent()) {
                throw new IllegalArgumentException(
                        "%s mounts %s on this node. Undeploy it first, or move it with `volume choose`."
                                .formatted(user, path));
            }
        }
        Confirmation.requireYes(
                yes,
                "A deployment that mounts %s would no longer return to this node. The files would stay."
                        .formatted(path));
        records.remove(one -> one.path().equals(path));
        return "%s no longer pins deployments to this node. Its files are unchanged.".formatted(path);
    }
}
