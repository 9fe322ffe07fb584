package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;

/// Replaces the data of a replicated volume. The archive is loaded into a local volume, beside the copies. One change
/// of the record, as for `volume force`, is the switch: this node then adopts that volume, and every node retains its
/// old copy. A crash before that change leaves the old data in use, and after it the new.
public record ReplicatedImports(ReplicatedCopies copies, VolumeStore local) {
    /// Waits for a container that is stopping.
    public interface StopWait {
        void await() throws IOException, InterruptedException;
    }

    /// Creates the local volume that [VolumeStore#imported] names.
    public interface Staging {
        void run() throws IOException;
    }

    /// @return what happened, for the user
    public String load(VolumeName name, Staging staging, boolean yes, StopWait stop)
            throws IOException, InterruptedException, CommandException {
        String text = name.toString();
        String self = copies.nodes.self();
        if (!copies.nodes.selects(name, self)) {
            throw new IllegalArgumentException(
                    "The placement of %s does not select this node. Run the command on a node that it selects."
                            .formatted(name.instance()));
        }
        var staged = new VolumeName(name.instance(), VolumeStore.imported(name.source()));
        if (copies.nodes
                .signed(name)
                .flatMap(one -> staged.in(one.deployment()))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "An import of %s requires the name %s, which its deployment mounts.".formatted(name, staged));
        }
        boolean hasData = idle(name).exists() || copies.has(text) || copies.store.hasLocalVolume(text);
        if (hasData) {
            Confirmation.requireYes(
                    yes, "This would replace the data of %s. Each node would retain its old copy.".formatted(name));
        }
        staging.run();
        long bytes = local.capacity(staged.toString());
        String force = "`volume force %s %s`".formatted(name, copies.nodes.name(self));
        if (!copies.nodes.isOperator(self)) {
            return "Imported %s as %s. %s on an operator's node switches to it.".formatted(name, staged, force);
        }
        try {
            stop.await();
            switchTo(name, bytes);
        } catch (IOException e) {
            throw new IOException(
                    "The data is in %s, and %s switches to it. The switch failed: %s"
                            .formatted(staged, force, e.getMessage()),
                    e);
        }
        return "Imported %s.%s".formatted(name, hasData ? " Each node retains its old copy; see `volume list`." : "");
    }

    /// Makes this node's local volume, the imported one or that of the same name, the only in-sync copy. For an
    /// operator's node.
    public void switchTo(VolumeName name, long bytes) throws IOException {
        VolumeRecord record;
        VolumeRecord next;
        // A rebuild may change the record meanwhile.
        do {
            record = idle(name);
            next = record.force(copies.nodes.self(), bytes, System.currentTimeMillis());
        } while (!copies.records.replace(name.toString(), record, next).equals(next));
        copies.follow(Map.of(name.toString(), next));
    }

    /// A volume whose in-sync copies are all unreachable has no writer, although its deployment wants one.
    private VolumeRecord idle(VolumeName name) throws IOException {
        VolumeRecord record = copies.record(name.toString());
        Set<String> reachable = copies.nodes.reachable();
        Optional<String> serving = record.inSync().stream()
                .filter(one -> one.equals(copies.nodes.self()) ? copies.has(name.toString()) : reachable.contains(one))
                .findAny();
        if (copies.isWanted(name) && serving.isPresent()) {
            throw new IOException(
                    "The volume %s is in use by a container. Scale its deployment to 0 first.".formatted(name));
        }
        return record;
    }
}
