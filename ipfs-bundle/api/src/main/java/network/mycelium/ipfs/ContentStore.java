package network.mycelium.ipfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// Content-addressed files, stored on this node or fetched from peers. A thread-safe service. Calls block on the disk
/// and the network; interrupt the thread to cancel them.
@ProviderType
public interface ContentStore {
    /// Keeps a file, pinned. It is on the disk when this returns.
    ///
    /// @param content read to its end; the caller closes it
    /// @return its CID, the same as on every node
    /// @throws IOException if there is no room, or the content cannot be read
    Cid add(InputStream content) throws IOException;

    /// Opens a file, from a path such as `/ipfs/CID/folder/file`. What is not here comes from others as it is read.
    ///
    /// @throws IOException if there is none, or nobody has it
    InputStream open(String path) throws IOException;

    /// Writes a file or a directory tree to this host, completely or not at all. Symbolic links that lead out of it
    /// are skipped.
    ///
    /// @param path as for [#open]
    /// @param target where nothing is yet
    void writeTo(String path, Path target) throws IOException;

    /// Fetches all that a CID leads to, and keeps it until it is unpinned.
    void pin(Cid root) throws IOException;

    /// As [#pin(Cid)], with a name that `ipfs pin ls` shows. A CID has one pin, so this replaces its name.
    ///
    /// @param name at most 255 characters
    /// @since 1.6
    default void pin(Cid root, String name) throws IOException {
        pin(root);
    }

    /// Removes the pin that [#add], [#pin] or an operator created. The pins of [holders][#holder] stay.
    ///
    /// @return whether it was pinned
    boolean unpin(Cid root) throws IOException;

    /// The pins of one user of this store, such as a job. They are independent of all other pins.
    ///
    /// @param name 1 to 200 characters. Start it with the component's name, as in `jobs/ID`
    /// @throws IllegalArgumentException if the name is empty or too long
    /// @since 1.4
    ContentHolder holder(String name);

    /// The names with this prefix of the holders that have pins, in order. It reads all pins.
    ///
    /// @since 1.4
    List<String> holders(String prefix) throws IOException;

    /// Reads one block, from a peer if necessary.
    ///
    /// @since 1.4
    byte[] block(Cid cid) throws IOException;

    /// Whether this node stores a block. The blocks below it may be missing.
    ///
    /// @since 1.4
    default boolean has(Cid block) {
        return false;
    }

    /// A file, directory or symbolic link.
    ///
    /// @param name the last part of its path
    /// @param bytes a file's length; for a directory, the size of all blocks below it as its author declares
    /// @since 1.4
    record Entry(String name, Cid cid, Type type, long bytes) {
        public enum Type {
            FILE,
            DIRECTORY,
            SYMLINK
        }
    }

    /// Describes what a path leads to.
    ///
    /// @param path as for [#open]
    /// @since 1.4
    Entry stat(String path) throws IOException;

    /// The entries of a directory, ordered by name.
    ///
    /// @param path as for [#open]
    /// @since 1.4
    List<Entry> list(String path) throws IOException;

    /// The CID that [ContentHolder#add(Path)] would return. It stores nothing.
    ///
    /// @since 1.4
    Cid cidOf(Path path) throws IOException;
}
