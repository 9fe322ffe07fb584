package network.mycelium.federation.provider.agreement;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Suspension;
import network.mycelium.federation.provider.agreement.OwnAgreement.State;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;

/// Reads the [Agreements] from the network's statements. Thread-safe.
public final class AgreementReader {
    private record Parsed(Statement statement, Agreement agreement) {}

    private final HomeNetwork home;
    private final Statements statements;
    private final InstantSource clock;
    private final PartnerStore store;
    private Map<String, Parsed> cache = Map.of();

    public AgreementReader(HomeNetwork home, Statements statements, InstantSource clock, PartnerStore store) {
        this.home = home;
        this.statements = statements;
        this.clock = clock;
        this.store = store;
    }

    public synchronized Agreements read() {
        List<String> problems = new ArrayList<>();
        Isolation isolation = Isolation.DEFAULT;
        Map<String, Parsed> parsed = new TreeMap<>();
        for (Statement statement : statements.of(Agreement.KIND)) {
            boolean isIsolation = statement.key().equals(Isolation.KEY);
            try {
                if (isIsolation) {
                    isolation = Isolation.parse(statement.body());
                } else {
                    Parsed known = cache.get(statement.key());
                    boolean same = known != null && known.statement().isSame(statement);
                    parsed.put(statement.key(), same ? known : new Parsed(statement, parse(statement)));
                }
            } catch (IllegalArgumentException e) {
                problems.add("federation/%s: %s".formatted(Names.printable(statement.key()), e.getMessage()));
                isolation = isIsolation ? new Isolation(Isolation.Mode.STRICT, List.of()) : isolation;
            }
        }
        cache = parsed;
        List<Statement> proposals = statements.proposals();
        Map<String, OwnAgreement> approved = new TreeMap<>();
        Set<String> names = new HashSet<>();
        for (Parsed each : parsed.values()) {
            State state = state(each.agreement(), isolation, names, proposals);
            approved.put(each.statement().key(), new OwnAgreement(each.agreement(), each.statement(), state));
        }
        return new Agreements(isolation, approved, proposed(proposals, parsed, problems), problems);
    }

    private Agreement parse(Statement statement) {
        Agreement agreement = Agreement.parse(statement.body());
        if (!agreement.partner().equals(statement.key())
                || !agreement.own().network().equals(home.network().id())) {
            throw new IllegalArgumentException("The agreement is for another pair of networks.");
        }
        return agreement;
    }

    private List<Agreement> proposed(List<Statement> proposals, Map<String, Parsed> approved, List<String> problems) {
        List<Agreement> proposed = new ArrayList<>();
        for (Statement proposal : proposals) {
            if (proposal.kind().equals(Agreement.KIND) && !proposal.key().equals(Isolation.KEY)) {
                try {
                    Agreement half = parse(proposal);
                    Parsed present = approved.get(proposal.key());
                    if (present == null
                            || half.revised().isAfter(present.agreement().revised())) {
                        proposed.add(half);
                    }
                } catch (IllegalArgumentException e) {
                    problems.add(
                            "proposal federation/%s: %s".formatted(Names.printable(proposal.key()), e.getMessage()));
                }
            }
        }
        return proposed;
    }

    private State state(Agreement agreement, Isolation isolation, Set<String> names, List<Statement> proposals) {
        if (agreement.revoked()) {
            return State.REVOKED;
        }
        if (!names.add(agreement.name())) {
            return State.DUPLICATE;
        }
        if (isSuspended(agreement, proposals)) {
            return State.SUSPENDED;
        }
        if (!clock.instant().isBefore(agreement.expires())) {
            return State.EXPIRED;
        }
        return isolation.mode() == Isolation.Mode.STRICT ? State.ISOLATED : State.ACTIVE;
    }

    /// A proposal can be displaced by later ones, and falls with its signer, so each node stores what it has seen.
    private boolean isSuspended(Agreement agreement, List<Statement> proposals) {
        String partner = agreement.partner();
        Suspension suspension = agreement.suspension();
        if (store.isSuspended(partner, suspension)) {
            return true;
        }
        Predicate<Statement> suspends = statement -> statement.kind().equals(Suspension.KIND)
                && statement.key().equals(partner)
                && Arrays.equals(statement.body(), suspension.toBytes());
        boolean suspended =
                statements.find(Suspension.KIND, partner).filter(suspends).isPresent()
                        || proposals.stream()
                                .filter(suspends)
                                .anyMatch(
                                        proposal -> proposal.signers().stream().anyMatch(home.operators()::contains));
        if (suspended) {
            store.suspend(partner, suspension);
        }
        return suspended;
    }
}
