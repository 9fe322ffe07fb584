package network.mycelium.ipfs.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;

/// Stores what is public: as signed statements in a network, and in a file on a node without one. Thread-safe.
final class PublicationMarks {
    /// The kind of the statements. Their key is the path.
    static final String KIND = "ipfs-public";

    private static final Logger LOG = System.getLogger(PublicationMarks.class.getName());
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final byte[] BODY = "public".getBytes(UTF_8);

    private final Path file;
    private final BooleanSupplier isInNetwork;
    private final Supplier<Optional<Statements>> statements;

    PublicationMarks(Path file, BooleanSupplier isInNetwork, Supplier<Optional<Statements>> statements) {
        this.file = file;
        this.isInNetwork = isInNetwork;
        this.statements = statements;
    }

    /// @return empty while the network's statements are not loaded
    Optional<Set<Publication>> all() throws IOException {
        if (!isInNetwork.getAsBoolean()) {
            return Optional.of(parse(lines()));
        }
        return statements
                .get()
                .map(signed -> parse(signed.of(KIND).stream()
                        .filter(statement -> Arrays.equals(statement.body(), BODY))
                        .map(Statement::key)
                        .toList()));
    }

    private List<String> lines() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private static Set<Publication> parse(List<String> paths) {
        Set<Publication> all = new LinkedHashSet<>();
        for (String path : paths) {
            try {
                all.add(Publication.parse(path));
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "An invalid publication is ignored: {0}", e.getMessage());
            }
        }
        return all;
    }

    /// Adds or removes a mark.
    ///
    /// @return what to tell the caller if the change waits for more signatures
    Optional<String> set(Publication what, boolean isPublic) throws IOException, IdentityException {
        if (!isInNetwork.getAsBoolean()) {
            write(what, isPublic);
            return Optional.empty();
        }
        Statements signed = NetworkIdentity.needed(statements.get().orElse(null));
        signed.publish(KIND, what.path(), isPublic ? BODY : new byte[0], isPublic ? FOREVER : Duration.ofSeconds(1));
        return signed.waits(KIND, what.path()) ? Optional.of(signed.told(KIND, what.path())) : Optional.empty();
    }

    private synchronized void write(Publication what, boolean isPublic) throws IOException {
        Set<String> paths = new TreeSet<>(lines());
        paths.remove(what.path());
        if (isPublic) {
            paths.add(what.path());
        }
        AtomicFiles.createFolders(file.getParent());
        AtomicFiles.write(file, paths.stream().map(path -> path + "\n").collect(Collectors.joining()));
    }
}
