package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.replicated.LostVolumes;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.volume.VolumeArchives;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.VolumeUse;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Sizes;

/// What the commands of `volume` do with replicated volumes.
record ReplicatedCommands(
        ReplicatedCopies copies,
        Volumes volumes,
        VolumeArchives archives,
        VolumeUse volumeUse,
        InstanceStates states,
        NetworkIdentity identity,
        PeerId self) {
    /// No document can name a volume so.
    private static final String SNAPSHOT = "~snapshot";
    /// Snapshots of one volume have the same name in the store.
    private static final Set<String> SNAPSHOTTING = ConcurrentHashMap.newKeySet();

    /// A line of `volume list`.
    record Row(Located located, String state, long used) {
        StateCopy copy() {
            return located.copy();
        }

        String node() {
            return located.node();
        }

        boolean reachable() {
            return located.reachable();
        }
    }

    Stream<Located> located() {
        return states.copies().stream().filter(one -> one.copy().kind().equals(ReplicatedCopies.KIND));
    }

    private Stream<Located> located(String name) {
        return located().filter(one -> one.copy().name().equals(name));
    }

    boolean exists(String name) {
        return VolumeName.parse(name).isPresent()
                && (copies.has(name) || located(name).findAny().isPresent());
    }

    /// Whether a deployment has the volume, and no member a copy.
    boolean isLost(String name) throws IOException {
        return VolumeName.parse(name).flatMap(copies::declared).isPresent()
                && new LostVolumes(copies, states.copies()).isLost(name, copies.record(name));
    }

    /// An unreachable node cannot report that its copy has fallen behind, so the records decide.
    Stream<Row> rows() {
        List<Located> all = located().toList();
        Map<String, VolumeRecord> records = all.isEmpty() ? Map.of() : copies.records();
        return all.stream().map(one -> {
            VolumeRecord record = records.get(one.copy().name());
            if (record == null) {
                return new Row(one, "unknown", one.copy().bytes());
            }
            boolean isInSync =
                    record.inSync().contains(one.peer()) && one.copy().use() != Use.RETAINED;
            // Only the node that has it mounted knows how full it is.
            long used = all.stream()
                    .filter(other -> isInSync
                            && other.copy().name().equals(one.copy().name())
                            && other.peer().equals(record.writer()))
                    .findFirst()
                    .orElse(one)
                    .copy()
                    .bytes();
            if (isInSync) {
                return new Row(one, record.writer().equals(one.peer()) ? "current" : "in-sync", used);
            }
            return new Row(one, one.copy().use() == Use.RETAINED ? "rebuilding" : "stale", used);
        });
    }

    void requireOperator() {
        if (identity.member(self).filter(one -> one.access() == Access.FULL).isEmpty()) {
            throw new IllegalArgumentException("This changes a volume on all nodes. Run it on an operator's node.");
        }
    }

    String force(VolumeName name, String node, boolean yes) throws IOException, CommandException {
        requireOperator();
        String text = name.toString();
        Member member = identity.named(node);
        String peer = member.peer().toString();
        Mirroring mirroring = declared(name).mirroring().orElseThrow();
        VolumeRecord record = copies.record(text);
        Optional<Located> imported = states.copies().stream()
                .filter(one -> one.peer().equals(peer) && one.copy().name().equals(VolumeStore.imported(text)))
                .findFirst();
        // Scripts run this after an import, which on an operator's node has switched by itself.
        boolean isDone = record.forced() > 0
                && record.inSync().contains(peer)
                && List.of("", peer).contains(record.writer())
                && !copies.isWanted(name);
        if (imported.isPresent()) {
            return switchTo(name, imported.get(), record, yes);
        } else if (isDone) {
            return "%s will continue from the copy on %s.".formatted(name, member.name());
        }
        Located chosen = Stream.concat(located(text), states.copies().stream())
                .filter(one -> one.peer().equals(peer) && one.copy().name().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s has no copy of %s. See `volume list`.".formatted(member.name(), name)));
        boolean isReplicated = chosen.copy().kind().equals(ReplicatedCopies.KIND);
        if (isReplicated && chosen.copy().use() == Use.RETAINED) {
            throw new IllegalArgumentException(
                    "The copy on %s is partly rebuilt, so its file system is damaged. Choose another node."
                            .formatted(member.name()));
        }
        List<Located> usable = located(text)
                .filter(one -> one.reachable()
                        && one.copy().use() == Use.IN_SYNC
                        && record.inSync().contains(one.peer()))
                .toList();
        if (!usable.isEmpty()) {
            throw new IllegalArgumentException("%s is in sync on %s, which is reachable. Nothing has to be forced."
                    .formatted(name, usable.getFirst().node()));
        }
        if (chosen.copy().capacity() > mirroring.bytes()) {
            throw new IllegalArgumentException(
                    "The copy on %s has %s. Deploy the volume with at least that sizeGiB first."
                            .formatted(member.name(), Sizes.text(chosen.copy().capacity())));
        }
        String others = located(text)
                .filter(one -> !one.peer().equals(peer))
                .map(Located::node)
                .collect(Collectors.joining(", "));
        String plan = "continue from the copy on %s%s"
                .formatted(
                        member.name(),
                        others.isEmpty()
                                ? "."
                                : ", without the writes that only %s had. Those copies are retained."
                                        .formatted(others));
        Confirmation.requireYes(yes, "%s would %s".formatted(name, plan));
        copies.replace(text, record, record.force(peer, chosen.copy().capacity(), System.currentTimeMillis()));
        return "%s will %s".formatted(name, plan);
    }

    private String switchTo(VolumeName name, Located imported, VolumeRecord record, boolean yes)
            throws IOException, CommandException {
        String plan = "continue from the data that was imported on %s at %s. Each node retains its old copy."
                .formatted(imported.node(), imported.copy().modified().truncatedTo(ChronoUnit.SECONDS));
        Confirmation.requireYes(yes, "%s would %s".formatted(name, plan));
        long bytes = imported.copy().capacity();
        copies.replace(name.toString(), record, record.force(imported.peer(), bytes, System.currentTimeMillis()));
        return "%s will %s".formatted(name, plan);
    }

    String remove(VolumeName name, boolean yes) throws IOException, CommandException {
        requireOperator();
        String text = name.toString();
        boolean isLost = isLost(text);
        if (copies.isWanted(name) && !isLost) {
            throw new IOException(
                    "The volume %s is in use by a container. Scale its deployment to 0 first.".formatted(name));
        }
        VolumeRecord record = copies.record(text);
        Confirmation.requireYes(
                yes,
                isLost
                        ? "%s would start empty. A lost node that is readmitted would delete its copy.".formatted(name)
                        : "This would delete every copy: %s."
                                .formatted(VolumeChoice.described(located(text).toList())));
        copies.replace(text, record, record.remove(System.currentTimeMillis()));
        return "Removed volume %s. Each node deletes its copy.".formatted(name);
    }

    private Volume declared(VolumeName name) {
        return copies.declared(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "No deployment has the replicated volume %s. Deploy one first, if necessary with 0 replicas."
                                .formatted(name)));
    }

    interface SnapshotUse<T> {
        T of(String stored, boolean encrypted) throws IOException;
    }

    <T> T withSnapshot(VolumeName name, SnapshotUse<T> use) throws IOException, InterruptedException {
        String text = name.toString();
        if (!copies.has(text)) {
            throw new IllegalArgumentException(
                    exists(text)
                            ? "This node has no copy of %s. Run the command on a node that has one: %s."
                                    .formatted(
                                            name,
                                            VolumeChoice.described(located(text).toList()))
                            : "There is no replicated volume %s. See `volume list`.".formatted(name));
        }
        if (!SNAPSHOTTING.add(text)) {
            throw new IOException("Another snapshot of %s is in progress.".formatted(name));
        }
        VolumeStore store = volumes.store();
        String stored = name + SNAPSHOT;
        try {
            store.discard(stored);
            if (!copies.isWanted(name)) {
                volumeUse.awaitStop(text, () -> copies.isOpen(text));
            }
            copies.snapshot(text, stored);
            return use.of(
                    stored, store.describe().stream().anyMatch(one -> one.name().equals(stored) && one.encrypted()));
        } finally {
            try {
                store.discard(stored);
            } finally {
                SNAPSHOTTING.remove(text);
            }
        }
    }

    void export(VolumeName name, Path file) throws IOException, InterruptedException {
        withSnapshot(name, (stored, encrypted) -> {
            archives.export(name, stored, encrypted, file);
            return file;
        });
    }
}
