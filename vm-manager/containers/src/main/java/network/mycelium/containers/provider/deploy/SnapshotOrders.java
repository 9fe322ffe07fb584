package network.mycelium.containers.provider.deploy;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.MachineSnapshots;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// Snapshots of virtual machines, on whatever nodes they are.
public record SnapshotOrders(Director director, DeploymentDirectives directing, ReplicaLocator places, Asking asking) {
    /// Has something done with a virtual machine of a node, as
    /// [network.mycelium.containers.provider.remote.Reach#order].
    public interface Asking {
        Object order(String node, String deployment, String... order)
                throws RuntimeFault, IOException, InterruptedException;
    }

    /// @param node its name
    private record Found(String peer, String node, String machine, String name, Instant taken, long bytes) {}

    private Deployment machine(String instance) {
        return ReplicatedDisks.refuse(directing.machine(instance), "snapshots").deployment();
    }

    public Shown take(String instance, String name) throws InterruptedException {
        MachineSnapshots.checked(name);
        String node = places.of(machine(instance).instance()).getFirst().node();
        Map<String, Object> told = new LinkedHashMap<>();
        try {
            if (asking.order(node, instance, "snapshot", name) instanceof Map<?, ?> answer) {
                answer.forEach((key, value) -> told.put(String.valueOf(key), value));
            }
        } catch (RuntimeFault | IOException e) {
            throw new IllegalStateException("%s has no snapshot %s: %s.".formatted(instance, name, e.getMessage()), e);
        }
        told.put("node", places.name(node));
        return new Shown(
                "The snapshot %s of %s is on %s: %d MiB. The VM was paused for %s ms."
                        .formatted(
                                name,
                                instance,
                                places.name(node),
                                mebibytes(told.get("bytes")),
                                told.get("pauseMillis")),
                told);
    }

    private static long mebibytes(Object bytes) {
        return bytes instanceof Long number ? number >> 20 : 0;
    }

    /// @param instance empty for all
    /// @param out told of nodes that do not answer; null to tell nothing
    private List<Found> find(String instance, PrintStream out) throws InterruptedException {
        List<Found> all = new ArrayList<>();
        for (NodeReport node : director.liveNodes()) {
            if (node.has(Directed.COMPONENT)) {
                try {
                    if (asking.order(node.peer(), instance, "snapshots") instanceof List<?> found) {
                        found.forEach(each -> all.add(found(node, each)));
                    }
                } catch (RuntimeFault | IOException e) {
                    if (out != null) {
                        out.println(node.name() + " did not report its snapshots: " + e.getMessage());
                    }
                }
            }
        }
        return all;
    }

    private static Found found(NodeReport node, Object told) {
        if (told instanceof Map<?, ?> snapshot
                && snapshot.get("machine") instanceof String machine
                && snapshot.get("snapshot") instanceof String name
                && snapshot.get("taken") instanceof String taken
                && snapshot.get("bytes") instanceof Long bytes) {
            return new Found(node.peer(), node.name(), machine, name, Instant.parse(taken), bytes);
        }
        throw new IllegalStateException(node.name() + " sent an invalid list of snapshots.");
    }

    public Table list(String instance, PrintStream out) throws InterruptedException {
        if (!instance.isEmpty()) {
            machine(instance);
        }
        Table table = Table.of("machine", "snapshot", "taken", "bytes", "node");
        find(instance, out).forEach(each -> table.row(each.machine, each.name, each.taken, each.bytes, each.node));
        return table;
    }

    /// The nodes that have it.
    private List<Found> named(String instance, String name) throws InterruptedException {
        MachineSnapshots.checked(name);
        machine(instance);
        List<Found> all = find(instance, null);
        List<Found> named = all.stream().filter(each -> each.name.equals(name)).toList();
        if (named.isEmpty()) {
            throw new IllegalArgumentException(
                    all.isEmpty()
                            ? "%s has no snapshots; `vm snapshot %s NAME` takes one.".formatted(instance, instance)
                            : "%s has no snapshot %s; there are: %s."
                                    .formatted(
                                            instance,
                                            name,
                                            String.join(
                                                    ", ",
                                                    all.stream()
                                                            .map(Found::name)
                                                            .toList())));
        }
        return named;
    }

    public String restore(String instance, String name) throws InterruptedException {
        List<Found> there = named(instance, name);
        String node = places.of(instance).getFirst().node();
        if (there.stream().noneMatch(each -> each.peer.equals(node))) {
            throw new IllegalStateException("The snapshot %s is on %s, and %s runs on %s; `vm migrate` moves it."
                    .formatted(name, there.getFirst().node, instance, places.name(node)));
        }
        try {
            asking.order(node, instance, "restore", name);
            return "%s resumed from snapshot %s, taken at %s.".formatted(instance, name, there.getFirst().taken);
        } catch (RuntimeFault | IOException e) {
            throw new IllegalStateException("%s is not restored: %s.".formatted(instance, e.getMessage()), e);
        }
    }

    public String delete(String instance, String name) throws InterruptedException {
        for (Found each : named(instance, name)) {
            try {
                asking.order(each.peer, instance, "delete-snapshot", name);
            } catch (RuntimeFault | IOException e) {
                throw new IllegalStateException(
                        "%s still has the snapshot %s: %s.".formatted(each.node, name, e.getMessage()), e);
            }
        }
        return "The snapshot %s of %s is deleted.".formatted(name, instance);
    }
}
