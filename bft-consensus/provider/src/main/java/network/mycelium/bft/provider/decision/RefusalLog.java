package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Event.Closed;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageException;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The votes that this node saw end without a yes. The ledger keeps only their hashes, so each node keeps the rest for
/// its operators. Thread-safe.
public final class RefusalLog {
    /// Of the entries that are kept; the oldest are dropped.
    public static final int MAX_BYTES = 2 << 20;
    /// A log frees its space by whole files.
    public static final Log.Options OPTIONS = new Log.Options(32L << 20);

    private static final Logger LOG = System.getLogger(RefusalLog.class.getName());

    /// @param no the validators that refused it; none if another statement about the same was accepted
    /// @param objections why this node could not sign it
    public record Refusal(
            Document<StatementDocument> statement,
            Instant time,
            List<Key> proposers,
            List<Key> no,
            List<String> objections) {
        private byte[] toBytes() {
            var out = new ProtoWriter().bytes(1, statement.bytes()).varint(2, time.toEpochMilli());
            proposers.forEach(key -> out.bytes(3, key.message()));
            no.forEach(key -> out.bytes(4, key.message()));
            objections.forEach(text -> out.text(5, text));
            return out.toBytes();
        }

        private static Refusal parse(byte[] bytes) {
            byte[] statement = {};
            long time = 0;
            List<Key> proposers = new ArrayList<>();
            List<Key> no = new ArrayList<>();
            List<String> objections = new ArrayList<>();
            var in = new ProtoReader(bytes);
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> statement = in.bytes();
                    case 2 -> time = in.varint();
                    case 3 -> proposers.add(Key.of(in.bytes()));
                    case 4 -> no.add(Key.of(in.bytes()));
                    case 5 -> objections.add(in.utf8());
                    default -> {}
                }
            }
            return new Refusal(Document.statement(statement), Instant.ofEpochMilli(time), proposers, no, objections);
        }
    }

    /// Why this node would not sign a statement.
    public interface Objections {
        List<String> to(Document<StatementDocument> statement);
    }

    private final Log log;
    private final Queue<Closed> unwritten = new ConcurrentLinkedQueue<>();
    private final Deque<Refusal> kept = new ArrayDeque<>();
    private long bytes;

    public RefusalLog(Log log) {
        this.log = log;
        try {
            log.records().map(Refusal::parse).forEach(this::keep);
        } catch (StorageException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the end of the list of refused proposals is lost: {0}", e.getMessage());
            log.truncateFrom(log.first() + kept.size());
        }
    }

    private void keep(Refusal refusal) {
        kept.add(refusal);
        bytes += refusal.toBytes().length;
    }

    /// Notes what the last blocks closed, without waiting for the disk.
    public void changed(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Closed closed && !isReissued(closed)) {
                unwritten.add(closed);
            }
        }
    }

    /// Whether its content was accepted after all, under a later charter.
    private static boolean isReissued(Closed closed) {
        byte[] body = closed.open().statement().content().body();
        return closed.winner()
                .filter(winner -> Arrays.equals(winner.content().body(), body))
                .isPresent();
    }

    /// Writes what was noted.
    public synchronized void flush(OpenVotes votes, Objections objections, Instant now) {
        for (Closed closed; (closed = unwritten.poll()) != null; ) {
            Document<StatementDocument> statement = closed.open().statement();
            // Blocks are replayed after a restart, and an original ends with its successor.
            if (!has(statement)
                    && votes.successor(statement.hash()).filter(this::has).isEmpty()) {
                boolean refused = closed.winner().isEmpty();
                append(new Refusal(
                        statement,
                        now,
                        votes.proposers(closed.open()),
                        refused ? List.copyOf(closed.open().no()) : List.of(),
                        refused ? objections.to(statement) : List.of()));
            }
        }
    }

    private boolean has(Document<StatementDocument> statement) {
        return kept.stream().anyMatch(one -> one.statement().equals(statement));
    }

    private void append(Refusal refusal) {
        log.append(refusal.toBytes());
        keep(refusal);
        while (bytes > MAX_BYTES) {
            bytes -= kept.remove().toBytes().length;
        }
        if (log.next() - kept.size() > log.first()) {
            log.truncateBefore(log.next() - kept.size());
        }
    }

    /// The latest first.
    public synchronized List<Refusal> all() {
        return List.copyOf(kept).reversed();
    }

    /// How many older entries were dropped.
    public long dropped() {
        return log.first() - 1;
    }
}
