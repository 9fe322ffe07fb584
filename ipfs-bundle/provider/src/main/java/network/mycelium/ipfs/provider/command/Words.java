package network.mycelium.ipfs.provider.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.UsageException;

/// How the words of these commands are read.
final class Words {
    private Words() {}

    static ContentPath path(Arguments a, int i) {
        return a.word(i, ContentPath::parse);
    }

    static Cid cid(Arguments a, int i) {
        ContentPath path = path(a, i);
        if (!path.names().isEmpty()) {
            throw new UsageException("This takes a CID, not a path: %s. `ipfs stat PATH` tells it.".formatted(path));
        }
        return path.root();
    }

    /// A file or folder of the machine where the node runs.
    static Path existing(Arguments a, int i) throws IOException {
        Path file = a.path(i).normalize();
        if (!Files.exists(file)) {
            throw new IOException("There is no %s on the node's machine.".formatted(file));
        }
        return file;
    }

    static Path fresh(Arguments a, String name) throws IOException {
        Path file = a.path(name).normalize();
        if (Files.exists(file)) {
            throw new IOException("%s is there already. Give another name, or move it away.".formatted(file));
        }
        return file;
    }
}
