package network.mycelium.containers.provider.remote;

import java.util.Optional;
import network.mycelium.containers.provider.driver.PodContainer;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.Container;

/// Also finds `REPLICA+NAME`, an init container or a sidecar of a replica.
public record CompanionLookup(LocalContainers replicas) implements LocalContainers {
    @Override
    public Optional<Container> find(String name) {
        String[] parts = name.split("\\+", 2);
        return replicas.find(parts[0]).flatMap(main -> {
            if (parts.length == 1) {
                return Optional.of(main);
            }
            return main instanceof PodContainer pod ? pod.companion(parts[1]) : Optional.empty();
        });
    }

    @Override
    public boolean expects(String name) {
        String[] parts = name.split("\\+", 2);
        boolean hasExited = parts.length == 2
                && find(name)
                        .filter(one -> one.state() == Container.State.ENDED)
                        .isPresent();
        return !hasExited && replicas.expects(parts[0]);
    }

    /// Whether the replica has started, and has no container of that name.
    boolean lacks(String name) {
        String[] parts = name.split("\\+", 2);
        return parts.length == 2
                && replicas.find(parts[0]).filter(Container::hasStarted).isPresent()
                && find(name).isEmpty();
    }
}
