package network.mycelium.containers.provider.restore;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.replicated.ReplicatedCopies;
import network.mycelium.containers.provider.replicated.ReplicatedImports;
import network.mycelium.containers.provider.volume.ArchiveLoader;
import network.mycelium.containers.provider.volume.ArchiveSource;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.VolumeUse;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Sizes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Loads an archive into a volume of the kind that its deployment declares, or into a local one if none does. The old
/// data stays in use until the new is complete, and is then retained. Thread-safe.
@Component(service = VolumeImports.class)
public final class VolumeImports {
    private final VolumeStore store;
    private final PinnedVolumes pinned;
    private final ReplicatedCopies copies;
    private final VolumeUse use;
    private final ArchiveLoader loader;

    @Activate
    public VolumeImports(
            @Reference Volumes volumes,
            @Reference PinnedVolumes pinned,
            @Reference ReplicatedCopies copies,
            @Reference SealedStatements sealed) {
        this.store = volumes.store();
        this.pinned = pinned;
        this.copies = copies;
        this.use = new VolumeUse(store, pinned);
        this.loader = new ArchiveLoader(store, sealed);
    }

    /// @param yes whether existing data may be replaced
    /// @return what happened, for the user
    public String load(VolumeName name, ArchiveSource source, boolean yes)
            throws IOException, InterruptedException, CommandException {
        Optional<Volume> declared = declared(name);
        boolean encrypted = declared.map(Volume::encrypted)
                .orElse(find(name.toString()).filter(VolumeInfo::encrypted).isPresent());
        if (source.encryptedFor().isPresent() && !encrypted) {
            throw new IllegalArgumentException(
                    "%s is encrypted, and %s is not. Deploy it as an encrypted volume first, with 0 replicas."
                            .formatted(source.label(), name));
        }
        if (declared.flatMap(Volume::mirroring).isPresent()) {
            return replicated(name, () -> loader.stage(name, declared.get(), source), yes);
        }
        confirmLocal(name, yes);
        return told(name, loader.load(name, encrypted, source));
    }

    /// Whether this node has that volume, and retains it as earlier or imported data of the named one.
    public boolean isRetained(VolumeName name, String retained) throws IOException {
        return !retained.equals(name.toString())
                && VolumeStore.original(retained).equals(name.toString())
                && find(retained).isPresent();
    }

    /// As [#load], from a retained volume of this node, which is renamed.
    public String switchTo(VolumeName name, String retained, boolean yes)
            throws IOException, InterruptedException, CommandException {
        if (!isRetained(name, retained)) {
            throw new IllegalArgumentException(
                    "%s is no retained copy of %s on this node. See `volume list`.".formatted(retained, name));
        }
        Optional<Volume> declared = declared(name);
        VolumeInfo info = find(retained).orElseThrow();
        if (declared.filter(one -> one.encrypted() != info.encrypted()).isPresent()) {
            throw new IllegalArgumentException(
                    "Only one of %s and %s is encrypted. Use `volume export` and `volume import`."
                            .formatted(retained, name));
        }
        Optional<Mirroring> mirroring = declared.flatMap(Volume::mirroring);
        if (mirroring.isEmpty()) {
            confirmLocal(name, yes);
            return told(name, loader.replace(name.toString(), retained));
        }
        if (info.capacity() > mirroring.get().bytes()) {
            throw new IllegalArgumentException("%s has %s. Deploy the volume with at least that sizeGiB first."
                    .formatted(retained, Sizes.text(info.capacity())));
        }
        String staged = VolumeStore.imported(name.toString());
        return replicated(
                name,
                () -> {
                    if (!retained.equals(staged)) {
                        loader.replace(staged, retained);
                    }
                },
                yes);
    }

    private Optional<VolumeInfo> find(String name) throws IOException {
        return store.describe().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /// How its deployment mounts it; empty for a local volume that none does.
    private Optional<Volume> declared(VolumeName name) {
        Optional<Volume> declared =
                copies.declared(name).or(() -> pinned.deployed(name.instance()).flatMap(name::in));
        if (declared.filter(one -> one.kind() == Volume.Kind.NETWORK).isPresent()) {
            throw new IllegalArgumentException(
                    name + " is a network volume. Only local and replicated volumes can be imported.");
        }
        if (declared.isEmpty() && (name.isVmDisk() || copies.has(name.toString()))) {
            throw new IllegalArgumentException(
                    "No deployment has the replicated volume %s. Deploy one first, if necessary with 0 replicas."
                            .formatted(name));
        }
        return declared;
    }

    private String replicated(VolumeName name, ReplicatedImports.Staging staging, boolean yes)
            throws IOException, InterruptedException, CommandException {
        String text = name.toString();
        return new ReplicatedImports(copies, store)
                .load(name, staging, yes, () -> use.awaitStop(text, () -> copies.isOpen(text)));
    }

    private void confirmLocal(VolumeName name, boolean yes) throws IOException, InterruptedException, CommandException {
        Optional<VolumeInfo> old = find(name.toString());
        if (old.isPresent()) {
            use.requireUnused(name.toString());
            Confirmation.requireYes(
                    yes,
                    "The import would replace %s (%s), which would be kept under another name."
                            .formatted(name, Sizes.text(old.get().bytes())));
        }
    }

    private static String told(VolumeName name, Optional<String> aside) {
        return "Imported %s.%s"
                .formatted(name, aside.map(" The old data is in %s."::formatted).orElse(""));
    }
}
