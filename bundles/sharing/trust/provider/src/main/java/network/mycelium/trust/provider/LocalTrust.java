package network.mycelium.trust.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.storage.Database;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Evidence;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import network.mycelium.trust.core.Scoring;
import network.mycelium.trust.core.Scoring.Seen;
import network.mycelium.trust.core.Weights;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Trust by what this node saw itself. What stands in the database counts as far as this node's signature is on it: who
/// changes the file changes nobody's standing but by leaving things out.
@Component
public final class LocalTrust implements Trust {
    private static final Logger LOG = System.getLogger(LocalTrust.class.getName());
    /// Of one subject, aspect and outcome one piece counts in this time.
    static final Duration REST = Duration.ofMinutes(1);
    /// How far the way up from sponsor to sponsor is followed.
    private static final int MAX_SPONSORS = 8;
    /// Subjects whose evidence stays in memory.
    private static final int MAX_HELD = 256;

    private final Envelopes envelopes;
    private final NetworkIdentity identity;
    private final EvidenceTable table;
    private final Scoring scoring = new Scoring(Weights.DEFAULT);
    private final Clock clock;
    private final Map<PeerId, List<Evidence>> held = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<PeerId, List<Evidence>> eldest) {
            return size() > MAX_HELD;
        }
    }; // guarded by this

    // Only while the node is in a network, which may limit its trust in somebody.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public LocalTrust(
            @Reference Envelopes envelopes, @Reference NetworkIdentity identity, @Reference Database database) {
        this(envelopes, identity, database, Clock.systemUTC());
    }

    LocalTrust(Envelopes envelopes, NetworkIdentity identity, Database database, Clock clock) {
        this.envelopes = envelopes;
        this.identity = identity;
        this.table = new EvidenceTable(database);
        this.clock = clock;
    }

    @Override
    public Standing of(PeerId subject) {
        Standing seen = standing(subject, MAX_SPONSORS);
        Statements decided = statements;
        double most = decided == null
                ? 1
                : decided.find(TrustLimit.KIND, subject.toString())
                        .flatMap(statement -> TrustLimit.read(statement.body()))
                        .map(TrustLimit::most)
                        .orElse(1.0);
        return new Standing(
                Math.min(most, seen.score()), seen.terms(), Math.min(most, seen.lowerBound()), seen.evidence());
    }

    private Standing standing(PeerId subject, int steps) {
        List<Seen> seen = kept(subject).stream()
                .map(e -> new Seen(e.aspect(), e.outcome(), e.time()))
                .toList();
        double bound = sponsor(subject)
                .filter(sponsor -> steps > 0)
                .map(sponsor -> standing(sponsor, steps - 1).lowerBound())
                .orElse(1.0);
        return scoring.standing(seen, bound, clock.instant());
    }

    /// Who admitted a member. Nobody caps an operator, nor this node itself, for it does not judge itself.
    private Optional<PeerId> sponsor(PeerId subject) {
        return identity.member(subject)
                .map(Member::issuer)
                .filter(issuer -> !issuer.equals(subject) && !issuer.equals(envelopes.self()));
    }

    @Override
    public List<Evidence> evidence(PeerId subject) {
        return kept(subject).reversed();
    }

    @Override
    public List<PeerId> subjects() {
        return table.subjects().stream().map(PeerId::parse).toList();
    }

    @Override
    public synchronized boolean report(PeerId subject, Aspect aspect, Outcome outcome, String what) {
        if (subject.equals(envelopes.self())) {
            return false;
        }
        List<Evidence> before = kept(subject);
        var now = clock.instant();
        boolean told = before.reversed().stream()
                .takeWhile(e -> Duration.between(e.time(), now).compareTo(REST) < 0)
                .anyMatch(e -> e.aspect() == aspect && e.outcome() == outcome);
        if (told) {
            return false;
        }
        String words = what.substring(0, Math.min(what.length(), Evidence.MAX_WORDS));
        Evidence evidence = EvidenceCodec.sign(envelopes, subject, aspect, outcome, words, now);
        boolean good = outcome == Outcome.CORRECT;
        table.add(subject.toString(), good, Base64.getEncoder().encodeToString(evidence.envelope()));
        List<Evidence> after = new ArrayList<>(before);
        after.add(evidence);
        if (after.stream().filter(e -> isGood(e) == good).count() > EvidenceTable.EACH) {
            after.remove(
                    after.stream().filter(e -> isGood(e) == good).findFirst().orElseThrow());
        }
        held.put(subject, List.copyOf(after));
        return true;
    }

    private static boolean isGood(Evidence evidence) {
        return evidence.outcome() == Outcome.CORRECT;
    }

    /// The oldest first.
    private synchronized List<Evidence> kept(PeerId subject) {
        List<Evidence> known = held.get(subject);
        if (known == null) {
            known = table.of(subject.toString()).stream()
                    .map(this::read)
                    .flatMap(Optional::stream)
                    .filter(e -> e.subject().equals(subject))
                    .toList();
            held.put(subject, known);
        }
        return known;
    }

    /// What was signed by a key that this node had before counts no more, for a thief of that key could sign it.
    private Optional<Evidence> read(String envelope) {
        try {
            Evidence evidence =
                    EvidenceCodec.open(envelopes, Base64.getDecoder().decode(envelope));
            return Optional.of(evidence).filter(e -> e.witness().equals(envelopes.self()));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "Ignoring invalid evidence in the database: {0}", e.getMessage());
            return Optional.empty();
        }
    }
}
