package network.mycelium.identity.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.audit.RollbackWatch;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.exchange.StatementExchange;
import network.mycelium.identity.provider.health.MembershipMonitor;
import network.mycelium.identity.provider.health.MembershipReport;
import network.mycelium.identity.provider.membership.CloneDetector;
import network.mycelium.identity.provider.membership.MembershipProof;
import network.mycelium.identity.provider.presence.SwimPresence;
import network.mycelium.identity.provider.statements.FirstSync;
import network.mycelium.identity.provider.statements.StatementCompaction;
import network.mycelium.identity.provider.statements.StatementSigner;
import network.mycelium.libp2p.PeerId;

/// Collects what the parts of a [Membership] have observed.
///
/// @param started as [System#nanoTime] gives it
record MembershipStatus(
        MemberRoster roster,
        StatementSigner statements,
        FirstSync sync,
        MembershipProof proof,
        StatementExchange exchange,
        CloneDetector clones,
        RollbackWatch rollbacks,
        SwimPresence presence,
        long started)
        implements MembershipMonitor {
    /// How long the first sync after a start may take.
    private static final Duration FIRST_SYNC = Duration.ofSeconds(60);

    @Override
    public MembershipReport report() {
        NetworkDocuments documents = roster.documents();
        Key self = Key.of(roster.self());
        Set<PeerId> others = roster.others().stream().map(Member::peer).collect(Collectors.toSet());
        return new MembershipReport(
                roster.self(),
                roster.statuses(),
                documents.rejection(),
                proof.refusedBy().stream().filter(others::contains).collect(Collectors.toSet()),
                clones.clones(),
                documents.compactor(self, Compactor::isInUse) ? roster.outdated() : Set.of(),
                exchange.apart(),
                !sync.isDone()
                        && System.nanoTime() - started > FIRST_SYNC.toNanos()
                        && documents.read(holding -> holding.isOperator(self)));
    }

    @Override
    public Optional<Instant> rolledBack() {
        return rollbacks.noticed();
    }

    @Override
    public List<Usage> usage() {
        return roster.documents().store(DocumentStore::usage);
    }

    @Override
    public long links(boolean eco) {
        return presence.links(eco);
    }

    @Override
    public List<StatementCompaction.Result> compact(boolean force) throws IdentityException {
        return statements.compact(force);
    }
}
