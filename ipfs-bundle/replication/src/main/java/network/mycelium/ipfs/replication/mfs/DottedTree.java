package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.unixfs.DirectoryEditor;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;

/// Reads and changes a UnixFS tree together with its dots, which say which change wrote each entry.
///
/// The dots are a second tree, so the first one has Kubo's CIDs. An entry that was written as a whole has one dot,
/// which also applies to all below it. A directory with later changes inside has a directory of dots:
///
/// | name | dot of |
/// |---|---|
/// | `d` | the directory, and each entry that is not listed |
/// | `m` | its mode, time and CID version |
/// | `eNAME` | the entry NAME |
final class DottedTree {
    /// An entry with its dots.
    record Node(Entry entry, Cid dots) {
        Node(Entry entry, Dot dot) {
            this(entry, dot.cid());
        }

        Cid cid() {
            return entry.cid();
        }

        /// Whether one dot applies to all of it.
        boolean isUniform() {
            return Dot.isDot(dots);
        }
    }

    private static final String OWN = "d";
    private static final String METADATA = "m";
    private static final String ENTRY = "e";

    private final UnixFsReader reader;
    private final DirectoryEditor editor;

    DottedTree(Workspace blocks) {
        this.reader = new UnixFsReader(blocks);
        this.editor = new DirectoryEditor(blocks, blocks);
    }

    static Node root(TreeVersion version) {
        return new Node(new Entry(version.root(), 0, 0), version.dots());
    }

    boolean isDirectory(Node node) throws IOException {
        return reader.isDirectory(node.cid());
    }

    Dot dot(Node node) throws IOException {
        return Dot.of(listed(node, OWN).orElse(node.dots()));
    }

    Dot metadataDot(Node node) throws IOException {
        Optional<Cid> dot = listed(node, METADATA);
        return dot.isPresent() ? Dot.of(dot.get()) : dot(node);
    }

    private Optional<Cid> listed(Node node, String name) throws IOException {
        return node.isUniform()
                ? Optional.empty()
                : reader.find(node.dots(), name).map(Link::cid);
    }

    Optional<Node> child(Node directory, String name) throws IOException {
        Optional<Link> link = reader.find(directory.cid(), name);
        if (link.isEmpty()) {
            return Optional.empty();
        }
        Optional<Cid> dots = listed(directory, ENTRY + name);
        return Optional.of(
                node(link.get(), dots.isPresent() ? dots.get() : dot(directory).cid()));
    }

    Map<String, Node> children(Node directory) throws IOException {
        Map<String, Cid> dots = new HashMap<>();
        if (!directory.isUniform()) {
            reader.list(directory.dots()).forEach(link -> dots.put(link.name().orElseThrow(), link.cid()));
        }
        Cid inherited = dot(directory).cid();
        Map<String, Node> children = new TreeMap<>();
        for (Link link : reader.list(directory.cid())) {
            String name = link.name().orElseThrow();
            children.put(name, node(link, dots.getOrDefault(ENTRY + name, inherited)));
        }
        return children;
    }

    private static Node node(Link link, Cid dots) {
        return new Node(new Entry(link.cid(), 0, link.size().orElse(0)), dots);
    }

    /// Adds, replaces and removes entries of a directory.
    Node change(Node directory, Map<String, Optional<Node>> changes) throws IOException {
        Cid inherited = dot(directory).cid();
        Map<String, Optional<Entry>> entries = new HashMap<>();
        Map<String, Optional<Entry>> dots = new HashMap<>();
        for (Map.Entry<String, Optional<Node>> change : changes.entrySet()) {
            Optional<Node> node = change.getValue();
            Optional<Cid> old = reader.find(directory.cid(), change.getKey()).map(Link::cid);
            if (!old.equals(node.map(Node::cid))) {
                entries.put(change.getKey(), node.map(Node::entry));
            }
            dots.put(
                    ENTRY + change.getKey(),
                    node.map(Node::dots).filter(own -> !own.equals(inherited)).map(DottedTree::link));
        }
        Entry entry = entries.isEmpty() ? directory.entry() : editor.change(directory.cid(), entries);
        return new Node(entry, changeDots(directory, dots));
    }

    /// The same directory after a change of its mode, time or CID version.
    Node withMetadata(Node directory, Entry changed, Dot dot) throws IOException {
        return new Node(changed, changeDots(directory, Map.of(METADATA, Optional.of(link(dot.cid())))));
    }

    private Cid changeDots(Node directory, Map<String, Optional<Entry>> changes) throws IOException {
        if (directory.isUniform() && changes.values().stream().allMatch(Optional::isEmpty)) {
            return directory.dots();
        }
        Map<String, Optional<Entry>> all = new HashMap<>(changes);
        all.put(OWN, Optional.of(link(dot(directory).cid())));
        return editor.change(directory.isUniform() ? editor.empty(1).cid() : directory.dots(), all)
                .cid();
    }

    private static Entry link(Cid cid) {
        return new Entry(cid, 0, 0);
    }
}
