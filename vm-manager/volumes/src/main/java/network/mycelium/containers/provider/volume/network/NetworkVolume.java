package network.mycelium.containers.provider.volume.network;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;

/// A volume that moves with its container. While a container runs it is on this node's disk, and a lock of the primary
/// spore keeps others from it. What is written is put into the network's storage now and then, and when the container
/// has ended. The next holder begins with that.
///
/// @param node this one: its peer id, and its name after a space
/// @param contents gives null while the component ipfs is not there; `coordination` alike
/// @param isCopied whether another reachable member stores an archive
/// @param interval between two times that it is saved
/// @param last takes the newest archive when its container has ended, by its name
/// @param savers takes the saver while its container runs, by its name
public record NetworkVolume(
        String node,
        Supplier<ContentStore> contents,
        Supplier<Coordination> coordination,
        Predicate<Cid> isCopied,
        VolumeStore store,
        Supplier<Duration> interval,
        Map<String, String> last,
        Map<String, VolumeSaver> savers) {
    /// @param runs whether a container uses it already, since before this process began
    public Mount hold(Deployment deployment, Volume volume, Optional<byte[]> key, List<Closeable> ends, boolean runs)
            throws IOException {
        String name = deployment.instance() + "_" + volume.source();
        Needed<ContentStore> storage = Needed.by(name, contents);
        storage.get();
        try {
            var claim = new VolumeClaim(
                    Needed.by(name, coordination), name, node, runs ? VolumeClaim.OWN : VolumeClaim.PATIENCE);
            ends.add(claim::close);
            Path data = store.open(name, key);
            ends.add(() -> store.close(name));
            List<String> archives = claim.contents();
            if (archives.isEmpty()) {
                claim.unsaved(node);
            } else if (!new OwnArchives(data).known().contains(archives.getFirst())) {
                if (runs) {
                    throw new IOException("another node has taken over the volume " + name);
                }
                var restorer = new Restorer(name, key, store, storage, isCopied);
                claim.begin(restorer.restore(data, archives, claim.passedOver()));
            }
            store.markCache(name, true);
            var saver = new VolumeSaver(name, data, key, store, storage, claim, isCopied);
            saver.begin(interval);
            last.remove(name);
            savers.put(name, saver);
            ends.add(() -> {
                savers.remove(name);
                end(saver, claim);
                last.put(name, claim.contents().getFirst());
            });
            return new Mount(data, volume.target(), volume.readOnly(), false);
        } catch (CoordinationException e) {
            throw new IOException("The volume %s is unavailable: %s".formatted(volume.source(), e.getMessage()), e);
        }
    }

    /// If storage refuses the last writes, other nodes must wait for this one rather than start without them.
    private void end(VolumeSaver saver, VolumeClaim claim) throws IOException {
        try {
            saver.end();
        } catch (IOException | RuntimeException e) {
            try {
                claim.unsaved(node);
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }
}
