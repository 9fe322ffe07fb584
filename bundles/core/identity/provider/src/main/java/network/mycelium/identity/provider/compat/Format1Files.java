package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.DocumentFile;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.libp2p.Envelopes;

/// The directory `state/network` of a node of format 1: reads it, and replaces it by that of the new network.
///
/// The genesis document is replaced last. Until then the node is of format 1, and a crash repeats all steps.
final class Format1Files {
    private static final Logger LOG = System.getLogger(Format1Files.class.getName());

    private static final String GENESIS = "genesis";
    private static final String STATEMENTS = "statements";
    private static final String ROTATION = "rotation";
    private static final String AUDIT = "audit.log";
    private static final String KEPT = ".format1";

    private final Path directory;
    private final Envelopes envelopes;
    private final List<String> damage = new ArrayList<>();

    Format1Files(Path directory, Envelopes envelopes) {
        this.directory = directory;
        this.envelopes = envelopes;
    }

    Format1Book read() throws IOException {
        var book = new Format1Book(Format1Genesis.read(directory.resolve(GENESIS)));
        List<byte[]> records = new DocumentFile(directory.resolve(STATEMENTS), Format1Statement.MAX_SIZE).read();
        List<Format1Statement> statements = verified(records);
        if (statements.size() < records.size() || Files.exists(directory.resolve(STATEMENTS + ".damaged"))) {
            damage.add(
                    "damaged records of %s, unless another member has them".formatted(directory.resolve(STATEMENTS)));
        }
        // A key change that was cut short counts if the node has the new key.
        verified(List.of(original(ROTATION))).stream()
                .filter(s -> s.is(Format1Statement.ROTATION) && s.nextKey().equals(envelopes.self()))
                .forEach(statements::add);
        book.addAll(statements);
        return book;
    }

    /// What [#read] could not read.
    List<String> damage() {
        return List.copyOf(damage);
    }

    /// Those that are intact and correctly signed.
    List<Format1Statement> verified(List<byte[]> records) {
        List<Format1Statement> statements = new ArrayList<>();
        for (byte[] bytes : records) {
            try {
                statements.add(Format1Statement.parse(envelopes, bytes));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.DEBUG, "a statement of format 1 is skipped: {0}", e.getMessage());
            }
        }
        return statements;
    }

    /// A file as format 1 left it, also after an interrupted upgrade; empty if there was none.
    private byte[] original(String name) throws IOException {
        Path kept = directory.resolve(name + KEPT);
        Path file = Files.exists(kept) ? kept : directory.resolve(name);
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    /// @param next a succession that was verified or signed here
    void replace(Format1Book book, UpgradeMessage next, Instant now) throws IOException, IdentityException {
        for (String name : List.of(GENESIS, AUDIT, "tickets", ROTATION)) {
            AtomicFiles.writePrivate(directory.resolve(name + KEPT), original(name));
            if (!name.equals(GENESIS)) {
                AtomicFiles.delete(directory.resolve(name));
            }
        }
        convertAudit(
                now,
                "from network %s of format 1 to %s".formatted(book.genesis().id(), Hash.sha256(next.genesis())));
        var signer = new SignerFile(directory.resolve("signer"));
        signer.set(signer.memory()
                .ended(book.endedKeys().stream()
                        .flatMap(key -> FirstCharter.key(key).stream())
                        .toList()));
        NetworkDocuments.keep(directory, next.items(), Optional.empty(), now.toEpochMilli());
        AtomicFiles.writePrivate(
                directory.resolve(Succession.FILE),
                next.with(next.succession(), new byte[0], List.of()).toBytes());
        AtomicFiles.writePrivate(directory.resolve(GENESIS), next.genesis());
        LOG.log(
                Level.INFO,
                "migrated the network {0} from format 1; the old files are {1} and *{2} in {3}",
                book.genesis().name(),
                STATEMENTS,
                KEPT,
                directory);
    }

    /// Copies the entries up to the first that breaks the hash chain: a new hash would vouch for a changed line.
    private void convertAudit(Instant now, String upgrade) throws IOException, IdentityException {
        try (var leftovers = Files.newDirectoryStream(directory, AUDIT + ".[0-9]")) {
            for (Path file : leftovers) {
                AtomicFiles.delete(file);
            }
        }
        var log = new AuditLog(directory.resolve(AUDIT));
        List<String> lines =
                new String(original(AUDIT), StandardCharsets.UTF_8).lines().toList();
        String hash = "0".repeat(64);
        int copied = 0;
        for (String line : lines) {
            String[] parts = line.split("\t", -1);
            Optional<Instant> time = parts.length == 5 ? time(parts[1]) : Optional.empty();
            if (time.isEmpty() || !parts[4].equals(chained(hash, line))) {
                break;
            }
            log.append(time.get(), parts[2], parts[3]);
            hash = parts[4];
            copied++;
        }
        String rest =
                copied == lines.size() ? "" : "; %s%s is damaged from line %d on".formatted(AUDIT, KEPT, copied + 1);
        log.append(now, "upgrade", upgrade + rest);
    }

    private static String chained(String before, String line) {
        String text = before + "\n" + line.substring(0, line.lastIndexOf('\t'));
        return Hash.sha256(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
