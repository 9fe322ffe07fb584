package network.mycelium.kubernetes.provider.workload;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import network.mycelium.component.Architectures;
import network.mycelium.component.Director;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.containers.TaskStatus;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.workload.control.NativeView;
import network.mycelium.kubernetes.core.workload.sign.NativeDeployment;
import network.mycelium.kubernetes.core.workload.status.NativeNode;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;

/// Reads what runs from the services of the component `containers` and the director. For one thread.
final class ContainerView implements NativeView {
    private final Services services;
    private final Executor executor;
    private final Runnable changed;
    private final TaskCache tasks;
    /// The documents of the last pass by their text, because few change.
    private Map<String, JsonObject> documents = Map.of();

    private List<NativeDeployment> last = List.of();

    record Services(
            Deployments deployments, Replicas replicas, Director director, NetworkIdentity identity, Host host) {}

    /// @param changed called on any thread when a pass has found a change, or would find one
    ContainerView(Services services, Executor executor, Runnable changed) {
        this.services = services;
        this.executor = executor;
        this.changed = changed;
        this.tasks = new TaskCache(services.replicas(), executor, changed);
    }

    @Override
    public List<NativeDeployment> deployments() {
        Map<String, JsonObject> parsed = new HashMap<>();
        Function<String, JsonObject> parse =
                text -> documents.containsKey(text) ? documents.get(text) : JsonObject.parse(text);
        List<NativeDeployment> all = services.deployments().list().stream()
                .map(status -> new NativeDeployment(
                        status.name(),
                        parsed.computeIfAbsent(status.signedDocument(), parse),
                        parsed.computeIfAbsent(status.document(), parse),
                        status.desiredReplicas(),
                        status.replicas(),
                        status.problems(),
                        status.volumeSizes()))
                .toList();
        documents = parsed;
        tasks.prune();
        if (!all.equals(last)) {
            last = all;
            changed.run();
        }
        return all;
    }

    @Override
    public List<NativeNode> nodes() {
        NodeAddresses choice = NodeAddresses.ofThisHost();
        return services.director().nodes().stream()
                .map(node -> {
                    PeerId peer = PeerId.parse(node.peer());
                    Map<String, String> labels =
                            services.identity().member(peer).map(Member::labels).orElse(Map.of());
                    return new NativeNode(
                            node.peer(),
                            node.name(),
                            node.alive(),
                            node.maintenance().isPresent(),
                            address(peer, choice),
                            node.roles(),
                            labels,
                            Architectures.of(node));
                })
                .toList();
    }

    private String address(PeerId peer, NodeAddresses choice) {
        Host host = services.host();
        List<Multiaddr> addresses = peer.equals(host.id())
                ? host.addresses()
                : host.peer(peer).map(PeerInfo::addresses).orElse(List.of());
        return choice.choose(addresses, host.connection(peer).stream().map(Connection::remote));
    }

    @Override
    public List<JobRunStatus> runs(String instance) throws IOException {
        try {
            return services.deployments().runs(instance);
        } catch (IllegalArgumentException e) {
            throw new IOException(instance + " was removed while its runs were read", e);
        }
    }

    @Override
    public Optional<TaskStatus> task(String selector, String incarnation, boolean ready) {
        return tasks.get(selector, incarnation, ready);
    }

    @Override
    public CompletionStage<Void> restart(String selector) {
        var done = new CompletableFuture<Void>();
        executor.execute(() -> {
            try {
                for (ReplicaHandle replica : services.replicas().find(selector)) {
                    replica.restart();
                }
                done.complete(null);
            } catch (IOException | InterruptedException | RuntimeException e) {
                done.completeExceptionally(e);
            }
            changed.run();
        });
        return done;
    }
}
