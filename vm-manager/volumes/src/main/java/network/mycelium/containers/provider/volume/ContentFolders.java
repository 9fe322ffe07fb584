package network.mycelium.containers.provider.volume;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.files.FileTrees;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// IPFS files and directories that containers mount by CID. They stay on this node's disk while a container uses them.
/// Thread-safe.
final class ContentFolders {
    private final Path folder;
    /// How many use each; guarded by this.
    private final Map<String, Integer> used = new HashMap<>();

    ContentFolders(Path folder) {
        this.folder = folder;
    }

    static boolean isContent(String source) {
        try {
            Cid.parse(source);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    synchronized Mount hold(ContentStore contents, Volume volume, List<Closeable> ends) throws IOException {
        String cid = volume.source();
        if (!volume.readOnly()) {
            throw new IOException("The content %s is immutable: mount it read-only".formatted(cid));
        }
        Path content = folder.resolve(cid);
        if (!Files.exists(content)) {
            if (contents == null) {
                throw new IOException("The content %s requires the component ipfs on each node that runs the container"
                        .formatted(cid));
            }
            Files.createDirectories(folder);
            contents.writeTo("/ipfs/" + cid, content);
        }
        used.merge(cid, 1, Integer::sum);
        ends.add(() -> release(cid));
        return new Mount(content, volume.target(), true, false);
    }

    private synchronized void release(String cid) throws IOException {
        if (used.merge(cid, -1, Integer::sum) == 0) {
            used.remove(cid);
            FileTrees.delete(folder.resolve(cid));
        }
    }
}
