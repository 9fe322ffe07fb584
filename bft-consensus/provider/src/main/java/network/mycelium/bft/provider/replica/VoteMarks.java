package network.mycelium.bft.provider.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.Log;

/// The epochs in which a key of this node may have voted. The file lies in `state/`, beside the key and apart from the
/// journals, so that it survives their loss. One line a mark: the hash of an epoch or a backup, a space, and the key.
///
/// Thread-safe. Methods throw [UncheckedIOException] if the file cannot be read or written.
public final class VoteMarks {
    private final Path file;
    private final List<String> marks = new ArrayList<>();

    /// @throws IllegalArgumentException if the file is damaged
    public VoteMarks(Path file) {
        this.file = file;
        if (Files.notExists(file)) {
            return;
        }
        try {
            marks.addAll(Files.readAllLines(file, ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException("%s cannot be read: %s".formatted(file, e), e);
        }
        if (marks.isEmpty() || !marks.stream().allMatch(line -> line.matches("[0-9a-f]{64} [0-9a-f]{64}"))) {
            throw new IllegalArgumentException(
                    "%s is damaged; run `network rotate-key`, then delete the file".formatted(file));
        }
    }

    /// Takes over the marks that earlier versions kept in a log beside the journals.
    public synchronized void migrate(Log old) {
        old.records()
                .map(HexFormat.of()::formatHex)
                .forEach(hex -> add(hex.substring(0, 2 * Hash.SIZE) + " " + hex.substring(2 * Hash.SIZE)));
    }

    private static String line(Hash subject, Key key) {
        return subject + " " + key.point();
    }

    synchronized boolean has(Hash subject, Key key) {
        return marks.contains(line(subject, key));
    }

    /// Whether any key has a mark for it.
    synchronized boolean has(Hash subject) {
        return marks.stream().anyMatch(line -> line.startsWith(subject.toString()));
    }

    /// The mark is on the disk when this returns.
    synchronized void add(Hash subject, Key key) {
        add(line(subject, key));
    }

    private void add(String line) {
        if (marks.contains(line)) {
            return;
        }
        List<String> all = new ArrayList<>(marks);
        all.add(line);
        try {
            AtomicFiles.createFolders(file.getParent());
            AtomicFiles.write(file, String.join("\n", all) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("%s cannot be written: %s".formatted(file, e), e);
        }
        marks.add(line);
    }
}
