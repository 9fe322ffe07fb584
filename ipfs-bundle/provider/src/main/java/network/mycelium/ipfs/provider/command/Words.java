package network.mycelium.ipfs.provider.command;

import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;

/// The argument types and file checks that the `ipfs` commands share.
final class Words {
    static final ValueType CONTENT = parsedBy((String text) ->
            Names.isNamed(text) ? text : ContentPath.parse(text).toString());
    static final ValueType CID = parsedBy((String text) -> cid(text));
    static final String CONTENT_HELP = "A CID, or a path below one: CID/NAME, /ipfs/CID/NAME or /ipns/KEY/NAME";

    private Words() {}

    static ContentPath path(Arguments a, IpfsNode node) throws IOException {
        return node.path(a.get("PATH", String.class));
    }

    static Cid cid(Arguments a) {
        return a.get("CID", Cid.class);
    }

    static Cid cid(String text) {
        ContentPath path = ContentPath.parse(text);
        if (!path.names().isEmpty()) {
            throw new UsageException("expected a CID, not a path: %s. `ipfs stat PATH` shows its CID.".formatted(path));
        }
        return path.root();
    }

    static Path existing(Arguments a, String name) throws IOException {
        Path file = a.path(name).normalize();
        if (!Files.exists(file)) {
            throw new IOException("%s does not exist on the node's host.".formatted(file));
        }
        return file;
    }

    static Path fresh(Arguments a, String name) throws IOException {
        Path file = a.path(name).normalize();
        if (Files.exists(file)) {
            throw new IOException("%s already exists. Choose another name, or move it.".formatted(file));
        }
        return file;
    }
}
