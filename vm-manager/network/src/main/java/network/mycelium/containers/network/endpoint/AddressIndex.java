package network.mycelium.containers.network.endpoint;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ServiceView;

/// The service that each address belongs to.
///
/// Threading: one thread changes it at a time, and any may read.
final class AddressIndex {
    /// The addresses of services and replicas, which are valid on every node, to the services' keys.
    private final Map<InetAddress, String> virtual = new ConcurrentHashMap<>();
    /// The addresses of containers on this node's bridge, to their services' keys.
    private final Map<InetAddress, String> containers = new ConcurrentHashMap<>();

    private final Map<String, ServiceView> views = new HashMap<>();
    private volatile Map<InetAddress, String> machines = Map.of();
    private volatile Function<InetAddress, Optional<InetAddress>> replicas = _ -> Optional.empty();

    /// @param replicas gives the replica's address for an address on the bridge. It knows a container before its
    ///     program starts, and so before any view lists it
    void identify(Function<InetAddress, Optional<InetAddress>> replicas) {
        this.replicas = replicas;
    }

    /// @param machines the keys of VMs, by their addresses. A VM's link drops packets with any other source
    void machines(Map<InetAddress, String> machines) {
        this.machines = Map.copyOf(machines);
    }

    /// Addresses that stay are never missing meanwhile.
    void put(ServiceView view) {
        Map<InetAddress, String> own = virtual(view);
        Map<InetAddress, String> local = containers(view);
        virtual.putAll(own);
        containers.putAll(local);
        forget(views.put(view.key(), view), own, local);
    }

    void remove(String key) {
        forget(views.remove(key), Map.of(), Map.of());
    }

    private void forget(ServiceView before, Map<InetAddress, String> own, Map<InetAddress, String> local) {
        if (before != null) {
            retain(virtual, virtual(before), own);
            retain(containers, containers(before), local);
        }
    }

    private static void retain(
            Map<InetAddress, String> index, Map<InetAddress, String> before, Map<InetAddress, String> now) {
        before.keySet().removeAll(now.keySet());
        before.forEach(index::remove);
    }

    private static Map<InetAddress, String> virtual(ServiceView view) {
        Map<InetAddress, String> all = new HashMap<>(Map.of(view.address(), view.key()));
        view.exposure().blocks().forEach(address -> all.put(address, view.key()));
        if (view.ownsReplicas()) {
            view.replicaAddresses().values().forEach(address -> all.put(address, view.key()));
        }
        return all;
    }

    private static Map<InetAddress, String> containers(ServiceView view) {
        Map<InetAddress, String> all = new HashMap<>();
        if (view.ownsReplicas()) {
            view.replicas().forEach(replica -> replica.container().ifPresent(address -> all.put(address, view.key())));
        }
        return all;
    }

    /// The key of the service that has this address, or whose replica has it.
    Optional<String> owner(InetAddress address) {
        // A replica that replaces another can have a number that no view lists yet.
        return Optional.ofNullable(virtual.get(address))
                .or(() -> Optional.ofNullable(virtual.get(ServiceAddresses.block(address))));
    }

    /// Identifies a client on this node.
    ///
    /// @param own the address that it connected to
    Access.Source source(String node, InetAddress client, InetAddress own) {
        Optional<InetAddress> replica = replicas.apply(client);
        String service = replica.flatMap(this::owner)
                .orElseGet(() -> containers.getOrDefault(client, machines.getOrDefault(client, "")));
        // A process of the node reaches an address of the node from that same address, unless it asks for another.
        boolean machine = service.isEmpty() && (client.equals(own) || client.isLoopbackAddress());
        return new Access.Source(node, service, machine, false, replica);
    }
}
