package network.mycelium.ipfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.osgi.annotation.versioning.ProviderType;

/// Adds and pins content for one holder. Content stays while any holder or operator pins it.
///
/// Each pin is durable when its call returns, which costs one disk sync. Pinning a CID again has no effect.
/// Thread-safe.
///
/// @since 1.4
@ProviderType
public interface ContentHolder {
    /// Adds and pins a file.
    ///
    /// @param content read to its end; the caller closes it
    Cid add(InputStream content) throws IOException;

    /// Adds and pins a file or a directory tree, with hidden files and without permissions or times. Symbolic links
    /// below the path are stored as links.
    ///
    /// @throws IOException also if a file changes meanwhile; nothing is pinned then
    Cid add(Path path) throws IOException;

    /// Adds and pins a directory of existing content, which it fetches if necessary.
    ///
    /// @param entries files and directories by their names
    Cid addDirectory(Map<String, Cid> entries) throws IOException;

    /// Adds one block of at most 2 MiB under its SHA-256, and pins it with all that it links to.
    Cid addBlock(Multicodec codec, byte[] block) throws IOException;

    /// Fetches and pins all that a CID leads to.
    void pin(Cid root) throws IOException;

    /// Removes one pin of this holder.
    ///
    /// @return whether it existed
    boolean unpin(Cid root) throws IOException;

    /// Removes all pins of this holder. It reads all pins of the node, so prefer [#unpin] in a loop over tasks.
    void release() throws IOException;
}
