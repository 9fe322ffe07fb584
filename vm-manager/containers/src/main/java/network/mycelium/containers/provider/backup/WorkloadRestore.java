package network.mycelium.containers.provider.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.backup.DataOwners.User;
import network.mycelium.containers.provider.backup.ItemName.Kind;
import network.mycelium.containers.provider.machine.DiskBackups;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.replicated.ReplicatedImports;
import network.mycelium.containers.provider.volume.NetworkBackups;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.backup.BackupPart.Stored;

/// Restores images, volumes and VM disks on this node. Nothing that exists is replaced.
record WorkloadRestore(
        ImageArchive images,
        VolumeStore store,
        ReplicatedCopies copies,
        NetworkBackups network,
        DiskBackups disks,
        DataOwners owners,
        Path scratch) {
    /// A local volume or disk that this node takes over.
    private record Local(Stored item, ItemName name, List<User> users) {
        boolean sharesUserWith(Local other) {
            return users.stream()
                    .anyMatch(one -> other.users.stream()
                            .anyMatch(theirs -> theirs.instance()
                                    .key()
                                    .equals(one.instance().key())));
        }
    }

    /// See [network.mycelium.node.backup.BackupPart#restore].
    ///
    /// @param isHolding whether workloads still wait for the restore
    Map<String, String> all(List<Stored> items, String node, boolean isHolding) throws IOException {
        Map<String, String> failures = new TreeMap<>();
        List<Local> locals = new ArrayList<>();
        for (Stored item : items) {
            try {
                ItemName name = ItemName.parse(item.name());
                List<User> users = name.kind() == Kind.IMAGES ? List.of() : owners.users(name);
                if (item.current() || !users.isEmpty()) {
                    switch (name.kind()) {
                        case IMAGES -> readImages(item, name.name().equals(node));
                        case NETWORK -> network.restore(name.name(), item, isHolding);
                        case REPLICATED -> replicated(item, name.name());
                        case VOLUME, DISK -> locals.add(new Local(item, name, users));
                    }
                }
            } catch (IOException e) {
                failures.put(item.name(), e.getMessage());
            }
        }
        for (List<Local> group : groups(select(locals, node, failures))) {
            try {
                restoreTogether(group);
            } catch (IOException e) {
                group.forEach(one -> failures.put(one.item.name(), e.getMessage()));
            }
        }
        return failures;
    }

    private void readImages(Stored item, boolean withTags) throws IOException {
        try (InputStream in = item.content().open()) {
            images.read(in, withTags);
        }
    }

    /// The data becomes a local volume, and then the first copy, as after an import.
    private void replicated(Stored item, String name) throws IOException {
        VolumeRecord record = copies.record(name);
        if (copies.has(name) || record.inSync().stream().anyMatch(owners::isOtherMember)) {
            return;
        }
        if (!store.names().contains(name)) {
            addVolume(item, name);
        }
        VolumeName volume = VolumeName.parse(name).orElseThrow(() -> new IOException("invalid volume name " + name));
        new ReplicatedImports(copies, store).switchTo(volume, Files.size(store.image(name)));
    }

    private void addVolume(Stored item, String name) throws IOException {
        try (Staging staging = Staging.in(scratch)) {
            staging.readFrom(item.content());
            store.add(
                    name,
                    staging.image(),
                    VolumeName.parse(name).filter(VolumeName::isVmDisk).isPresent());
        }
    }

    /// A node has one replica of a deployment: the one that it had, or else the first.
    private List<Local> select(List<Local> all, String node, Map<String, String> failures) {
        Map<List<Object>, List<Local>> byName = all.stream()
                .filter(one -> !isInUseElsewhere(one))
                // What a deployment for all nodes had on a lost node is not wanted on this one. MissingData names it.
                .filter(one -> one.name.copy().equals(node)
                        || one.users.stream().noneMatch(user -> user.signed().concernsAll()))
                .collect(Collectors.groupingBy(one -> List.of(one.name.kind(), one.name.name())));
        List<Local> selected = new ArrayList<>();
        for (List<Local> rivals : byName.values()) {
            Local first = Collections.max(
                    rivals,
                    Comparator.<Local, Boolean>comparing(one -> one.item.current())
                            .thenComparingInt(one -> -one.name.replica())
                            .thenComparing(one -> one.item.time()));
            int replica = first.users.stream()
                    .flatMap(user -> owners.ownReplica(user).stream())
                    .findFirst()
                    .orElse(first.name.replica());
            rivals.stream()
                    .filter(one -> one.name.replica() == replica)
                    .max(Comparator.comparing(one -> one.item.time()))
                    .ifPresent(selected::add);
            rivals.stream()
                    .filter(one -> one.name.replica() != replica && one.item.current() && !one.users.isEmpty())
                    .forEach(one -> failures.put(
                            one.item.name(),
                            "this node has another replica; on a new node, run `backup restore` with this item,"
                                    + " and then `volume choose`"));
        }
        return selected;
    }

    private boolean isInUseElsewhere(Local local) {
        return local.users.stream()
                .flatMap(user -> owners.owner(user, local.name.replica()).stream())
                .anyMatch(owners::isOtherMember);
    }

    /// A replica that finds one of its volumes would create the others empty, so they appear together.
    private static List<List<Local>> groups(List<Local> all) {
        List<List<Local>> groups = new ArrayList<>();
        for (Local local : all) {
            List<Local> merged = new ArrayList<>(List.of(local));
            groups.removeIf(group -> group.stream().anyMatch(local::sharesUserWith) && merged.addAll(group));
            groups.add(merged);
        }
        return groups;
    }

    private void restoreTogether(List<Local> group) throws IOException {
        Set<String> missing = new TreeSet<>();
        group.forEach(local -> local.users.forEach(user -> missing.addAll(owners.volumes(user))));
        group.forEach(local -> missing.remove(local.name.name()));
        store.names().forEach(missing::remove);
        // A replica that a lost node pins waits for `volume choose`, whatever this node has.
        if (!missing.isEmpty() && !group.stream().allMatch(this::isOnLostNode)) {
            throw new IOException(
                    "its deployment also mounts %s, which no backup has; `backup restore` and `volume restore` continue without that"
                            .formatted(String.join(", ", missing)));
        }
        Map<ItemName, Staging> staged = new LinkedHashMap<>();
        try (Staging parent = Staging.in(scratch)) {
            for (Local local : group) {
                String name = local.name.name();
                if (local.name.kind() == Kind.DISK
                        ? !disks.has(name)
                        : !store.names().contains(name)) {
                    staged.put(local.name, Staging.in(parent.directory()));
                    staged.get(local.name).readFrom(local.item.content());
                }
            }
            for (var each : staged.entrySet()) {
                if (each.getKey().kind() == Kind.DISK) {
                    disks.add(each.getKey().name(), each.getValue().disk(), true);
                } else {
                    store.add(each.getKey().name(), each.getValue().image(), false);
                }
            }
        }
        if (missing.isEmpty()) {
            choose(group);
        }
    }

    private boolean isOnLostNode(Local local) {
        return local.users.stream()
                .allMatch(user -> owners.owner(user, local.name.replica())
                        .filter(peer -> !peer.equals(owners.self()))
                        .isPresent());
    }

    private void choose(List<Local> group) throws IOException {
        Set<String> chosen = new HashSet<>();
        for (Local local : group) {
            if (local.users.isEmpty() && local.name.kind() == Kind.VOLUME) {
                owners.adopt(local.name, store.names());
            }
            for (User user : local.users) {
                if (chosen.add(user.instance().key())) {
                    owners.choose(user, local.name.replica());
                }
            }
        }
    }

    /// See [network.mycelium.node.backup.BackupPart#restoreBeside].
    String beside(Stored item) throws IOException {
        ItemName name = ItemName.parse(item.name());
        return switch (name.kind()) {
            case IMAGES -> {
                readImages(item, false);
                yield "This node has its images, by their digests.";
            }
            case VOLUME, REPLICATED -> {
                String aside = store.asideName(name.name());
                addVolume(item, aside);
                yield "It is the retained volume %s.%n`volume restore %s %1$s` switches to it."
                        .formatted(aside, name.name());
            }
            case NETWORK -> {
                VolumeName volume = VolumeName.parse(name.name())
                        .orElseThrow(() -> new IOException("invalid volume name " + name.name()));
                yield "It is the retained volume %s.%n`volume export %1$s FILE` writes its files to a tar file."
                        .formatted(network.restoreBeside(volume, item));
            }
            case DISK -> {
                try (Staging staging = Staging.in(scratch)) {
                    staging.readFrom(item.content());
                    yield "It is the retained disk %s.%n`vm use-disk %s %1$s` switches to it."
                            .formatted(disks.add(name.name(), staging.disk(), false), name.name());
                }
            }
        };
    }
}
