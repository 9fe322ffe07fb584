package network.mycelium.containers.provider.run;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.driver.Specs;
import network.mycelium.containers.runtime.Container;

/// The replicas of one deployment on this node, as each of them has to consider the others. Thread-safe.
final class Siblings {
    /// In the order in which they were added.
    private final List<DeploymentReconciler> all = new CopyOnWriteArrayList<>();

    private final Map<DeploymentReconciler, Integer> numbers = new ConcurrentHashMap<>();

    List<DeploymentReconciler> all() {
        return all;
    }

    /// Forgets the replicas that have ended.
    synchronized void prune() {
        all.removeIf(one -> !one.isThere());
        numbers.keySet().removeIf(one -> !one.isThere());
    }

    /// 0 until it has one.
    int number(DeploymentReconciler replica) {
        return numbers.getOrDefault(replica, 0);
    }

    /// Gives a replica the number for its next container.
    synchronized int claim(DeploymentReconciler replica, Deployment deployment, PeerReplicas peers) {
        int number = peers.number(deployment, number(replica), takenBeside(replica));
        numbers.put(replica, number);
        return number;
    }

    private Set<Integer> takenBeside(DeploymentReconciler replica) {
        Set<Integer> taken = new HashSet<>();
        others(replica).forEach(other -> {
            taken.add(number(other));
            other.running().forEach(running -> taken.add(running.number()));
        });
        return taken;
    }

    /// Selects the containers that a replica adopts: those with the lowest number that no other replica has.
    synchronized List<Container> adoptable(DeploymentReconciler replica, List<Container> found) {
        Set<Integer> taken = takenBeside(replica);
        found.stream()
                .map(Specs::number)
                .filter(number -> !taken.contains(number))
                .min(Comparator.naturalOrder())
                .ifPresent(number -> numbers.put(replica, number));
        return found.stream()
                .filter(one -> Specs.number(one) == number(replica))
                .toList();
    }

    private Stream<DeploymentReconciler> others(DeploymentReconciler replica) {
        return all.stream().filter(other -> other != replica);
    }

    /// Frees capacity for a replica's new container without interrupting the service: it waits for old containers
    /// that are draining, or else drains its own while another replica serves.
    ///
    /// @param drain how long the replica's old container may finish its requests
    /// @return whether capacity is to be expected; false if the replica is alone, or has nothing to give up
    synchronized boolean makeRoom(DeploymentReconciler replica, Duration drain) {
        if (others(replica).findAny().isEmpty()) {
            return false;
        }
        if (all.stream().flatMap(one -> one.running().stream()).anyMatch(Running::isWithdrawn)) {
            return true;
        }
        if (replica.running().isEmpty()) {
            return false;
        }
        boolean isServed = others(replica)
                .flatMap(other -> other.running().stream())
                .anyMatch(running ->
                        running.replica().filter(LocalReplica::serving).isPresent());
        if (isServed || others(replica).noneMatch(other -> other.health().state() == State.STARTING)) {
            long end = System.nanoTime() + drain.toNanos();
            replica.running().forEach(running -> running.withdraw(end));
        }
        return true;
    }
}
