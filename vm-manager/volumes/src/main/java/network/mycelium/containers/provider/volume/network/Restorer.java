package network.mycelium.containers.provider.volume.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.containers.volumes.Archive;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Has a volume of this node begin with what is newest in the network. What was there before goes when the new content
/// is whole, and never if it is nowhere else.
///
/// @param name of a volume that is open in the store
/// @param isCopied whether another reachable member stores an archive
record Restorer(
        String name, Optional<byte[]> key, VolumeStore store, Needed<ContentStore> contents, Predicate<Cid> isCopied) {
    private static final Logger LOG = System.getLogger(Restorer.class.getName());
    /// No document can name a volume so.
    private static final String NEXT = "~next";

    /// @param data what this node has of it
    /// @param archives the newest first
    /// @param passedOver those that are not in them, and only on the node that made them
    /// @return the one that it begins with
    /// @throws IOException if nobody has any of them; all is as it was then
    String restore(Path data, List<String> archives, List<String> passedOver) throws IOException {
        Set<String> known = new OwnArchives(data).known();
        IOException last = new IOException("nothing of %s was ever saved".formatted(name));
        for (String cid : archives) {
            // What this node has of that is newer still: it wrote to it since.
            if (known.contains(cid)) {
                return cid;
            }
            ContentStore storage = contents.get();
            try {
                // The node that saved it may leave soon.
                storage.pin(Cid.parse(cid));
            } catch (IOException e) {
                if (e instanceof InterruptedIOException
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (isCopied.test(Cid.parse(cid))) {
                    throw unusable(cid, e);
                }
                LOG.log(Level.WARNING, "{0} cannot be restored from {1}: {2}", name, cid, e.getMessage());
                last = e;
                continue;
            }
            unpack(cid, known);
            replace(data, known.stream().anyMatch(passedOver::contains));
            forget(known);
            new OwnArchives(data).known(Set.of(cid));
            return cid;
        }
        throw new IOException(
                ("No save of the volume %s is available: %s. If they are gone for good, `spore put %s CID` continues from"
                                + " another save, and `spore delete %3$s` starts the volume empty")
                        .formatted(name, last.getMessage(), VolumeClaim.KEYS + name),
                last);
    }

    /// The fault is this node's, so an older archive must not take the place of this one.
    private ElsewhereException unusable(String cid, IOException cause) {
        var failure = new ElsewhereException("This node cannot load the last save of the volume %s (%s): %s"
                .formatted(name, cid, cause.getMessage()));
        failure.initCause(cause);
        return failure;
    }

    private void unpack(String cid, Set<String> known) throws IOException {
        String next = name + NEXT;
        if (store.names().contains(next)) {
            // A process that was killed may have left it mounted.
            store.open(next, key);
            store.close(next);
            store.remove(next);
        }
        Path data = store.open(next, key);
        boolean done = false;
        try {
            try (InputStream archive = contents.get().open("/ipfs/" + cid)) {
                Archive.into(data, archive, key);
            } catch (IOException e) {
                throw Thread.currentThread().isInterrupted() ? e : unusable(cid, e);
            }
            var own = new OwnArchives(data);
            Set<String> all = new LinkedHashSet<>(known);
            all.add(cid);
            own.known(all);
            own.begin();
            own.done();
            done = true;
        } finally {
            store.close(next);
            if (!done) {
                store.remove(next);
            }
        }
    }

    private void replace(Path data, boolean isAlone) throws IOException {
        Optional<String> aside =
                isAlone || new OwnArchives(data).hasChanged() ? Optional.of(store.asideName(name)) : Optional.empty();
        store.close(name);
        store.replace(name, name + NEXT, aside);
        store.open(name, key);
        aside.ifPresent(there -> LOG.log(
                Level.WARNING,
                "Another node has taken over {0}. The last writes on this node exist only in the volume {1}; `volume remove {1}` deletes it",
                name,
                there));
    }

    private void forget(Set<String> archives) throws IOException {
        for (String cid : archives) {
            contents.get().unpin(Cid.parse(cid));
        }
    }
}
