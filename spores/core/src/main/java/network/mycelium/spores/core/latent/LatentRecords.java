package network.mycelium.spores.core.latent;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.Evidence.Kind;
import network.mycelium.support.records.SignedRecords;
import network.mycelium.support.records.SignedRecords.Verdict;

/// The latent records that a node keeps. One thread at a time; times are milliseconds of a clock that never
/// goes back, but for the one that is compared with what others say.
public final class LatentRecords {
    /// How long a record outlives its member.
    public static final long TTL = 300_000;

    /// How far the clocks of honest members may be apart.
    static final long CLOCKS = 300_000;
    /// After so many records that cannot be, the sender is not listened to for as long as a record lives.
    static final int MAX_FORGED = 32;

    /// Of a record with its author's key and signature.
    private static final int MAX_ENVELOPE = RecordCodec.MAX_SIZE + 1024;

    static final long SECOND = 1000;
    private static final double CHANGES_PER_SECOND = 0.5;
    /// More updates than an honest member makes in [#TTL], because this node may have been paused that long.
    private static final int BURST = 100;

    private record Forger(int times, long since) {}

    private final int max;
    private final Envelopes envelopes;
    private final Predicate<PeerId> members;
    /// A member's first record is not one of the updates.
    private final SignedRecords<PeerId, PeerId, SignedRecord> kept =
            new SignedRecords<PeerId, PeerId, SignedRecord>().limitRate(CHANGES_PER_SECOND, 1 + BURST);
    /// When each member's record expires.
    private final Map<PeerId, Long> until = new HashMap<>();

    private final Map<PeerId, Forger> forgers = new HashMap<>();

    /// @param max how many records are kept at most
    /// @param members who belongs to the network now
    public LatentRecords(int max, Envelopes envelopes, Predicate<PeerId> members) {
        this.max = max;
        this.envelopes = envelopes;
        this.members = members;
    }

    /// @param from who tells it, a member
    /// @param clock this node's, in milliseconds since 1970
    public Outcome offer(UnverifiedRecord told, PeerId from, long now, long clock) {
        PeerId author = told.author();
        SignedRecord before = kept.get(author).orElse(null);
        boolean same = before != null && Arrays.equals(before.envelope(), told.envelope());
        if (same || !members.test(author) || isForger(from, now) || !hasRoom(author)) {
            return new Outcome.Nothing();
        }
        if (told.envelope().length > MAX_ENVELOPE) {
            return forged(told, from, now);
        }
        LatentRecord record;
        try {
            Envelopes.Opened opened = envelopes.open(SignedRecord.DOMAIN, told.envelope());
            if (!opened.signer().equals(author)) {
                return forged(told, from, now);
            }
            record = RecordCodec.decode(opened.payload());
        } catch (IllegalArgumentException e) {
            return forged(told, from, now);
        }
        var signed = SignedRecord.of(author, told.envelope(), record);
        String impossible = record.overLimits();
        if (!impossible.isEmpty()) {
            return refused(Kind.CONTRADICTION, from, now, "over the limit: " + impossible, signed);
        }
        if (!record.presence().isConsistent()) {
            return refused(Kind.CONTRADICTION, from, now, "its uptime history is inconsistent", signed);
        }
        long latest = Math.max(record.said(), Math.max(record.lastRead(), record.lastWrite()));
        if (latest > clock + CLOCKS || latest > record.said()) {
            return refused(Kind.TIME, from, now, "its timestamp is in the future", signed);
        }
        return merged(signed, before, now, clock, Math.clamp(told.life() * SECOND, 0, TTL));
    }

    private Outcome merged(SignedRecord told, SignedRecord old, long now, long clock, long life) {
        if (old == null && life == 0) {
            return new Outcome.Nothing();
        }
        Verdict verdict = kept.admit(told, SignedRecords.UNLIMITED, now);
        if (verdict == Verdict.TOO_FREQUENT) {
            return old == null
                    ? new Outcome.Nothing()
                    : tampered(Kind.PATTERN, told.author(), "it exceeds the update rate limit", old, told);
        }
        if (verdict == Verdict.NEW) {
            kept.put(told);
            until.merge(told.author(), now + life, Math::max);
        }
        if (kept.keys().size() > max) {
            remove(kept.keys().last()::equals);
        }
        return old == null ? new Outcome.News(told) : compared(old, told, clock);
    }

    private List<PeerId> remove(Predicate<PeerId> authors) {
        List<PeerId> removed = kept.removeIf(one -> authors.test(one.author())).stream()
                .map(SignedRecord::author)
                .toList();
        removed.forEach(until::remove);
        return removed;
    }

    /// Two records of one member, both genuine: the higher one counts whatever this finds.
    private static Outcome compared(SignedRecord old, SignedRecord told, long clock) {
        long order = told.record().number() - old.record().number();
        // A clock that was far ahead, its author's or this node's, may be put right.
        boolean corrected = old.record().said() > clock + CLOCKS;
        long time = corrected ? 0 : told.record().said() - old.record().said();
        if (order == 0) {
            return tampered(
                    Kind.CONTRADICTION,
                    told.author(),
                    "two different records have the same sequence number",
                    old,
                    told);
        }
        if (order > 0 ? time < 0 : time > 0) {
            return tampered(Kind.TIME, told.author(), "a later record has an earlier timestamp", old, told);
        }
        return order > 0 ? new Outcome.News(told) : new Outcome.Nothing();
    }

    private static Outcome tampered(Kind kind, PeerId against, String why, SignedRecord... said) {
        return new Outcome.Tampered(new Evidence(
                kind, against, Arrays.stream(said).map(SignedRecord::envelope).toList(), why));
    }

    /// Who passes on what cannot be did not check it, so it is no better than who said it.
    private Outcome refused(Kind kind, PeerId from, long now, String why, SignedRecord told) {
        count(from, now);
        return tampered(kind, told.author(), why, told);
    }

    private Outcome forged(UnverifiedRecord told, PeerId from, long now) {
        count(from, now);
        byte[] envelope = told.envelope();
        return new Outcome.Tampered(new Evidence(
                Kind.SIGNATURE,
                from,
                List.of(envelope.length > MAX_ENVELOPE ? Sums.sha256(envelope) : envelope),
                "it relayed a record of %s that is malformed or has an invalid signature".formatted(told.author())));
    }

    private void count(PeerId from, long now) {
        forgers.merge(from, new Forger(1, now), (old, one) -> new Forger(old.times + 1, old.since));
    }

    private boolean isForger(PeerId from, long now) {
        Forger known = forgers.get(from);
        if (known != null && now - known.since >= TTL) {
            forgers.remove(from);
            return false;
        }
        return known != null && known.times >= MAX_FORGED;
    }

    private boolean hasRoom(PeerId author) {
        return kept.keys().size() < max || author.compareTo(kept.keys().last()) <= 0;
    }

    public Optional<SignedRecord> get(PeerId author) {
        return kept.get(author);
    }

    /// In the order of the peer ids.
    public List<SignedRecord> all() {
        return kept.stream().toList();
    }

    /// As it is told to others; empty if there is none.
    public Optional<UnverifiedRecord> tell(PeerId author, long now) {
        return kept.get(author)
                .map(one -> new UnverifiedRecord(author, one.envelope(), (int) ((until.get(author) - now) / SECOND)))
                .filter(told -> told.life() > 0);
    }

    /// These members live, so their records stand; those of others end in time.
    ///
    /// @return whose records ended
    public List<PeerId> refresh(Collection<PeerId> living, long now) {
        living.forEach(peer -> until.replace(peer, now + TTL));
        return remove(author -> now >= until.get(author) || !members.test(author));
    }
}
