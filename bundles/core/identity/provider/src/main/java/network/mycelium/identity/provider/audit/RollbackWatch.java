package network.mycelium.identity.provider.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Notices that this node's whole disk went back in time, which nothing on that disk shows. The node stores a counter,
/// its *generation*, and then signs it with its audit head. After a start it asks the members: if one has heard a
/// higher generation, the disk is an older copy. The node then marks its home as `restore` does. Thread-safe.
public final class RollbackWatch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(RollbackWatch.class.getName());

    /// As often as members store the heads.
    private static final Duration PERIOD = Duration.ofMinutes(10);

    /// For more members to connect after the first sync.
    private static final Duration SETTLE = Duration.ofSeconds(3);

    private final Path file;
    private final Path restored;
    private final PeerId self;
    private final AuditLog log;
    private final AuditHeads heads;
    private final AuditCheck check;
    private final InstantSource clock;
    private final ControlLoop loop = ControlLoop.adaptive("rollback watch", PERIOD, this::pass);

    private volatile boolean synced;
    private volatile boolean compared;
    private volatile Optional<Instant> noticed = Optional.empty();

    /// Used by the loop only.
    private long generation;

    /// @param directory of the network, below `state`
    public RollbackWatch(
            Path directory, PeerId self, AuditLog log, AuditHeads heads, AuditCheck check, InstantSource clock) {
        this.file = directory.resolve("generation");
        this.restored = directory.resolveSibling("restored");
        this.self = self;
        this.log = log;
        this.heads = heads;
        this.check = check;
        this.clock = clock;
    }

    public void start() {
        loop.start();
    }

    /// This node has synced with a member.
    public void synced() {
        if (!synced) {
            synced = true;
            loop.wakeAfter(SETTLE);
        }
    }

    /// When this process found that its disk went back in time.
    public Optional<Instant> noticed() {
        return noticed;
    }

    private Duration pass() throws IOException {
        if (!synced) {
            return ControlLoop.UNTIL_WOKEN;
        }
        if (!compared) {
            compare();
            compared = true;
        }
        AtomicFiles.writePrivate(file, Long.toString(++generation).getBytes(US_ASCII));
        heads.generation(generation);
        return PERIOD;
    }

    private void compare() throws IOException {
        OptionalLong stored = stored();
        long heard = check.generation().orElse(0);
        generation = Math.max(stored.orElse(0), heard);
        if (stored.isPresent() && heard > stored.getAsLong()) {
            mark(stored.getAsLong(), heard);
        }
    }

    /// Empty for a new member, which may have had this key in an earlier membership.
    private OptionalLong stored() throws IOException {
        if (Files.notExists(file)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(new String(Files.readAllBytes(file), US_ASCII).strip()));
        } catch (NumberFormatException e) {
            LOG.log(Level.WARNING, "{0} is damaged, and is written again: {1}", file, e.getMessage());
            return OptionalLong.empty();
        }
    }

    private void mark(long stored, long heard) throws IOException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        String before = Files.exists(restored) ? new String(Files.readAllBytes(restored), ISO_8859_1) : "";
        // First, so that the rest of the file stays as it is.
        AtomicFiles.writePrivate(
                restored, "rollback %s %s\n%s".formatted(now, self, before).getBytes(ISO_8859_1));
        noticed = Optional.of(now);
        LOG.log(
                Level.WARNING,
                "this node''s disk went back in time, or is a copy: it has generation {0}, and a member has heard {1}."
                        + " Replicated data is fetched again; what only this disk had since then is lost",
                stored,
                heard);
        try {
            log.append(now, "rollback", "the disk went back from generation %d to %d".formatted(heard, stored));
        } catch (IdentityException e) {
            LOG.log(Level.WARNING, e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
