package network.mycelium.identity.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileSearch;
import network.mycelium.files.FileTrees;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.provider.compat.Format1Genesis;
import network.mycelium.identity.provider.membership.PendingJoin;
import network.mycelium.identity.provider.membership.Ticket;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// The directory with this node's state of its network. The node belongs to a network if and only if the genesis
/// document is there.
record NetworkDirectory(Path path) {
    private static final Logger LOG = System.getLogger(NetworkDirectory.class.getName());
    private static final String GENESIS = "genesis";
    /// The addresses of the node that admitted this one, one on each line.
    private static final String ISSUER = "issuer";

    void create() throws IOException {
        AtomicFiles.createFolders(path);
    }

    boolean hasGenesis() {
        return Files.exists(path.resolve(GENESIS));
    }

    boolean hasFormat1Genesis() throws IOException {
        return Format1Genesis.isIn(path.resolve(GENESIS));
    }

    /// @throws IOException also if this version does not support the network
    Document<Genesis> genesis() throws IOException {
        try {
            return Document.genesis(Files.readAllBytes(path.resolve(GENESIS)));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "%s: %s. `network leave` deletes that network's state."
                            .formatted(path.resolve(GENESIS), e.getMessage()),
                    e);
        }
    }

    void writeGenesis(byte[] genesis) throws IOException {
        AtomicFiles.writePrivate(path.resolve(GENESIS), genesis);
    }

    void deleteGenesis() throws IOException {
        Files.deleteIfExists(path.resolve(GENESIS));
    }

    Map<PeerId, List<Multiaddr>> issuer() throws IOException {
        Path file = path.resolve(ISSUER);
        Map<PeerId, List<Multiaddr>> found = new HashMap<>();
        if (Files.exists(file)) {
            for (String line : new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] words = line.split(" ", 2);
                try {
                    found.computeIfAbsent(PeerId.parse(words[0]), peer -> new ArrayList<>())
                            .add(Multiaddr.parse(words[1]));
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    LOG.log(Level.WARNING, "a line of {0} is dropped: {1}", file, e.getMessage());
                }
            }
        }
        return found;
    }

    void writeIssuer(Ticket ticket) throws IOException {
        String lines = ticket.addresses().stream()
                .map(address -> "%s %s\n".formatted(ticket.issuer(), address.withoutPeer()))
                .collect(Collectors.joining());
        AtomicFiles.writePrivate(path.resolve(ISSUER), lines.getBytes(StandardCharsets.UTF_8));
    }

    PendingJoin pendingJoin() {
        return new PendingJoin(path);
    }

    /// Deletes the directory and its content. A node that moves to another network keeps its audit log.
    void clear() throws IdentityException {
        if (!Files.exists(path)) {
            return;
        }
        try {
            if (pendingJoin().exists()) {
                for (Path entry : FileSearch.find(path, 1, (file, _) -> !file.equals(path))
                        .reversed()) {
                    if (!entry.getFileName().toString().startsWith("audit.log")) {
                        FileTrees.delete(entry);
                    }
                }
            } else {
                FileTrees.delete(path);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    IdentityException failure(IOException e) {
        return new IdentityException(Kind.STORAGE, "%s cannot be used: %s".formatted(path, e), e);
    }
}
