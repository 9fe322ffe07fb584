package network.mycelium.containers.provider.directive;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.component.Dependents;
import network.mycelium.component.Director;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The deployments whose volumes or runs are stored by other components.
@Component
public final class DeploymentDependents implements Dependents {
    private final Director director;

    @Activate
    public DeploymentDependents(@Reference Director director) {
        this.director = director;
    }

    @Override
    public Map<String, String> of(String component) {
        Map<String, String> all = new TreeMap<>();
        new Directed().all(director.directives()).forEach((directive, deployment) -> {
            if (directive.count() != 0) {
                consequence(deployment, component).ifPresent(why -> all.put(directive.key(), why));
            }
        });
        return all;
    }

    static Optional<String> consequence(Deployment deployment, String component) {
        boolean isRaft = component.equals("spores");
        if (isRaft && deployment.hasReplicatedVolume()) {
            return Optional.of("its replicated volume can neither start nor fail over");
        }
        boolean needsStore = deployment.volumes().stream()
                .filter(volume -> volume.kind() == Volume.Kind.NETWORK)
                .anyMatch(volume -> component.equals("ipfs") || (isRaft && !volume.readOnly()));
        if (needsStore) {
            return Optional.of("its network volume can be neither saved nor loaded");
        }
        return deployment.job().filter(_ -> isRaft).map(_ -> "its runs are neither started nor recorded");
    }
}
