package network.mycelium.containers.provider.deploy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.InstanceStates.Role;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.DiskOrder;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.machines.disk.DiskExport;
import network.mycelium.containers.machines.qemu.image.DiskFile;
import network.mycelium.containers.provider.deploy.MachineChanges.Change;
import network.mycelium.containers.provider.deploy.SnapshotOrders.Asking;
import network.mycelium.containers.provider.machine.StoredDisk;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;

/// Lists, chooses, grows, exports and deletes the disks of VMs, on whatever nodes they are.
public record DiskOrders(MachineChanges changes, Asking asking, Signing signing, Download download) {
    /// Signs a change, and returns when it is in effect.
    public interface Signing {
        void sign(Change change) throws Exception;
    }

    /// Has a node send a disk in the format of [DiskExport].
    public interface Download {
        void run(String node, String deployment, String disk, OutputStream to) throws Exception;
    }

    public Table list(String instance) {
        Table table = Table.of("machine", "disk", "role", "node", "reachable", "capacity", "written", "modified");
        for (Located disk : changes.disks(instance)) {
            StateCopy copy = disk.copy();
            table.row(
                    copy.key().substring(DeploymentDirectives.key("").length()),
                    copy.name(),
                    disk.role().name().toLowerCase(Locale.ROOT),
                    disk.node(),
                    disk.reachable() ? "yes" : "no",
                    copy.capacity(),
                    copy.bytes(),
                    copy.modified());
        }
        return table;
    }

    private Located reachable(String instance, String id) {
        Located disk = changes.disks(instance).stream()
                .filter(each -> each.copy().name().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s has no disk %s; `vm disks %1$s` lists its disks.".formatted(instance, id)));
        if (!disk.reachable()) {
            throw new IllegalStateException("Disk %s is on %s, which is unreachable.".formatted(id, disk.node()));
        }
        return disk;
    }

    private static String shown(Located disk) {
        return "disk %s on %s (%d MiB written, last at %s)"
                .formatted(
                        disk.copy().name(),
                        disk.node(),
                        disk.copy().bytes() >> 20,
                        disk.copy().modified());
    }

    private String retained(String instance) {
        return changes.current(instance)
                .map(disk -> " It no longer sees the data of %s, which is retained.".formatted(shown(disk)))
                .orElse("");
    }

    private Document document(String instance) {
        return ReplicatedDisks.refuse(changes.directing().machine(instance), "this command");
    }

    public void grow(String instance, int gibibytes) throws Exception {
        Map<String, Object> fields = new LinkedHashMap<>();
        Deployment deployment = document(instance).deployment();
        fields.put("name", deployment.name());
        fields.put("namespace", deployment.namespace());
        fields.put("machine", Map.of("diskGiB", gibibytes));
        signing.sign(changes.check(changes.directing().changed(fields, false), Optional.empty()));
    }

    public void reset(String instance, boolean isConfirmed) throws Exception {
        Change change = changes.check(document(instance), MachineChanges.order(Optional.empty()));
        Confirmation.requireYes(
                isConfirmed,
                "%s would restart from a new disk of its image.%s".formatted(instance, retained(instance)));
        signing.sign(change);
    }

    public void use(String instance, String id, boolean isConfirmed) throws Exception {
        Document before = document(instance);
        Located disk = reachable(instance, id);
        Document wanted = before;
        if (!StoredDisk.isOf(id, before.deployment().image())
                && asking.order(disk.peer(), instance, "disk-image", id) instanceof Map<?, ?> answer) {
            wanted = before.with("image", answer.get("image"));
        }
        Change change = changes.check(wanted, MachineChanges.order(Optional.of(id)));
        Confirmation.requireYes(
                isConfirmed,
                "%s would restart from %s.%s"
                        .formatted(instance, shown(disk), disk.role() == Role.CURRENT ? "" : retained(instance)));
        String key = DeploymentDirectives.key(instance);
        boolean moves = changes.states().bindings(key).stream()
                .noneMatch(binding -> binding.owner().equals(disk.peer()));
        if (!moves || !isOrdered(before, disk)) {
            signing.sign(change);
        }
        if (moves) {
            try {
                changes.states().choose(key, 0, disk.peer(), false);
            } catch (RefusedException e) {
                Document restored = changes.directing().changed(before.fields(), true);
                signing.sign(new Change(restored, change.before(), change.userData(), List.of()));
                throw e;
            }
        }
    }

    /// Whether the first of the two signatures is in effect already, as after a wait for other signers.
    private boolean isOrdered(Document document, Located disk) {
        String order = document.deployment().machine().orElseThrow().assigned().diskOrder();
        return !order.isEmpty()
                && DiskOrder.parse(order).disk().equals(Optional.of(disk.copy().name()))
                && changes.disks(document.deployment().instance()).stream()
                        .filter(other -> other.peer().equals(disk.peer()) && !other.equals(disk))
                        .noneMatch(other -> other.copy().use() == StateCopy.Use.PRIMARY);
    }

    public String delete(String instance, String id, boolean isConfirmed) throws Exception {
        Located disk = reachable(instance, id);
        if (disk.role() == Role.CURRENT && changes.directing().all().containsKey(instance)) {
            throw new IllegalStateException(
                    "Disk %s is the current disk of %s. Undeploy or reset the VM first.".formatted(id, instance));
        }
        List<Located> all = changes.disks(instance);
        boolean isLastThere =
                all.stream().filter(other -> other.peer().equals(disk.peer())).count() == 1;
        Confirmation.requireYes(
                isConfirmed,
                "This would permanently delete %s%s.%s"
                        .formatted(
                                shown(disk),
                                isLastThere ? ", and all snapshots of %s on that node".formatted(instance) : "",
                                disk.role() == Role.CURRENT ? " No other disk has its latest data." : ""));
        try {
            asking.order(disk.peer(), instance, "delete-disk", id);
        } catch (RuntimeFault | IOException e) {
            throw new IllegalStateException(
                    "Disk %s was not deleted on %s: %s.".formatted(id, disk.node(), e.getMessage()), e);
        }
        return "Deleted disk %s of %s on %s.".formatted(id, instance, disk.node());
    }

    /// @param id empty for the current disk
    public Shown export(String instance, String id, Path file) throws InterruptedException {
        return export(instance, id, "", file);
    }

    /// @param dataDisk empty for the boot disk
    public Shown export(String instance, String id, String dataDisk, Path file) throws InterruptedException {
        String chosen = !id.isEmpty()
                ? id
                : changes.current(instance)
                        .map(current -> current.copy().name())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "%s has no current disk; `vm disks %1$s` lists its disks.".formatted(instance)));
        Located disk = reachable(instance, chosen);
        if (Files.exists(file)) {
            throw new IllegalArgumentException("%s exists already. Name another file.".formatted(file));
        }
        if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new IllegalArgumentException("The directory of %s does not exist.".formatted(file));
        }
        try {
            long bytes = transfer(disk, instance, dataDisk.isEmpty() ? chosen : chosen + "/" + dataDisk, file);
            DiskFile.writeChecksum(file);
            return new Shown(
                    "Exported disk %s of %s to %s: a raw image of %d MiB."
                            .formatted(chosen, instance, file, bytes >> 20),
                    Map.of("machine", instance, "disk", chosen, "file", file.toString(), "bytes", bytes));
        } catch (IOException e) {
            throw new IllegalStateException(
                    "Disk %s was not exported from %s: %s.".formatted(chosen, disk.node(), e.getMessage()), e);
        }
    }

    private long transfer(Located disk, String instance, String selector, Path file)
            throws IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        var sender = new FutureTask<Void>(() -> {
            try (OutputStream to = Channels.newOutputStream(pipe.sink())) {
                download.run(disk.peer(), instance, selector, to);
            }
            return null;
        });
        Thread.ofVirtual().name("vm-export").start(sender);
        try (InputStream from = Channels.newInputStream(pipe.source())) {
            long bytes = DiskExport.receive(from, file);
            sender.get();
            return bytes;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (IOException e) {
            throw e.getCause() instanceof EOFException ? cause(sender, e) : e;
        } finally {
            sender.cancel(true);
        }
    }

    /// The sender's failure says why its stream was cut short.
    private static IOException cause(FutureTask<Void> sender, IOException cut) throws InterruptedException {
        try {
            sender.get();
            return cut;
        } catch (ExecutionException e) {
            return new IOException(e.getCause().getMessage(), e);
        }
    }
}
