package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.unixfs.DirectoryEditor;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.FileEditor;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.NodeEditor;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.replication.mfs.DottedTree.Node;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;

/// One atomic change of the file system, with the operations of Kubo's `files`. Clients match parts of Kubo's error
/// messages, so these have the same words. Not thread-safe.
public final class TreeEdit {
    /// How to write a file.
    ///
    /// @param version of the CID of a new file and of new directories
    /// @param rawLeaves whether new leaves are raw; by default they are in files with a CIDv1
    public record Write(
            long offset, boolean create, boolean parents, boolean truncate, int version, Optional<Boolean> rawLeaves) {}

    private final Workspace blocks;
    private final DottedTree tree;
    private final NodeEditor nodes;
    private final TreeVersion before;
    private final Dot dot;
    private Node root;

    TreeEdit(Workspace blocks, TreeVersion before, long writer) {
        this.blocks = blocks;
        this.tree = new DottedTree(blocks);
        this.nodes = new NodeEditor(blocks, blocks);
        this.before = before;
        this.dot = before.clock().next(writer);
        this.root = DottedTree.root(before);
    }

    TreeVersion result() {
        return root.cid().equals(before.root()) && root.dots().equals(before.dots())
                ? before
                : new TreeVersion(root.cid(), root.dots(), before.clock().with(dot));
    }

    /// The CID at a path.
    public Cid cid(MfsPath path) throws IOException {
        return existing(path).cid();
    }

    private Node existing(MfsPath path) throws IOException {
        return find(path).orElseThrow(() -> new IOException(path + ": file does not exist"));
    }

    private Optional<Node> find(MfsPath path) throws IOException {
        Optional<Node> at = Optional.of(root);
        for (int i = 0; i < path.names().size() && at.isPresent(); i++) {
            at = tree.child(
                    requireDirectory(at.get(), path.prefix(i)), path.names().get(i));
        }
        return at;
    }

    private Node requireDirectory(Node node, MfsPath path) throws IOException {
        if (!tree.isDirectory(node)) {
            throw new IOException(path + " is not a directory");
        }
        return node;
    }

    private void set(MfsPath path, Optional<Node> node) throws IOException {
        List<Node> way = new ArrayList<>();
        Node at = root;
        for (int i = 0; i < path.names().size(); i++) {
            MfsPath here = path.prefix(i);
            if (i > 0) {
                at = tree.child(at, here.name()).orElseThrow(() -> new IOException(here + ": file does not exist"));
            }
            way.add(requireDirectory(at, here));
        }
        Optional<Node> changed = node;
        for (int i = way.size() - 1; i >= 0; i--) {
            changed = Optional.of(tree.change(way.get(i), Map.of(path.names().get(i), changed)));
        }
        root = changed.orElseThrow();
    }

    private void put(MfsPath path, Entry entry) throws IOException {
        set(path, Optional.of(new Node(entry, dot)));
    }

    /// Creates a directory.
    ///
    /// @param parents whether to create missing parents, and to accept an existing directory
    public void mkdir(MfsPath path, boolean parents, int version) throws IOException {
        Optional<Node> old = find(path);
        if (old.isPresent()) {
            if (!parents || !tree.isDirectory(old.get())) {
                throw new IOException(path + ": file already exists");
            }
            return;
        }
        if (parents) {
            mkdir(path.parent(), true, version);
        }
        put(path, new DirectoryEditor(blocks, blocks).empty(version));
    }

    /// Links content at a path.
    ///
    /// @param force whether to replace an existing file
    public void copy(Cid source, MfsPath target, boolean parents, boolean force) throws IOException {
        Entry entry = nodes.entry(source);
        if (parents) {
            mkdir(target.parent(), true, 1);
        }
        Optional<Node> old = find(target);
        if (old.isPresent() && (!force || tree.isDirectory(old.get()))) {
            throw new IOException("cannot put node in path %s: %s"
                    .formatted(target, force ? "not a file" : "directory already has entry by that name"));
        }
        put(target, entry);
    }

    /// Moves an entry to a path, or into the directory at that path. It replaces a file at the path itself.
    public void move(MfsPath source, MfsPath destination) throws IOException {
        Node moved = existing(source);
        MfsPath target = destination.target(source.name());
        if (target.names().equals(source.names())) {
            return;
        }
        Optional<Node> old = find(target);
        if (old.isPresent() && tree.isDirectory(old.get())) {
            target = target.resolve(source.name());
            if (target.names().equals(source.names())) {
                return;
            }
            if (find(target).isPresent()) {
                throw new IOException(target + ": directory already has entry by that name");
            }
        }
        if (source.isRoot() || target.toString().startsWith(source + "/")) {
            throw new IOException("cannot move %s into itself".formatted(source));
        }
        put(target, moved.entry());
        set(source, Optional.empty());
    }

    /// Removes an entry.
    ///
    /// @param force whether to remove a directory too, and to accept a missing entry
    public void remove(MfsPath path, boolean recursive, boolean force) throws IOException {
        if (path.isRoot()) {
            throw new IOException("cannot delete root");
        }
        if (force && find(path).isEmpty()) {
            return;
        }
        if (tree.isDirectory(existing(path)) && !recursive && !force) {
            throw new IOException(path + " is a directory, use -r to remove directories");
        }
        set(path, Optional.empty());
    }

    /// Writes a stream into a file.
    public void write(MfsPath path, InputStream content, Write how, Instant now) throws IOException {
        if (how.parents()) {
            mkdir(path.parent(), true, how.version());
        }
        Cid file = how.create() && find(path).isEmpty()
                ? FileEditor.empty(how.version(), blocks).cid()
                : cid(path);
        if (new UnixFsReader(blocks).stat(file).type() != Type.FILE) {
            throw new IOException(path + " was not a file");
        }
        var editor = new FileEditor(
                blocks,
                blocks,
                file,
                how.rawLeaves().orElse(file.version() > 0),
                new Time(now.getEpochSecond(), now.getNano()));
        if (how.truncate()) {
            editor.truncate();
        }
        editor.write(how.offset(), content);
        put(path, editor.finish());
    }

    /// Sets the mode or the modification time.
    public void describe(MfsPath path, Metadata metadata) throws IOException {
        Node node = existing(path);
        Entry changed = nodes.withMetadata(node.cid(), metadata);
        set(path, Optional.of(tree.isDirectory(node) ? tree.withMetadata(node, changed, dot) : new Node(changed, dot)));
    }

    /// Changes the CID version of a directory.
    public void changeVersion(MfsPath path, int version) throws IOException {
        Node node = requireDirectory(existing(path), path);
        set(path, Optional.of(tree.withMetadata(node, nodes.withVersion(node.cid(), version), dot)));
    }
}
