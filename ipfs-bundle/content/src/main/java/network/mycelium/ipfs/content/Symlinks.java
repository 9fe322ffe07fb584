package network.mycelium.ipfs.content;

/// Which symlinks of a tree are written. None is ever followed while the tree is written.
public enum Symlinks {
    /// Only those that stay inside the tree.
    INSIDE,
    /// Also those that lead out of it, as a backup of a root file system has them.
    ALL
}
