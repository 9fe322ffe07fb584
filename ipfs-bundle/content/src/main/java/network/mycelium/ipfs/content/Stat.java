package network.mycelium.ipfs.content;

import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;

/// What a file, directory or symlink is, as its first block says.
///
/// @param type FILE, DIRECTORY or SYMLINK; a directory as a trie is HAMT_SHARD
/// @param size bytes of a file's content; 0 for all else
/// @param cumulative bytes of all its blocks, each counted as often as it is linked, as its author declares
/// @param links how many blocks its first one links to
/// @param mode permissions, if they were kept
/// @param modified when it was changed last, if that was kept
public record Stat(
        Cid cid, Type type, long size, long cumulative, int links, OptionalInt mode, Optional<Time> modified) {
    public boolean isDirectory() {
        return type == Type.DIRECTORY || type == Type.HAMT_SHARD;
    }
}
