package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.machines.qemu.image.DiskFile;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.SealedStatements;
import network.mycelium.node.command.Sizes;

/// Loads an archive into a scratch volume, which gets its name only when all data is checked and on the disk.
public record ArchiveLoader(VolumeStore store, SealedStatements sealed) {
    /// No document can name a volume so.
    private static final String INCOMING = "~import";

    private static final Set<List<Object>> LOADING = ConcurrentHashMap.newKeySet();
    private static final int CHUNK = 64 << 10;

    private interface Filling {
        void fill(String incoming) throws IOException;
    }

    /// Creates or replaces a local volume.
    ///
    /// @return the name under which the old one is retained
    public Optional<String> load(VolumeName name, boolean encrypted, ArchiveSource source) throws IOException {
        Optional<byte[]> key = VolumeKeys.key(name, encrypted, sealed);
        long needed = Math.max(store.capacity(name.toString()), source.capacity());
        return load(name, name.toString(), source, incoming -> {
            store.open(incoming, key);
            store.close(incoming);
            if (store.capacity(incoming) < needed) {
                store.grow(incoming, needed);
            }
            unpack(incoming, key, source, false);
        });
    }

    /// Loads the next content of a replicated volume, as the local volume that [VolumeStore#imported] names.
    public void stage(VolumeName name, Volume volume, ArchiveSource source) throws IOException {
        long bytes = volume.mirroring().orElseThrow().bytes();
        Optional<byte[]> key = VolumeKeys.key(name, volume.encrypted(), sealed);
        load(name, VolumeStore.imported(name.toString()), source, incoming -> {
            if (name.isVmDisk()) {
                Path image = store.scratch(incoming);
                copy(source, image, bytes);
                store.add(incoming, image, true);
            } else {
                store.create(incoming, volume.encrypted(), bytes);
                unpack(incoming, key, source, true);
            }
        });
    }

    private Optional<String> load(VolumeName name, String target, ArchiveSource source, Filling filling)
            throws IOException {
        String incoming = name + INCOMING;
        List<Object> claim = List.of(store, name);
        if (!LOADING.add(claim)) {
            throw new IOException("Another import of %s is in progress.".formatted(name));
        }
        try {
            store.discard(incoming);
            try {
                filling.fill(incoming);
            } catch (IOException e) {
                throw new IOException(
                        "%s was not imported, and %s is unchanged: %s".formatted(source.label(), name, e.getMessage()),
                        e);
            }
            return replace(target, incoming);
        } finally {
            try {
                store.discard(incoming);
            } finally {
                LOADING.remove(claim);
            }
        }
    }

    /// Gives a volume of this node another's name.
    ///
    /// @return the name under which that one is retained, if it existed
    public Optional<String> replace(String name, String by) throws IOException {
        Optional<String> aside = store.names().contains(name)
                ? Optional.of(store.asideName(VolumeStore.original(name)))
                : Optional.empty();
        store.replace(name, by, aside);
        return aside;
    }

    /// @param isLeaving whether the image is next written by other means than a loop device
    private void unpack(String incoming, Optional<byte[]> key, ArchiveSource source, boolean isLeaving)
            throws IOException {
        Optional<byte[]> archiveKey = source.encryptedFor().isPresent()
                ? VolumeKeys.key(source.encryptedFor().get(), true, sealed)
                : Optional.empty();
        Path data = store.open(incoming, key);
        try (InputStream archive = source.content().open()) {
            Archive.into(data, archive, archiveKey);
            if (isLeaving) {
                // A container that started meanwhile has a copy of the mount, which must never write again.
                Tool.run(List.of("mount", "-o", "remount,ro", data.getParent().toString()));
            }
        } finally {
            store.close(incoming);
        }
    }

    private static void copy(ArchiveSource source, Path image, long bytes) throws IOException {
        byte[] zeros = new byte[CHUNK];
        try (InputStream in = source.content().open();
                var file = new RandomAccessFile(image.toFile(), "rw")) {
            long length = 0;
            for (byte[] chunk = in.readNBytes(CHUNK); chunk.length > 0; chunk = in.readNBytes(CHUNK)) {
                if (length + chunk.length > bytes) {
                    throw new IOException("it is larger than the disk, which has " + Sizes.text(bytes));
                }
                if (!Arrays.equals(chunk, 0, chunk.length, zeros, 0, chunk.length)) {
                    file.seek(length);
                    file.write(chunk);
                }
                length += chunk.length;
            }
            file.setLength(length);
            DiskFile.requireRaw(image, "it");
            file.setLength(bytes);
            file.getFD().sync();
        }
    }
}
