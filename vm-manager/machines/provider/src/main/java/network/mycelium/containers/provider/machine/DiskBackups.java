package network.mycelium.containers.provider.machine;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.machines.disk.DiskSet;
import network.mycelium.containers.provider.machine.StoredDisk.Lineage;
import network.mycelium.containers.provider.machine.StoredDisk.State;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.support.deadline.ProcessTimeout;

/// Copies the local disks of VMs to directories, and back. Thread-safe.
public record DiskBackups(NodeDisks disks) {
    private Optional<StoredDisk> primary(String deployment) throws IOException {
        return disks.store().primary(MachineEngine.name(deployment));
    }

    /// Whether the VM has a disk on this node.
    public boolean has(String deployment) throws IOException {
        return primary(deployment).isPresent();
    }

    /// Copies a VM's disks as they are now. The VM keeps running.
    ///
    /// @param target does not exist yet
    public void copy(String deployment, Path target) throws IOException {
        StoredDisk disk = primary(deployment).orElseThrow(() -> new IOException("its disk has left this node"));
        Optional<NodeDevices> devices = disks.attached(MachineEngine.name(deployment))
                .filter(open -> open.stored().id().equals(disk.id()));
        disks.snapshots().needRoom(DiskSet.size(disk.folder()).written());
        if (devices.isPresent()) {
            try (DiskSet.Copy copy = devices.get().disk().keep(target)) {
                copy.finish();
            }
        } else {
            try (Closeable _ = disks.store().lock(disk)) {
                Tool.run(
                        List.of("cp", "-r", "--sparse=always", disk.folder().toString(), target.toString()),
                        new byte[0],
                        new ProcessTimeout(Duration.ofDays(1)));
            }
        }
        new StoredDisk(target, disk.id(), disks.image(deployment, disk.id()), State.ORIGINAL, disk.lineage()).write();
    }

    /// Adds the disks that [#copy] wrote, beside those that the VM has.
    ///
    /// @param isPrimary whether the VM is to run from them
    /// @return the new disk's ID
    public String add(String deployment, Path source, boolean isPrimary) throws IOException {
        String machine = MachineEngine.name(deployment);
        StoredDisk saved = StoredDisk.read(source, "");
        Files.delete(source.resolve(StoredDisk.ABOUT));
        StoredDisk disk = disks.store().restore(machine, saved.image(), source);
        disks.store().deployment(machine, deployment);
        // Releasing the lock updates the inventory.
        try (Closeable _ = disks.store().lock(disk)) {
            if (isPrimary) {
                disks.store().own(disk, saved.image(), saved.lineage().order(), false);
            } else {
                disk.as(State.ORIGINAL, Lineage.NONE).write();
            }
        }
        return disk.id();
    }
}
