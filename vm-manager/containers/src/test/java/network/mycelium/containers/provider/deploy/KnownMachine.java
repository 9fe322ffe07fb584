package network.mycelium.containers.provider.deploy;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.Running;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.node.Fakes;

/// What a network knows in which the virtual machine `web` runs on A, called oak. B and C, elm and ash, have the
/// component too; D, called fir, has not.
final class KnownMachine {
    private static final ServiceAddresses ADDRESSES = ServiceAddresses.of("10.96.0.0/16");

    /// What is directed now.
    final List<Directive> directed = new CopyOnWriteArrayList<>();

    /// What nodes report of their hosts, by their names. A node without one runs an older version.
    final Map<String, String> platforms = new HashMap<>();

    final Director director;
    final DeploymentDirectives directing;
    final ReplicaLocator places;

    /// @param copied whether it has a copy, on B
    KnownMachine(boolean copied) {
        List.of("oak", "elm", "ash", "fir").forEach(name -> platforms.put(name, "x86-64-v4 Linux 6.12.0"));
        var none =
                new DeploymentDirectives(ADDRESSES, Fakes.of(Director.class, Map.of("directives", given -> List.of())));
        Directive machine = none.directive(
                none.changed(Map.of("name", "web", "image", "debian", "machine", Map.of("ramBackup", copied)), false));
        Directive container = none.directive(none.changed(Map.of("name", "shop", "image", "nginx"), false));
        directed.addAll(List.of(machine, container));
        director = Fakes.of(
                Director.class,
                Map.of(
                        "directives", given -> directed,
                        "placement", given -> copied ? List.of("A", "B") : List.of("A"),
                        "explain", given -> List.of(new Director.Candidate("C", "ash", true, "")),
                        "nodes",
                                given -> List.of(
                                        node("A", "oak", "containers"),
                                        node("B", "elm", "containers"),
                                        node("C", "ash", "containers"),
                                        node("D", "fir", "ipfs"))));
        directing = new DeploymentDirectives(ADDRESSES, director);
        places = new ReplicaLocator(
                () -> List.of(new ServiceView(
                        "web",
                        "default",
                        InetAddress.getLoopbackAddress(),
                        List.of(),
                        EndpointPolicy.DEFAULT,
                        Access.ALL,
                        1,
                        List.of(Replica.elsewhere("web-1", "A", 1)))),
                director,
                name -> Optional.empty());
    }

    private Director.NodeReport node(String peer, String name, String runs) {
        return new Director.NodeReport(
                peer,
                name,
                true,
                Optional.empty(),
                Set.of(),
                Map.of(),
                List.of(new Running(runs, "0.1.0", "ACTIVE", "")),
                0,
                platforms.containsKey(name) ? Map.of("platform", platforms.get(name)) : Map.of());
    }
}
