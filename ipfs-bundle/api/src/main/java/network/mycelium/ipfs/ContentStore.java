package network.mycelium.ipfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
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

    /// @return whether it was pinned
    boolean unpin(Cid root) throws IOException;
}
