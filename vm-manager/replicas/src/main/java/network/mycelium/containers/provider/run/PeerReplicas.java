package network.mycelium.containers.provider.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.mycelium.component.Director;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.spores.service.Directory;

/// What the replicas of a deployment on other nodes mean to that on this one. Thread-safe.
final class PeerReplicas {
    private final Directory directory;
    private final Director director;
    private final Function<String, List<StateBinding>> bindings;
    private final String node;

    /// @param bindings gives those of a directive's key
    /// @param node this one's peer id
    PeerReplicas(Directory directory, Director director, Function<String, List<StateBinding>> bindings, String node) {
        this.bindings = bindings;
        this.directory = directory;
        this.director = director;
        this.node = node;
    }

    Directory directory() {
        return directory;
    }

    /// Chooses the number of a replica on this node. It keeps its number unless another node has that, and the
    /// replacement of a lost replica gets the lost number.
    ///
    /// @param had its number so far; 0 if it is new
    /// @param local the numbers of the other replicas on this node
    int number(Deployment deployment, int had, Set<Integer> local) {
        if (deployment.replication().stateful()) {
            return 1
                    + deployment
                            .replication()
                            .ordinal()
                            .orElseThrow(() ->
                                    new IllegalStateException("%s is stateful, but was not signed so. Deploy it again."
                                            .formatted(deployment.instance())));
        }
        if (deployment.singleton()) {
            return 1;
        }
        Optional<Integer> bound = bound(deployment);
        if (bound.isPresent()) {
            return bound.get();
        }
        Set<Integer> taken = new HashSet<>(local);
        told(deployment).stream()
                .filter(other -> !other.node().equals(node))
                .forEach(other -> taken.add(other.number()));
        if (had > 0 && !taken.contains(had)) {
            return had;
        }
        List<String> dealt = dealt(deployment);
        // A node that cannot run its replica is dealt a number too, but others make up for it.
        int most = deployment.replicas() == Deployment.EVERYWHERE
                ? dealt.size()
                : Math.min(dealt.size(), deployment.replicas());
        List<Integer> free = IntStream.rangeClosed(1, most)
                .filter(number -> !taken.contains(number))
                .boxed()
                .toList();
        if (free.isEmpty()) {
            return IntStream.iterate(1, number -> number + 1)
                    .filter(number -> !taken.contains(number))
                    .findFirst()
                    .orElseThrow();
        }
        return free.stream()
                .filter(number -> dealt.get(number - 1).equals(node))
                .findFirst()
                .orElse(free.get(Math.max(0, dealt.indexOf(node)) % free.size()));
    }

    /// The node of each number, if they are dealt in turn by peer id. So nodes that start at once take different ones.
    private List<String> dealt(Deployment deployment) {
        Map<String, Integer> left = new TreeMap<>(placed(deployment).orElse(Map.of()));
        List<String> dealt = new ArrayList<>();
        while (!left.isEmpty()) {
            dealt.addAll(left.keySet());
            left.replaceAll((_, count) -> count - 1);
            left.values().removeIf(count -> count <= 0);
        }
        return dealt;
    }

    private Optional<Map<String, Integer>> placed(Deployment deployment) {
        return director.directives().stream()
                .filter(each -> each.key().equals("containers/" + deployment.instance()))
                .findFirst()
                .map(director::replicas);
    }

    /// A replica with a local volume keeps the number of its data.
    private Optional<Integer> bound(Deployment deployment) {
        if (!deployment.hasLocalVolume()
                || deployment.hasSharedVolume()
                || deployment.replicas() == Deployment.EVERYWHERE) {
            return Optional.empty();
        }
        return bindings.apply("containers/" + deployment.instance()).stream()
                .filter(one -> one.owner().equals(node))
                .map(one -> one.replica() + 1)
                .findFirst();
    }

    /// Whether another node has a replica of the same number: two began at once. The one of the lower peer id keeps it.
    ///
    /// What runs once has nobody beside it, whatever is told still of a node that had it before.
    boolean isDoubled(Deployment deployment, int number) {
        return !deployment.singleton()
                && !deployment.replication().stateful()
                && bound(deployment).isEmpty()
                && told(deployment).stream()
                        .anyMatch(other -> other.revision() == deployment.revision()
                                && other.number() == number
                                && other.node().compareTo(node) < 0);
    }

    /// Whether two may run at once on a node: not what runs once, nor two who would write the same files.
    static boolean isBeside(Deployment deployment) {
        return !deployment.singleton()
                && !deployment.replication().stateful()
                && deployment.volumes().stream()
                        .allMatch(volume -> volume.readOnly()
                                || volume.kind() == Volume.Kind.MEMORY
                                || (volume.shared() && deployment.replicas() > 1));
    }

    /// Whether as many replicas of this revision serve as there should be.
    boolean allServe(Deployment deployment) {
        long serving = told(deployment).stream()
                .filter(other -> other.revision() == deployment.revision())
                .count();
        return serving >= wanted(deployment);
    }

    private List<AnnouncedReplica> told(Deployment deployment) {
        return AnnouncedReplica.of(deployment, directory.find(deployment.key()));
    }

    private int wanted(Deployment deployment) {
        if (deployment.replicas() != Deployment.EVERYWHERE) {
            return deployment.replicas();
        }
        return placed(deployment).map(Map::size).orElse(1);
    }
}
