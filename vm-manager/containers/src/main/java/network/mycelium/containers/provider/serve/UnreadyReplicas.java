package network.mycelium.containers.provider.serve;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;

/// Announces this node's replicas that are not ready, so that their addresses are reachable from other nodes. For one
/// thread.
final class UnreadyReplicas implements AutoCloseable {
    /// Most replicas are ready sooner, and a node may update its record only so often.
    private static final Duration DELAY = Duration.ofMillis(1500);

    private final Function<Service, Registration> directory;
    private final Map<Service, Long> since = new HashMap<>();
    private final Map<Service, Registration> announced = new HashMap<>();

    UnreadyReplicas(Function<Service, Registration> directory) {
        this.directory = directory;
    }

    /// @param now by [System#nanoTime]
    /// @throws IllegalStateException if this node's record is full
    void update(List<LocalReplica> local, long now) {
        Set<Service> unready = new HashSet<>();
        Set<Service> ready = new HashSet<>();
        for (LocalReplica replica : local) {
            if (replica.deployment().machine().isEmpty()) {
                (replica.serving() ? ready : unready)
                        .add(AnnouncedReplica.service(replica.deployment(), replica.number()));
            }
        }
        unready.removeAll(ready);
        since.keySet().retainAll(unready);
        for (Service service : List.copyOf(announced.keySet())) {
            if (!unready.contains(service)) {
                announced.remove(service).close();
            }
        }
        for (Service service : unready) {
            if (now - since.computeIfAbsent(service, _ -> now) >= DELAY.toNanos()) {
                announced.computeIfAbsent(service, directory);
            }
        }
    }

    @Override
    public void close() {
        announced.values().forEach(Registration::close);
    }
}
