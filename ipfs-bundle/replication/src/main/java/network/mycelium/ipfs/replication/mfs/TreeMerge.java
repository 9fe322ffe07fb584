package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.ipfs.replication.mfs.DottedTree.Node;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;

/// Merges two versions without their common ancestor. The result does not depend on which side is which.
///
/// An entry is dropped only if the other side has seen its dot, and so has removed or replaced it. If both sides
/// wrote a name, both entries remain: one gets the name `NAME.conflict-ID`.
final class TreeMerge {
    /// Deeper directories are not merged entry by entry, but conflict as a whole.
    private static final int MAX_DEPTH = MfsPath.MAX_DEPTH + 1;

    private final DottedTree tree;
    private final TreeVersion left;
    private final TreeVersion right;
    private final Dot fresh;
    private final List<String> conflicts = new ArrayList<>();

    /// @param writer owns the change that creates conflict copies
    TreeMerge(Workspace blocks, TreeVersion left, TreeVersion right, long writer) {
        this.tree = new DottedTree(blocks);
        this.left = left;
        this.right = right;
        this.fresh = left.clock().join(right.clock()).next(writer);
    }

    TreeVersion run() throws IOException {
        Node root = directories(DottedTree.root(left), DottedTree.root(right), "", 0);
        VectorClock clock = left.clock().join(right.clock());
        return new TreeVersion(root.cid(), root.dots(), conflicts.isEmpty() ? clock : clock.with(fresh));
    }

    /// The paths of the conflict copies that [#run] created.
    List<String> conflicts() {
        return conflicts;
    }

    private Node directories(Node a, Node b, String path, int depth) throws IOException {
        Map<String, Node> ofLeft = tree.children(a);
        Map<String, Node> ofRight = tree.children(b);
        Set<String> names = new TreeSet<>(ofLeft.keySet());
        names.addAll(ofRight.keySet());
        Map<String, Node> merged = new TreeMap<>();
        Map<String, Node> losers = new TreeMap<>();
        for (String name : names) {
            List<Node> kept = entries(ofLeft.get(name), ofRight.get(name), path + "/" + name, depth + 1);
            if (!kept.isEmpty()) {
                merged.put(name, kept.getFirst());
            }
            if (kept.size() > 1) {
                losers.put(name, kept.getLast());
            }
        }
        losers.forEach((name, loser) -> {
            String copy = conflictName(name, loser.cid(), merged);
            // With its old dot, a node that has seen the original would take the copy for removed.
            merged.put(copy, new Node(loser.entry(), fresh));
            conflicts.add(path + "/" + copy);
        });
        return rebuild(a, b, merged);
    }

    /// The directory gets the newer dot and the newer metadata, which can be of different sides.
    private Node rebuild(Node a, Node b, Map<String, Node> merged) throws IOException {
        Node owner = newer(a, tree.dot(a), b, tree.dot(b));
        Node described = newer(a, tree.metadataDot(a), b, tree.metadataDot(b));
        Node base = owner;
        if (!tree.metadataDot(described).equals(tree.metadataDot(owner))) {
            Node uniform = new Node(described.entry(), tree.dot(owner));
            base = tree.withMetadata(uniform, described.entry(), tree.metadataDot(described));
        }
        return withChildren(base, merged);
    }

    private Node withChildren(Node directory, Map<String, Node> wanted) throws IOException {
        Map<String, Node> present = tree.children(directory);
        Map<String, Optional<Node>> changes = new HashMap<>();
        present.keySet().stream()
                .filter(name -> !wanted.containsKey(name))
                .forEach(name -> changes.put(name, Optional.empty()));
        wanted.forEach((name, node) -> {
            if (!node.equals(present.get(name))) {
                changes.put(name, Optional.of(node));
            }
        });
        return changes.isEmpty() ? directory : tree.change(directory, changes);
    }

    /// What remains of one name: nothing, one entry, or the one that keeps the name and a conflicting one.
    ///
    /// @param a null if the left side lacks the name, and `b` if the right side does
    private List<Node> entries(Node a, Node b, String path, int depth) throws IOException {
        if (a == null || b == null) {
            return (a == null ? unseen(b, left.clock()) : unseen(a, right.clock()))
                    .stream().toList();
        }
        if (a.cid().equals(b.cid()) && (a.dots().equals(b.dots()) || (a.isUniform() && b.isUniform()))) {
            return List.of(newer(a, tree.dot(a), b, tree.dot(b)));
        }
        boolean isLeftDirectory = tree.isDirectory(a);
        boolean isRightDirectory = tree.isDirectory(b);
        if (isLeftDirectory && isRightDirectory && depth < MAX_DEPTH) {
            return List.of(directories(a, b, path, depth));
        }
        Optional<Node> ofLeft = unseen(a, right.clock());
        Optional<Node> ofRight = unseen(b, left.clock());
        if (ofLeft.isPresent() != ofRight.isPresent()) {
            return ofLeft.or(() -> ofRight).stream().toList();
        }
        boolean isLeftFirst =
                isLeftDirectory != isRightDirectory ? isLeftDirectory : isAfter(a, tree.dot(a), b, tree.dot(b));
        List<Node> both = List.of(ofLeft.orElse(a), ofRight.orElse(b));
        return isLeftFirst ? both : both.reversed();
    }

    /// The part of an entry that was written by changes outside the clock.
    private Optional<Node> unseen(Node node, VectorClock clock) throws IOException {
        boolean isSeen = clock.covers(tree.dot(node)) && clock.covers(tree.metadataDot(node));
        if (node.isUniform()) {
            return isSeen ? Optional.empty() : Optional.of(node);
        }
        Map<String, Node> kept = new TreeMap<>();
        for (Map.Entry<String, Node> child : tree.children(node).entrySet()) {
            unseen(child.getValue(), clock).ifPresent(part -> kept.put(child.getKey(), part));
        }
        return isSeen && kept.isEmpty() ? Optional.empty() : Optional.of(withChildren(node, kept));
    }

    /// Prefers the side whose dot the other one has not seen.
    private Node newer(Node a, Dot ofA, Node b, Dot ofB) {
        boolean isLeftSeen = right.clock().covers(ofA);
        boolean isRightSeen = left.clock().covers(ofB);
        return (isLeftSeen != isRightSeen ? isRightSeen : isAfter(a, ofA, b, ofB)) ? a : b;
    }

    private static boolean isAfter(Node a, Dot ofA, Node b, Dot ofB) {
        return ofA.equals(ofB)
                ? (a.cid() + " " + a.dots()).compareTo(b.cid() + " " + b.dots()) > 0
                : ofA.compareTo(ofB) > 0;
    }

    /// The name follows from the content, so nodes that merge at the same time create the same copy.
    private static String conflictName(String name, Cid content, Map<String, Node> taken) {
        String text = content.toString();
        String copy = name + ".conflict-" + text.substring(Math.max(0, text.length() - 8));
        while (taken.containsKey(copy) && !taken.get(copy).cid().equals(content)) {
            copy += "~";
        }
        return copy;
    }
}
