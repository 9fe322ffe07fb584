package network.mycelium.ipfs.store;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.libp2p.multiformats.Cid;

/// Brings all that is below some nodes to this node, and counts it from below. Each node is opened once, however many
/// paths lead to it; what is counted already is not walked again. One thread.
final class Walk {
    /// How far blocks may be below each other.
    static final int MAX_DEPTH = 100_000;
    /// So many links are counted at once.
    private static final int BATCH = 8_192;
    /// So many links of opened nodes are remembered, about 100 bytes each. Those of the upper nodes are read again.
    private static final int MAX_LINKS = 200_000;

    private final BlockStore store;
    private final References references;
    private final Hold hold;
    private final BlockSource source;

    /// Ready to be counted, each after those below it.
    private Map<Cid, References.Linked> ready = new LinkedHashMap<>();
    private int readyLinks;

    private final Deque<Opened> path = new ArrayDeque<>();
    private int pathLinks;

    /// A node whose links are being followed.
    private static final class Opened {
        final Cid node;
        /// Null if they were forgotten to save memory.
        List<Cid> links;
        Set<Cid> missing = Set.of();
        int next;

        Opened(Cid node) {
            this.node = node;
        }
    }

    Walk(BlockStore store, References references, Hold hold, BlockSource source) {
        this.store = store;
        this.references = references;
        this.hold = hold;
        this.source = source;
    }

    /// What is left to be counted.
    Collection<References.Linked> ready() {
        return ready.values();
    }

    /// @return false if something was let go meanwhile that was counted before: all is to be walked again
    boolean run(List<Cid> nodes) throws IOException {
        ready = new LinkedHashMap<>();
        readyLinks = 0;
        path.clear();
        pathLinks = 0;
        bring(nodes);
        for (Cid node : nodes) {
            if (!isDone(node) && !runBelow(node)) {
                return false;
            }
        }
        return true;
    }

    /// Brings nodes here, without what is below them.
    void bring(List<Cid> nodes) throws IOException {
        for (Cid node : missing(nodes, 0)) {
            fetch(node);
        }
    }

    private boolean isDone(Cid node) {
        return Nodes.isLeaf(node) || ready.containsKey(node) || references.isCounted(node);
    }

    private boolean runBelow(Cid node) throws IOException {
        path.push(new Opened(node));
        while (!path.isEmpty()) {
            Opened top = path.peek();
            if (top.links == null) {
                open(top);
            }
            if (top.next == top.links.size()) {
                path.pop();
                pathLinks -= top.links.size();
                if (!isReady(top)) {
                    return false;
                }
            } else {
                follow(top);
            }
        }
        return true;
    }

    private void follow(Opened top) throws IOException {
        Cid link = top.links.get(top.next++);
        if (top.missing.contains(link) && !store.has(link)) {
            fetch(link);
        }
        if (!isDone(link)) {
            if (path.size() == MAX_DEPTH) {
                throw new IOException("%s is more than %,d blocks below the root, which is too deep to pin"
                        .formatted(link, MAX_DEPTH));
            }
            path.push(new Opened(link));
        }
    }

    private void open(Opened node) throws IOException {
        Block stored = store.get(node.node).orElse(null);
        Block block = stored == null ? fetch(node.node) : stored;
        node.links = Nodes.below(block);
        Nodes.requireKnownBelow(block);
        node.missing = missing(node.links, node.next);
        pathLinks += node.links.size();
        var upper = path.descendingIterator();
        while (pathLinks > MAX_LINKS && upper.hasNext()) {
            Opened other = upper.next();
            if (other != node && other.links != null) {
                pathLinks -= other.links.size();
                other.links = null;
                other.missing = Set.of();
            }
        }
    }

    private Set<Cid> missing(List<Cid> nodes, int from) {
        List<Cid> missing = new ArrayList<>();
        for (Cid node : nodes.subList(from, nodes.size())) {
            hold.keep(node);
            if (!store.has(node)) {
                missing.add(node);
            }
        }
        if (!missing.isEmpty()) {
            source.expect(missing);
        }
        return new LinkedHashSet<>(missing);
    }

    private Block fetch(Cid node) throws IOException {
        Block block = source.get(node);
        if (!store.has(node)) {
            hold.put(block);
        }
        return block;
    }

    private boolean isReady(Opened node) throws IOException {
        ready.put(node.node, new References.Linked(node.node, node.links));
        readyLinks += node.links.size() + 1;
        if (readyLinks < BATCH) {
            return true;
        }
        boolean isCounted = references.add(ready.values());
        ready.clear();
        readyLinks = 0;
        return isCounted;
    }
}
