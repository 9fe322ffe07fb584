package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;

/// Where `add --to-files` links what it added.
public interface MfsTarget {
    /// For a node without a mutable file system.
    MfsTarget NONE = (cid, path, name) -> {
        throw new HttpException(400, "this node does not offer the option to-files of add");
    };

    /// Links content, whose blocks are stored, at a path of the mutable file system.
    ///
    /// @param path if it ends with `/`, the directory in which the entry gets `name`
    void copy(Cid cid, String path, String name) throws IOException;
}
