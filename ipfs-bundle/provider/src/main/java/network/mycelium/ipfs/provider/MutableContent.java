package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.util.List;
import network.mycelium.ipfs.gateway.Extensions;
import network.mycelium.libp2p.multiformats.Cid;

/// What the other parts of the component need of IPNS names and the mutable file system. Thread-safe.
public interface MutableContent {
    /// The root directory of the file system.
    Cid root() throws IOException;

    /// The names with a valid record.
    List<String> published();

    /// Links added content into the file system, and waits until another member has stored it.
    ///
    /// @param path if it ends with a slash, the directory for an entry with this name
    void addToFiles(Cid content, String path, String name) throws IOException;

    /// The name resolver and the endpoints for the gateway and the RPC API.
    Extensions extensions();
}
