package network.mycelium.capsules.provider.task;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Measures trees that others name, and removes their copies.
public final class ContentTrees {
    public static final int MAX_ENTRIES = 100_000;

    /// @param entries files, directories and links
    public record Size(long bytes, int files, int entries) {
        public boolean exceeds(long maxBytes) {
            return bytes > maxBytes || entries > MAX_ENTRIES;
        }
    }

    private ContentTrees() {}

    public static String path(Cid cid) {
        return "/ipfs/" + cid;
    }

    /// Sums the files of a tree, and stops once it exceeds a limit. A directory's declared size may be false, and a
    /// few blocks can describe an enormous tree.
    static Size measure(ContentStore content, ContentStore.Entry root, long maxBytes) throws IOException {
        var size = new Size(0, 0, 0);
        Deque<ContentStore.Entry> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty() && !size.exceeds(maxBytes)) {
            ContentStore.Entry entry = open.removeLast();
            if (entry.type() == ContentStore.Entry.Type.DIRECTORY) {
                List<ContentStore.Entry> children = content.list(path(entry.cid()));
                open.addAll(children);
                size = new Size(size.bytes(), size.files(), size.entries() + children.size());
            } else {
                long bytes = size.bytes() + entry.bytes();
                size = new Size(
                        entry.bytes() < 0 || bytes < 0 ? Long.MAX_VALUE : bytes, size.files() + 1, size.entries());
            }
        }
        return size;
    }

    public static Size measure(ContentStore content, Cid root, long maxBytes) throws IOException {
        return measure(content, content.stat(path(root)), maxBytes);
    }
}
