package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.content.Adding;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.support.http.HttpException;

/// The directories of an upload, whose files may arrive in any order. Directories stay open until the end. If their
/// entries exceed a budget of memory, those that the upload has left are completed early, so an upload in depth-first
/// order may have any size. Not thread-safe.
final class UploadTree {
    /// What an entry costs in memory beside its name, in bytes.
    private static final int OVERHEAD = 300;

    /// Told of each completed directory below the root, before its parent.
    interface Listener {
        void completed(String path, Entry directory) throws IOException;
    }

    private static final class Directory {
        private final String path;
        private final Map<String, Entry> entries = new LinkedHashMap<>();
        private final Map<String, Directory> open = new LinkedHashMap<>();
        private Metadata metadata = Metadata.NONE;

        private Directory(String path) {
            this.path = path;
        }

        private String path(String name) {
            return path.isEmpty() ? name : path + "/" + name;
        }
    }

    private final Adding adding;
    private final boolean keepsEmpty;
    private final long budget;
    private final Listener listener;
    private final Directory root = new Directory("");
    private long used;

    /// @param keepsEmpty whether empty directories are kept; those at the top always are
    /// @param budget in bytes
    UploadTree(Adding adding, boolean keepsEmpty, long budget, Listener listener) {
        this.adding = adding;
        this.keepsEmpty = keepsEmpty;
        this.budget = budget;
        this.listener = listener;
    }

    void directory(List<String> names, Metadata metadata) throws IOException {
        open(names).metadata = metadata;
        charge(names);
    }

    void file(List<String> names, Entry entry) throws IOException {
        Directory parent = open(names.subList(0, names.size() - 1));
        String name = names.getLast();
        if (parent.open.containsKey(name) || parent.entries.putIfAbsent(name, entry) != null) {
            throw new HttpException(400, "the upload has two entries named " + parent.path(name));
        }
        charge(names);
    }

    private Directory open(List<String> names) throws IOException {
        Directory at = root;
        for (String name : names) {
            String path = at.path(name);
            if (at.entries.containsKey(name)) {
                throw new HttpException(
                        400,
                        "%s is a file, or a directory that was completed to save memory; send a large tree depth-first"
                                .formatted(path));
            }
            if (!at.open.containsKey(name)) {
                at.open.put(name, new Directory(path));
                used += OVERHEAD + 2L * path.length();
            }
            at = at.open.get(name);
        }
        return at;
    }

    private void charge(List<String> current) throws IOException {
        used += OVERHEAD + (current.isEmpty() ? 0 : 2L * current.getLast().length());
        if (used <= budget) {
            return;
        }
        used = 0;
        Directory at = root;
        for (int depth = 0; depth < current.size() && at != null; depth++) {
            Directory next = at.open.remove(current.get(depth));
            completeBelow(at);
            if (next != null) {
                at.open.put(current.get(depth), next);
            }
            at = next;
        }
    }

    private void completeBelow(Directory parent) throws IOException {
        for (Map.Entry<String, Directory> child : parent.open.entrySet()) {
            Directory directory = child.getValue();
            if (keepsEmpty || parent.path.isEmpty() || !directory.entries.isEmpty() || !directory.open.isEmpty()) {
                Entry entry = build(directory);
                parent.entries.put(child.getKey(), entry);
                listener.completed(directory.path, entry);
            }
        }
        parent.open.clear();
    }

    private Entry build(Directory directory) throws IOException {
        completeBelow(directory);
        DirectoryBuilder builder = adding.directory(directory.metadata);
        directory.entries.forEach(builder::add);
        return builder.finish();
    }

    /// Completes all directories at the top, each as a root of its own.
    void finish() throws IOException {
        completeBelow(root);
    }

    /// Completes all, and returns the directory that holds what is at the top.
    Entry wrap() throws IOException {
        return build(root);
    }
}
