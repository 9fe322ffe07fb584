package network.mycelium.containers.provider.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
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

    /// Which replica a container here is: what its place says, or the first number that nobody has. Who takes the place
    /// of a node that died gets its number.
    int number(Deployment deployment) {
        if (deployment.singleton()) {
            return 1;
        }
        Optional<Integer> bound = bound(deployment);
        if (bound.isPresent()) {
            return bound.get();
        }
        Set<Integer> taken = told(deployment).stream()
                .filter(other -> !other.node().equals(node))
                .map(AnnouncedReplica::number)
                .collect(Collectors.toSet());
        int place = 1
                + director.directives().stream()
                        .filter(each -> each.key().equals("containers/" + deployment.instance()))
                        // Who has one already comes first in it, and not all have heard the same of that.
                        .map(each -> director.placement(each).stream().sorted().toList())
                        .mapToInt(nodes -> nodes.indexOf(node))
                        .findFirst()
                        .orElse(-1);
        return place > 0 && !taken.contains(place)
                ? place
                : IntStream.rangeClosed(1, taken.size() + 1)
                        .filter(number -> !taken.contains(number))
                        .findFirst()
                        .orElseThrow();
    }

    /// A replica with a local volume keeps the number of its data.
    private Optional<Integer> bound(Deployment deployment) {
        if (!deployment.hasLocalVolume() || deployment.replicas() == Deployment.EVERYWHERE) {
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
                && bound(deployment).isEmpty()
                && told(deployment).stream()
                        .anyMatch(other -> other.revision() == deployment.revision()
                                && other.number() == number
                                && other.node().compareTo(node) < 0);
    }

    /// Whether two may run at once on a node: not what runs once, nor two who would write the same files.
    static boolean isBeside(Deployment deployment) {
        return !deployment.singleton()
                && deployment.volumes().stream()
                        .allMatch(volume -> volume.readOnly() || volume.kind() == Volume.Kind.MEMORY);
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
        return director.directives().stream()
                .filter(each -> each.key().equals("containers/" + deployment.instance()))
                .findFirst()
                .map((Directive each) -> director.placement(each).size())
                .orElse(1);
    }
}
