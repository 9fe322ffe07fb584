package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Director;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.SharedData;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.containers.provider.directive.Directed;

/// Moves the records of local volumes and host paths that no deployment mounts to another node. No data is copied.
public record UndeployedData(InstanceStates states, Director director) {
    /// All that has to move together.
    ///
    /// @param from the nodes that have it now
    /// @param replicas those that wrote it
    public record Move(Set<String> from, List<StateBinding> replicas, Set<String> volumes, Set<String> paths) {
        public boolean isEmpty() {
            return replicas.isEmpty() && volumes.isEmpty();
        }
    }

    public static boolean isShared(String name) {
        return VolumeName.parse(name).flatMap(VolumeName::sharedIn).isPresent();
    }

    /// The copies on all nodes that a deployment could run from.
    public Stream<Located> copies() {
        return states.copies().stream().filter(one -> one.copy().use() == Use.PRIMARY);
    }

    /// @param name of a deployment, a volume or a host path
    /// @param replica from 0; required if there are several
    /// @return an empty move if nothing is recorded under that name
    public Move find(String name, OptionalInt replica) {
        if (isShared(name)) {
            Set<String> from = Stream.concat(
                            states.bindings(name).stream().map(StateBinding::owner),
                            copies().filter(one -> one.copy().name().equals(name) && one.role() == Role.CURRENT)
                                    .map(Located::peer))
                    .collect(Collectors.toSet());
            boolean isKnown = copies().anyMatch(one -> one.copy().name().equals(name));
            return new Move(from, List.of(), isKnown || !from.isEmpty() ? Set.of(name) : Set.of(), Set.of());
        }
        List<StateBinding> found = writers(name).stream()
                .filter(one -> replica.isEmpty() || one.replica() == replica.getAsInt())
                .toList();
        if (name.startsWith("/") && found.stream().anyMatch(one -> !isReachable(one.owner()))) {
            // Each node has other files under a path, and those of the others stay in use.
            found = found.stream().filter(one -> !isReachable(one.owner())).toList();
        }
        Set<String> from = found.stream().map(StateBinding::owner).collect(Collectors.toSet());
        if (from.size() > 1) {
            throw new IllegalArgumentException(
                    name.startsWith("/")
                            ? "Several nodes have %s. Name one of the deployments that wrote it: %s."
                                    .formatted(name, instances(found))
                            : "%s had several replicas: name one with --replica N.".formatted(name));
        }
        List<StateBinding> replicas = new ArrayList<>(found);
        Set<String> volumes = new TreeSet<>();
        Set<String> paths = new TreeSet<>();
        for (int i = 0; i < replicas.size(); i++) {
            names(replicas.get(i).key(), PinnedVolumes.KIND)
                    .filter(one -> !isShared(one) || from.containsAll(owners(one)))
                    .forEach(volumes::add);
            names(replicas.get(i).key(), PinnedPaths.KIND)
                    .filter(paths::add)
                    .flatMap(path -> writers(path).stream())
                    .filter(one -> from.contains(one.owner()) && !replicas.contains(one))
                    .forEach(replicas::add);
        }
        return new Move(from, replicas, volumes, paths);
    }

    public static String instance(StateBinding binding) {
        return binding.key().substring(binding.key().indexOf('/') + 1);
    }

    private static String instances(List<StateBinding> bindings) {
        return bindings.stream().map(UndeployedData::instance).distinct().collect(Collectors.joining(", "));
    }

    private List<String> owners(String key) {
        return states.bindings(key).stream().map(StateBinding::owner).toList();
    }

    private Stream<String> names(String key, String kind) {
        return copies().map(Located::copy)
                .filter(one -> one.key().equals(key) && one.kind().equals(kind))
                .map(one -> one.name());
    }

    /// The disks of VMs have their own commands.
    private List<StateBinding> writers(String name) {
        boolean isData = name.startsWith("/") || VolumeName.parse(name).isPresent();
        Stream<String> keys = isData
                ? copies().map(Located::copy)
                        .filter(one -> new SharedData(name, true).overlaps(one.name()))
                        .map(one -> one.key())
                : Stream.of(Directed.COMPONENT + "/" + name);
        return keys.distinct()
                .filter(key -> copies().map(Located::copy)
                        .filter(one -> one.key().equals(key))
                        .allMatch(one ->
                                List.of(PinnedVolumes.KIND, PinnedPaths.KIND).contains(one.kind())))
                .flatMap(key -> states.bindings(key).stream())
                .toList();
    }

    private boolean isReachable(String peer) {
        return director.nodes().stream().anyMatch(one -> one.peer().equals(peer) && one.alive());
    }

    /// Whether a node has left the network, or was revoked.
    public boolean isLost(String peer) {
        return director.nodes().stream().noneMatch(one -> one.peer().equals(peer));
    }

    /// Whether a node has another replica of one of the deployments.
    public boolean hasOtherReplica(Move move, String peer) {
        return move.replicas.stream()
                .anyMatch(one -> !one.owner().equals(peer) && owners(one.key()).contains(peer));
    }

    /// @param isEmpty which of the volumes start empty
    public void apply(Move move, String peer, Predicate<String> isEmpty) throws IOException {
        for (String volume : move.volumes) {
            if (isShared(volume)) {
                states.assign(volume, 0, peer, isEmpty.test(volume));
            }
        }
        for (String path : move.paths) {
            states.assign(path, 0, peer, false);
        }
        for (StateBinding replica : move.replicas) {
            List<String> own = names(replica.key(), PinnedVolumes.KIND)
                    .filter(one -> !isShared(one))
                    .toList();
            boolean empty = !own.isEmpty() && own.stream().allMatch(isEmpty);
            states.assign(replica.key(), replica.replica(), peer, empty);
        }
    }

    /// Makes a volume that was just restored the current one, if all that it replaces is on lost nodes and restored
    /// too. Anything less is for an operator to decide.
    ///
    /// @param here the names of this node's volumes
    /// @return whether it did
    public boolean adopt(String volume, OptionalInt replica, String self, Collection<String> here) throws IOException {
        if (replica.isEmpty() && !isShared(volume) && writers(volume).size() > 1) {
            return false;
        }
        Move move = find(volume, replica);
        List<String> others =
                move.from.stream().filter(peer -> !peer.equals(self)).toList();
        boolean isWhole = !others.isEmpty()
                && others.stream().allMatch(this::isLost)
                && move.paths.isEmpty()
                && here.containsAll(move.volumes)
                && !hasOtherReplica(move, self);
        if (isWhole) {
            apply(move, self, _ -> false);
        }
        return isWhole;
    }
}
