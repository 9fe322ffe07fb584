package network.mycelium.containers.provider.deploy;

import java.util.Optional;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;

/// Checks a change of a VM whose disks are replicated volumes, or were.
record ReplicatedDisks(InstanceStates states) {
    /// @param localDisk the current disk of a VM of that name, if that is not replicated
    /// @throws IllegalArgumentException if the VM would start without its data
    void check(Deployment wanted, Optional<Deployment> before, Optional<Located> localDisk, boolean hasOrder) {
        String disk = wanted.instance() + "_" + Volume.VM_DISK;
        boolean exists = states.copies().stream()
                .anyMatch(one -> one.copy().kind().equals(ReplicatedCopies.KIND)
                        && one.copy().name().equals(disk)
                        && one.reachable());
        if (wanted.hasReplicatedVolume() ? localDisk.isPresent() : exists) {
            throw new IllegalArgumentException(("%s has a %s disk, and that cannot change. Export it with `%s export`,"
                            + " and deploy the file with --vm under another name.")
                    .formatted(wanted.instance(), exists ? "replicated" : "local", exists ? "volume" : "vm"));
        }
        boolean isOtherImage = exists
                && before.filter(old -> !old.image().equals(wanted.image())).isPresent();
        if (wanted.hasReplicatedVolume() && (hasOrder || isOtherImage)) {
            throw new IllegalArgumentException(
                    "To give %s a new disk or image, stop it and run `volume remove %s` first."
                            .formatted(wanted.instance(), disk));
        }
    }

    /// @param command what the operator asked for
    static Document refuse(Document machine, String command) {
        if (machine.deployment().hasReplicatedVolume()) {
            throw new IllegalArgumentException("%s has replicated disks, which do not support %s. See `volume list`."
                    .formatted(machine.deployment().instance(), command));
        }
        return machine;
    }
}
