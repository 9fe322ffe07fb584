package network.mycelium.containers.provider.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.component.Director;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.machines.qemu.Snapshot;
import network.mycelium.containers.machines.qemu.spec.MachineSpec;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.machine.Endophytes;
import network.mycelium.containers.provider.machine.MachineEngine;
import network.mycelium.containers.provider.machine.NodeDisks;
import network.mycelium.containers.provider.run.LocalDeployments;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// What operators have the virtual machines of this node do. Thread-safe.
@Component(service = LocalMachines.class)
public final class MachineOrders implements LocalMachines {
    /// The timeout for a VM to stop and resume from a snapshot.
    private static final Duration RESTORED = Duration.ofMinutes(2);

    private final Director director;
    private final LocalDeployments deployments;
    private final MachineEngine engine;
    private final Endophytes endophytes;
    private final Fencing fencing;
    private final NodeDisks disks;
    private final String node;
    private final InstanceStates states;

    @Activate
    public MachineOrders(
            @Reference Director director,
            @Reference LocalDeployments deployments,
            @Reference MachineEngine engine,
            @Reference Endophytes endophytes,
            @Reference Fencing fencing,
            @Reference Host host,
            @Reference NodeDisks disks,
            @Reference InstanceStates states) {
        this.node = host.id().toString();
        this.disks = disks;
        this.states = states;
        this.director = director;
        this.deployments = deployments;
        this.engine = engine;
        this.endophytes = endophytes;
        this.fencing = fencing;
    }

    @Override
    public String run(String deployment, List<String> order) throws RuntimeFault, InterruptedException {
        var work = new FutureTask<>(() -> Json.write(answer(deployment, order)));
        // Who asked may go meanwhile, and an interrupt would leave half of it.
        Thread.ofPlatform().daemon().name("machine-" + order.getFirst()).start(work);
        try {
            return work.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new RuntimeFault(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
        }
    }

    private Object answer(String instance, List<String> order) throws Exception {
        String name = order.size() > 1 ? order.get(1) : "";
        return switch (order.getFirst()) {
            case "snapshot" -> snapshot(machine(instance), name);
            case "snapshots" -> snapshots(instance);
            case "delete-snapshot" -> {
                engine.snapshots().delete(MachineEngine.name(machine(instance)), name);
                yield Map.of();
            }
            case "restore" -> {
                restore(machine(instance), name);
                yield Map.of();
            }
            case "copy" -> standing(machine(instance));
            case "migrate" -> {
                endophytes.migrate(machine(instance).instance());
                yield Map.of();
            }
            case "move" -> {
                move(machine(instance), name);
                yield Map.of();
            }
            case "disk-image" -> Map.of("image", disks.image(instance, name));
            case "delete-disk" -> {
                disks.delete(instance, name);
                yield Map.of();
            }
            default ->
                throw new IOException(
                        "This node's version does not support `vm %s`. Upgrade it".formatted(order.getFirst()));
        };
    }

    @Override
    public void export(String deployment, String disk, OutputStream out) throws RuntimeFault {
        try {
            disks.export(deployment, disk, out);
        } catch (IOException e) {
            throw new RuntimeFault(e.getMessage(), e);
        }
    }

    /// @param target a peer ID; empty cancels the migration
    private void move(Deployment deployment, String target) throws IOException {
        if (!target.isEmpty() && !endophytes.canMove(deployment.instance())) {
            throw new IOException("it does not run on this node now");
        }
        states.move(MachineEngine.key(deployment.instance()), target);
    }

    private List<Deployment> machines() {
        return director.directives().stream()
                .flatMap(directive -> Directed.document(directive).stream())
                .map(text -> Document.parse(text).deployment())
                .filter(deployment -> deployment.machine().isPresent())
                .toList();
    }

    private Deployment machine(String instance) throws IOException {
        return machines().stream()
                .filter(each -> each.instance().equals(instance))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no VM " + instance));
    }

    private Object snapshot(Deployment deployment, String name) throws Exception {
        return told(deployment, engine.snapshot(MachineEngine.name(deployment), name));
    }

    private List<Object> snapshots(String instance) throws IOException {
        List<Object> all = new ArrayList<>();
        for (Deployment each : machines()) {
            if (instance.isEmpty() || instance.equals(each.instance())) {
                engine.snapshots().of(MachineEngine.name(each)).forEach(snapshot -> all.add(told(each, snapshot)));
            }
        }
        return all;
    }

    private static Map<String, Object> told(Deployment deployment, Snapshot snapshot) {
        Map<String, Object> told = new LinkedHashMap<>();
        told.put("machine", deployment.instance());
        told.put("snapshot", snapshot.folder().getFileName().toString());
        told.put("taken", snapshot.taken());
        told.put("bytes", snapshot.bytes());
        told.put("pauseMillis", snapshot.pause().toMillis());
        return told;
    }

    /// Restarts the VM from the snapshot instead of its disk.
    private void restore(Deployment deployment, String name) throws Exception {
        MachineSpec spec = engine.spec(deployment);
        CompletableFuture<Void> restored = engine.restore(spec, name);
        try {
            if (!deployments.restart(deployment.instance(), false)) {
                throw new IOException("it does not run on this node");
            }
            restored.get(RESTORED.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(
                    "it started from its own disk, because the snapshot failed: "
                            + e.getCause().getMessage(),
                    e);
        } catch (TimeoutException e) {
            throw new IOException("it does not start; run `container list` on its node for the reason", e);
        } finally {
            engine.forgetRestoration(spec);
        }
    }

    private Map<String, Object> standing(Deployment deployment) {
        Map<String, Object> told = new LinkedHashMap<>();
        told.put("runs", engine.running(MachineEngine.name(deployment)).isPresent());
        told.put(
                "settled",
                fencing.held(Fencing.COMPONENT + Directed.COMPONENT + "/" + deployment.instance())
                        .isPresent());
        told.put("movable", endophytes.canMove(deployment.instance()));
        states.bindings(MachineEngine.key(deployment.instance())).stream()
                .findFirst()
                .ifPresent(binding -> {
                    told.put("owner", binding.owner().equals(node));
                    told.put("target", binding.target());
                });
        endophytes.copy(deployment.instance()).ifPresent(replica -> {
            told.put("state", replica.status().state());
            told.put("backup", replica.backup().toString());
        });
        return told;
    }
}
