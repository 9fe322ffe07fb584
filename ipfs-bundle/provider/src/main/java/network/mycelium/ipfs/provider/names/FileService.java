package network.mycelium.ipfs.provider.names;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.content.dag.DagWalk;
import network.mycelium.ipfs.core.unixfs.FileBuilder;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.NodeEditor;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.names.Membership.Member;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.mfs.TreeEdit.Write;
import network.mycelium.ipfs.replication.mfs.TreeReplica;
import network.mycelium.ipfs.replication.mfs.TreeReplica.Change;
import network.mycelium.ipfs.replication.mfs.TreeVersion;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.ipfs.replication.sync.NameSync;
import network.mycelium.libp2p.multiformats.Cid;

/// The operations on the mutable file system, for commands and RPC. Thread-safe.
///
/// With `flush`, a change returns when another member has stored it. Without, it returns when it is durable here.
final class FileService {
    /// How a request waits.
    ///
    /// @param timeout for a block, and for progress of the other members
    record Wait(boolean flush, Duration timeout) {}

    /// Reads content that is protected from garbage collection meanwhile.
    interface Reader<T> {
        T read(Reading reading, Cid cid) throws IOException;
    }

    private final IpfsNode node;
    private final TreeReplica replica;
    private final Membership membership;

    FileService(IpfsNode node, TreeReplica replica, Membership membership) {
        this.node = node;
        this.replica = replica;
        this.membership = membership;
    }

    TreeReplica replica() {
        return replica;
    }

    /// Whether this node has a block.
    boolean has(Cid block) {
        return block.equals(TreeVersion.EMPTY.root()) || node.store().has(block);
    }

    /// Whether a source names content outside the file system. As in Kubo, such a path wins over an entry `/ipfs`.
    static boolean isContentPath(String path) {
        return path.startsWith("/ipfs/") || Names.isNamed(path);
    }

    /// Reads what is at a path of the file system, or at a path that starts with `/ipfs` or `/ipns`.
    <T> T read(String path, Duration timeout, Reader<T> reader) throws IOException {
        Workspace blocks = replica.open(timeout);
        try (var reading = new Reading(blocks, blocks::close)) {
            Cid cid = isContentPath(path) ? reading.find(node.path(path)) : find(MfsPath.parse(path), blocks);
            return reader.read(reading, cid);
        }
    }

    Stat stat(MfsPath path, Duration timeout) throws IOException {
        Workspace blocks = replica.open(timeout);
        try (var reading = new Reading(blocks, blocks::close)) {
            return reading.stat(find(path, blocks));
        }
    }

    private Cid find(MfsPath path, Workspace blocks) throws IOException {
        Optional<NameSync> sync = membership.sync();
        if (sync.isPresent()) {
            sync.get().catchUp();
        }
        return replica.find(path, blocks);
    }

    /// Writes a part of a file to a stream, which is opened only after the checks.
    void readFile(String path, long offset, OptionalLong count, Duration timeout, Output output) throws IOException {
        read(path, timeout, (reading, cid) -> {
            Stat stat = reading.stat(cid);
            if (stat.type() != Type.FILE) {
                throw new IOException(path + " was not a file");
            }
            if (offset > stat.size()) {
                throw new IOException("offset was past end of file (%d > %d)".formatted(offset, stat.size()));
            }
            long length = Math.min(count.orElse(Long.MAX_VALUE), stat.size() - offset);
            reading.read(cid, offset, offset + length, output.open(length));
            return cid;
        });
    }

    /// Where [#readFile] writes.
    interface Output {
        OutputStream open(long length) throws IOException;
    }

    /// The entries of a directory, or a file itself.
    static List<Item> list(Reading reading, Cid cid, String path) throws IOException {
        Stat stat = reading.stat(cid);
        return stat.isDirectory()
                ? reading.list(cid)
                : List.of(new Item(MfsPath.parse(path).name(), cid, stat.cumulative()));
    }

    void change(Wait wait, Change change) throws IOException {
        try (Workspace blocks = replica.open(wait.timeout())) {
            commit(blocks, wait, change);
        }
    }

    private void commit(Workspace blocks, Wait wait, Change change) throws IOException {
        Optional<Member> member = membership.forWrite();
        TreeVersion version = replica.change(blocks, change);
        member.ifPresent(it -> it.sync().changed());
        if (wait.flush() && member.isPresent()) {
            confirm(member.get(), version, wait.timeout());
        }
    }

    private void confirm(Member member, TreeVersion version, Duration timeout) throws IOException {
        try {
            member.sync().confirm(version.clock(), timeout.isZero() ? node.patience() : timeout);
        } catch (IOException e) {
            throw new IOException(
                    ("The change is stored only on this node: %s. It replicates when a member can store it;"
                                    + " `ipfs files flush` confirms that.")
                            .formatted(e.getMessage()),
                    e);
        }
    }

    /// Waits until another member has stored all changes so far.
    ///
    /// @return the CID at the path
    Cid flush(MfsPath path, Duration timeout) throws IOException {
        Optional<Member> member = membership.forWrite();
        Cid cid;
        try (Workspace blocks = replica.open(timeout)) {
            cid = replica.find(path, blocks);
        }
        if (member.isPresent()) {
            confirm(member.get(), replica.current(), timeout);
        }
        return cid;
    }

    /// Copies an entry, or content of the network, which is fetched first.
    void copy(String source, MfsPath destination, boolean parents, boolean force, Wait wait) throws IOException {
        MfsPath target = destination.target(
                MfsPath.parse(source.replaceFirst("^ipns://", "/ipns/")).name());
        if (isContentPath(source)) {
            read(source, wait.timeout(), (_, cid) -> {
                link(cid, target, parents, force, wait);
                return cid;
            });
        } else {
            change(wait, edit -> edit.copy(edit.cid(MfsPath.parse(source)), target, parents, force));
        }
    }

    void link(Cid content, MfsPath target, boolean parents, boolean force, Wait wait) throws IOException {
        try (Workspace blocks = replica.open(wait.timeout())) {
            new NodeEditor(blocks, blocks).entry(content);
            if (!node.store().pins().isKept(content)) {
                new DagWalk(blocks, _ -> {}, false).walk(content, DagWalk.Scope.ALL);
            }
            commit(blocks, wait, edit -> edit.copy(content, target, parents, force));
        }
    }

    /// Writes a stream into a file. The stream is stored first, so that a slow client delays no other change.
    void write(MfsPath path, InputStream content, OptionalLong count, Write how, Wait wait) throws IOException {
        try (Workspace blocks = replica.open(wait.timeout())) {
            var builder = new FileBuilder(Profile.V1_2025, blocks);
            long left = count.orElse(Long.MAX_VALUE);
            byte[] chunk = content.readNBytes((int) Math.min(left, Profile.V1_2025.chunk()));
            do {
                builder.add(chunk);
                left -= chunk.length;
                chunk = content.readNBytes((int) Math.min(left, Profile.V1_2025.chunk()));
            } while (chunk.length > 0);
            try (var reading = new Reading(blocks, () -> {});
                    InputStream stored = reading.open(builder.finish().cid())) {
                commit(blocks, wait, edit -> edit.write(path, stored, how, Instant.now()));
            }
        }
    }

    /// Reads permissions in octal notation.
    static Metadata mode(String octal) {
        if (!octal.matches("0*[0-7]{1,4}")) {
            throw new IllegalArgumentException(
                    "Invalid mode \"%s\": expected octal digits, as in 0644.".formatted(octal));
        }
        return new Metadata(OptionalInt.of(Integer.parseInt(octal, 8)), Optional.empty());
    }

    /// A modification time; the default is now.
    static Metadata time(OptionalLong seconds, long nanos) {
        Instant now = Instant.now();
        var time = seconds.isPresent()
                ? new Time(seconds.getAsLong(), Math.clamp(nanos, -1, Integer.MAX_VALUE))
                : new Time(now.getEpochSecond(), now.getNano());
        return new Metadata(OptionalInt.empty(), Optional.of(time));
    }
}
