package network.mycelium.containers.provider.command;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.restore.SnapshotCatalog;
import network.mycelium.containers.provider.restore.VolumeImports;
import network.mycelium.containers.provider.restore.VolumeSnapshots;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands of `volume` for snapshots.
@Component(service = CommandGroup.class)
public final class SnapshotCommands implements CommandGroup {
    private static final String VOLUME = "VOLUME";

    private final VolumeCommands volumes;
    private final ReplicatedCommands replicated;
    private final PinnedVolumes pinned;
    private final VolumeImports imports;
    private final VolumeSnapshots snapshots;

    @Activate
    public SnapshotCommands(
            @Reference VolumeCommands volumes,
            @Reference PinnedVolumes pinned,
            @Reference VolumeImports imports,
            @Reference Envelopes envelopes) {
        this.volumes = volumes;
        this.replicated = volumes.replicated;
        this.pinned = pinned;
        this.imports = imports;
        this.snapshots = new VolumeSnapshots(
                new SnapshotCatalog(replicated.volumes()::coordination, envelopes),
                replicated.volumes()::contents,
                replicated.identity(),
                (volume, peer) ->
                        peer.equals(envelopes.self()) || replicated.copies().mayWrite(volume, peer.toString()));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "volume",
                        Command.named("snapshot", "Store a snapshot of a replicated volume in IPFS")
                                .argument(VOLUME, VolumeCommands.VOLUME_HELP)
                                .argument("[NAME]", "A name for the snapshot. Default: the time")
                                .details(
                                        "Run it on a node that has a copy. Writes continue meanwhile. It prints the CID.")
                                .example("db_data before-update")
                                .runs(a -> take(volume(a), a.option("NAME", ""))),
                        Command.named("snapshots", "List the snapshots of volumes")
                                .argument("[VOLUME]", "List only the snapshots of this volume")
                                .access(Access.STANDARD)
                                .answers("[volume, snapshot, taken:time, size:integer, node, cid]")
                                .example("db_data")
                                .runs(a -> list(a.option(VOLUME, ""))),
                        Command.named("restore", "Replace the data of a volume with a snapshot or a retained copy")
                                .argument(VOLUME, VolumeCommands.VOLUME_HELP)
                                .argument("SNAPSHOT", "A snapshot's name or CID, or a retained volume of this node")
                                .option(
                                        "--from VOLUME",
                                        "The volume that the snapshot was taken of, if that is another")
                                .option(VolumeCommands.YES, VolumeCommands.REPLACE_HELP)
                                .details("The volume changes only after the whole snapshot is loaded and checked.")
                                .example("db_data before-update --yes")
                                .runs(this::restore),
                        Command.named("delete-snapshot", "Delete a snapshot of a volume")
                                .argument(VOLUME, VolumeCommands.VOLUME_HELP)
                                .argument("SNAPSHOT", "The snapshot's name")
                                .option(VolumeCommands.YES, VolumeCommands.YES_HELP)
                                .details("Run it on the node that took the snapshot.")
                                .example("db_data before-update --yes")
                                .runs(a -> snapshots.delete(volume(a), a.text("SNAPSHOT"), a.has(VolumeCommands.YES))))
                .topic("Volumes");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return volumes.names(kind.equals("--from") ? VOLUME : kind, command, before);
    }

    private static VolumeName volume(Arguments a) {
        return VolumeCommands.name(a.text(VOLUME));
    }

    private String take(VolumeName volume, String name) throws IOException, InterruptedException {
        if (volume.isVmDisk()) {
            throw new IllegalArgumentException(
                    "%s is the disk of a VM. Back it up with `volume export`.".formatted(volume));
        }
        return snapshots
                .take(
                        volume,
                        name,
                        contents -> replicated.withSnapshot(volume, (stored, encrypted) -> {
                            Instant taken = Instant.now();
                            return new VolumeSnapshots.Saved(
                                    replicated.archives().save(volume, stored, encrypted, contents),
                                    taken,
                                    replicated.volumes().store().capacity(stored),
                                    encrypted);
                        }))
                .toString();
    }

    private Table list(String volume) throws IOException {
        String wanted = volume.isEmpty() ? "" : VolumeCommands.name(volume).toString();
        Table table = Table.of("volume", "snapshot", "taken", "size", "node", "cid");
        snapshots.catalog().all().stream()
                .filter(one -> wanted.isEmpty() || one.volume().toString().equals(wanted))
                .forEach(one -> table.row(
                        one.volume().toString(),
                        one.name(),
                        one.taken().truncatedTo(ChronoUnit.SECONDS),
                        VolumeCommands.size(one.bytes()),
                        snapshots.node(one),
                        one.cid().toString()));
        return table;
    }

    private String restore(Arguments a) throws Exception {
        VolumeName target = volume(a);
        String snapshot = a.text("SNAPSHOT");
        boolean yes = a.has(VolumeCommands.YES);
        if (!a.has("--from") && imports.isRetained(target, snapshot)) {
            return volumes.loaded(target, imports.switchTo(target, snapshot, yes));
        }
        VolumeName from = VolumeCommands.name(a.option("--from", target.toString()));
        boolean isEncrypted = pinned.deployed(from.instance())
                .flatMap(from::in)
                .or(() -> pinned.deployed(target.instance()).flatMap(target::in))
                .filter(Volume::encrypted)
                .isPresent();
        return volumes.loaded(target, imports.load(target, snapshots.source(from, snapshot, isEncrypted), yes));
    }
}
