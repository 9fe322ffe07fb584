package network.mycelium.spores.provider.latent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.Evidence;
import network.mycelium.spores.core.latent.Exchange;
import network.mycelium.spores.core.latent.LatentRecords;
import network.mycelium.spores.core.latent.Outcome;
import network.mycelium.spores.core.latent.SignedRecord;
import network.mycelium.spores.core.latent.UnverifiedRecord;

/// The records that this node keeps, and who was caught telling what cannot be. Thread-safe.
public final class KeptRecords {
    /// What was found, beyond which the oldest goes.
    static final int MAX_EVIDENCE = 100;

    private static final Logger LOG = System.getLogger(KeptRecords.class.getName());

    /// What became of one member's record.
    ///
    /// @param record empty if it ended
    /// @param from who told it; this node if it is its own
    record Change(PeerId author, Optional<SignedRecord> record, PeerId from) {}

    /// Something that was found.
    ///
    /// @param at in milliseconds since 1970
    public record Found(long at, Evidence evidence) {}

    private final PeerId self;
    private final Members members;
    private final LatentRecords records;
    private final Exchange exchange;
    private final InstantSource clock;
    private final Consumer<List<Change>> changed;
    private final Deque<Found> evidence = new ArrayDeque<>();
    private Consumer<Evidence> witness = found -> {};
    private long lastRead;
    private long lastWrite;

    /// @param changed told of what is new, by one thread at a time
    KeptRecords(int max, Envelopes envelopes, Members members, InstantSource clock, Consumer<List<Change>> changed) {
        this.self = envelopes.self();
        this.members = members;
        this.records = new LatentRecords(max, envelopes, members);
        this.exchange = new Exchange(records);
        this.clock = clock;
        this.changed = changed;
    }

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /// The time by the other members' clocks, so that a wrong local clock does not make their records look
    /// invalid.
    long clock() {
        return clock.millis() - members.ahead().toMillis();
    }

    /// @return how many were new
    synchronized int take(Collection<UnverifiedRecord> told, PeerId from) {
        List<Change> news = new ArrayList<>();
        for (UnverifiedRecord one : told) {
            switch (records.offer(one, from, now(), clock())) {
                case Outcome.News(SignedRecord record) -> {
                    news.add(new Change(record.author(), Optional.of(record), from));
                    lastWrite = from.equals(self) ? lastWrite : clock();
                }
                case Outcome.Tampered(Evidence found) -> note(found);
                case Outcome.Nothing() -> {}
            }
        }
        if (!news.isEmpty()) {
            changed.accept(news);
        }
        return news.size();
    }

    private void note(Evidence found) {
        LOG.log(Level.WARNING, "invalid latent record from {0}: {1}", found.against(), found.why());
        witness.accept(found);
        evidence.addFirst(new Found(clock(), found));
        if (evidence.size() > MAX_EVIDENCE) {
            evidence.removeLast();
        }
    }

    /// @param told of what is found from now on; it must not block
    synchronized void witness(Consumer<Evidence> told) {
        witness = told;
    }

    /// Those of members that are heard stand, others end in time.
    synchronized void refresh(Collection<PeerId> living) {
        List<Change> ended = records.refresh(living, now()).stream()
                .map(author -> new Change(author, Optional.empty(), self))
                .toList();
        if (!ended.isEmpty()) {
            changed.accept(ended);
        }
    }

    /// Goes through all; what changes meanwhile is told after.
    synchronized void each(Consumer<SignedRecord> reader) {
        records.all().forEach(reader);
    }

    /// A step of an exchange with a neighbour.
    synchronized <T> T exchange(Function<Exchange, T> step) {
        return step.apply(exchange);
    }

    synchronized void wasRead() {
        lastRead = clock();
    }

    synchronized long lastRead() {
        return lastRead;
    }

    synchronized long lastWrite() {
        return lastWrite;
    }

    public synchronized Optional<SignedRecord> get(PeerId author) {
        return records.get(author);
    }

    public synchronized List<SignedRecord> all() {
        return records.all();
    }

    /// The newest first.
    public synchronized List<Found> evidence() {
        return List.copyOf(evidence);
    }

    /// How often each was caught.
    synchronized Map<PeerId, Integer> caught() {
        Map<PeerId, Integer> times = new HashMap<>();
        evidence.forEach(found -> times.merge(found.evidence().against(), 1, Integer::sum));
        return times;
    }
}
