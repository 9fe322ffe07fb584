package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.InstanceHealth;
import network.mycelium.component.state.InstanceStates.Located;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.Survey;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.volumes.VolumeImage;

/// Makes this node the writer of a volume, or finds what it has to wait for.
///
/// @param inventory gives the copies and local volumes that all nodes last reported
record VolumeTakeover(ReplicatedCopies copies, Supplier<List<Located>> inventory, CopyComparison comparison) {
    /// @param record as it was committed
    record Claim(VolumeRecord record, CopyStore.Lease lease, boolean isNew) {}

    Claim claim(VolumeName volumeName, Volume volume, FirstContent content, BooleanSupplier holdsFence)
            throws IOException, WaitingException, UnfitException {
        String name = volumeName.toString();
        String self = copies.nodes.self();
        long bytes = volume.mirroring().orElseThrow().bytes();
        VolumeRecord record = waiting(() -> copies.records.get(name));
        // A node that gets the lease after this check reads the record after this node did, so it has the last word.
        if (!holdsFence.getAsBoolean()) {
            throw waits("waits for its fencing lease");
        }
        if (new LostVolumes(copies, inventory.get()).isLost(name, record)) {
            throw waits("no member has a copy of %s: %s".formatted(name, LostVolumes.remedy(name)));
        }
        if (record.equals(VolumeRecords.UNTRUSTED)) {
            throw waits(("the record of %s was signed by a node that the placement does not select;"
                            + " `volume force %1$s NODE` continues with the copy that was written last")
                    .formatted(name));
        }
        boolean isNew = !record.exists();
        if (isNew) {
            requireNoData(name, record);
        } else {
            copies.follow(Map.of(name, record));
            if (copies.store.awaitsImport(name, record, self)) {
                throw waits("waits until the imported data has replaced this node's copy of " + name);
            }
            Survey survey = compare(volumeName, record);
            requireCopy(name, record, volume);
            Optional<String> awaited = comparison.awaited(volumeName, survey);
            if (awaited.isPresent()) {
                throw waits(awaited.get());
            }
        }
        CopyStore.Lease lease;
        try {
            lease = isNew
                    ? copies.store.create(name, volume, content, record.version())
                    : copies.store.open(name, CopyStore.Purpose.MOUNT);
        } catch (IOException e) {
            throw new UnfitException("%s cannot be stored on this node: %s".formatted(name, e.getMessage()), e);
        }
        boolean done = false;
        try {
            VolumeRecord next = isNew ? record.create(self, bytes) : record.takeOver(self, bytes);
            if (!waiting(() -> copies.records.replace(name, record, next)).equals(next)) {
                throw waits("the record of %s has changed, and is read again".formatted(name));
            }
            done = true;
            return new Claim(next, lease, isNew);
        } finally {
            if (!done) {
                lease.close();
            }
        }
    }

    /// For a writer without a container, after a survey that confirms the record.
    Optional<Claim> claimIdly(String name, VolumeRecord record) throws IOException {
        String self = copies.nodes.self();
        if (!record.permits(self, copies.store.report(name).state()) || copies.store.awaitsImport(name, record, self)) {
            return Optional.empty();
        }
        CopyStore.Lease lease = copies.store.open(name, CopyStore.Purpose.REBUILD);
        boolean done = false;
        try {
            VolumeRecord next = record.takeOver(self, lease.file.bytes());
            done = copies.records.replace(name, record, next).equals(next);
            return done ? Optional.of(new Claim(next, lease, false)) : Optional.empty();
        } finally {
            if (!done) {
                lease.close();
            }
        }
    }

    private Survey compare(VolumeName name, VolumeRecord record) throws IOException, WaitingException {
        Survey survey = comparison.survey(name, record);
        if (waiting(() -> comparison.corrects(name, survey))) {
            throw waits("the record of %s has changed, and is read again".formatted(name));
        }
        if (record.inSync().isEmpty()) {
            throw waits(comparison.unresolved(name, survey));
        }
        return survey;
    }

    private interface Access<T> {
        T get() throws IOException;
    }

    private static <T> T waiting(Access<T> access) throws WaitingException {
        try {
            return access.get();
        } catch (IOException e) {
            throw waits(e.getMessage());
        }
    }

    static WaitingException waits(String reason) {
        return new WaitingException(InstanceHealth.State.STARTING, reason);
    }

    /// An empty volume must not take the place of a local one, or of one whose record was lost.
    private void requireNoData(String name, VolumeRecord record) throws IOException, WaitingException {
        Set<String> holders = inventory.get().stream()
                .filter(one -> one.copy().name().equals(name))
                .filter(one -> record.version() == 0
                        || (!one.copy().kind().equals(ReplicatedCopies.KIND) && copies.nodes.isMember(one.peer())))
                .map(Located::node)
                .collect(Collectors.toCollection(TreeSet::new));
        if (copies.store.hasLocalVolume(name)
                || copies.store
                        .find(name)
                        .filter(one -> one.state().version() > record.version())
                        .isPresent()) {
            holders.add(copies.nodes.name(copies.nodes.self()));
        }
        if (!holders.isEmpty()) {
            throw waits("%s has data on %s, but no in-sync copy; `volume force %1$s NODE` continues with that data"
                    .formatted(name, String.join(", ", holders)));
        }
    }

    private void requireCopy(String name, VolumeRecord record, Volume volume) throws IOException, WaitingException {
        String self = copies.nodes.self();
        Optional<CopyStore.Stored> own = copies.store.find(name);
        if (own.isEmpty() || !record.permits(self, own.get().state())) {
            List<String> others = record.inSync().stream()
                    .filter(one -> !one.equals(self))
                    .map(copies.nodes::name)
                    .sorted()
                    .toList();
            throw waits((others.isEmpty()
                            ? "the only in-sync copy of %s is missing on this node".formatted(name)
                            : "waits for %s, where %s is in sync".formatted(String.join(" or ", others), name))
                    + "; `volume force` accepts a loss of data");
        }
        if (!CopyStore.isVmDisk(name) && VolumeImage.isEncrypted(copies.store.image(name)) != volume.encrypted()) {
            throw new IOException("The volume %s is %sencrypted, and this cannot be changed: use another name"
                    .formatted(name, volume.encrypted() ? "not " : ""));
        }
        if (record.bytes() > volume.mirroring().orElseThrow().bytes()) {
            throw new IOException("The volume %s cannot shrink: set sizeGiB to %d or more"
                    .formatted(name, Math.ceilDiv(record.bytes(), 1L << 30)));
        }
    }
}
