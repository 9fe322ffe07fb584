package network.mycelium.bft.provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.libp2p.PeerId;

/// The file that marks a home which came back from a backup or a disk snapshot.
final class RestoreMark {
    private RestoreMark() {}

    /// Another hash for each such event. A line `rollback TIME PEER` concerns only that key: it is written while the
    /// node runs, so the key may have been rotated before the line is first read.
    static Optional<Hash> read(Path file, PeerId self) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        String text = new String(Files.readAllBytes(file), ISO_8859_1);
        String own = text.replaceAll("(?m)^rollback \\S+ (?!" + self + "\n)\\S+\n", "");
        return own.isEmpty() && !text.isEmpty() ? Optional.empty() : Optional.of(Hash.sha256(own.getBytes(ISO_8859_1)));
    }
}
