package network.mycelium.bft.provider.fence;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Acquire;
import network.mycelium.bft.core.ledger.Operation.Release;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.provider.request.Requests;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Grants a network's fences by its validators. A fence is in their ledger, so it outlives this object.
@Component
public final class QuorumFencing implements FencingAuthority {
    private static final long SECONDS = Requests.TIMEOUT.toSeconds();

    private final ReplicatedLedger consensus;
    private final Key self;
    private final FenceTerm term;

    // Asks this one in turn, so it may come and go.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Fencing fencing;

    @Activate
    public QuorumFencing(@Reference Host host, @Reference ReplicatedLedger consensus, @Reference FenceTerm term) {
        this(Key.of(host.id()), consensus, term);
    }

    /// @param self this node's key
    public QuorumFencing(Key self, ReplicatedLedger consensus, FenceTerm term) {
        this.self = self;
        this.term = term;
        this.consensus = consensus;
    }

    @Override
    public String name() {
        return QUORUM;
    }

    @Override
    public long epoch() {
        return Math.max(1, consensus.ledger().map(Ledger::fenceEpoch).orElse(1L));
    }

    @Override
    public Grant acquire(String name) throws FencingException {
        Ledger ledger = consensus
                .ledger()
                .orElseThrow(() -> new FencingException(
                        Kind.UNAVAILABLE,
                        "The validators cannot grant a fencing lease: %s.".formatted(consensus.why())));
        Optional<Ledger.Grant> held = ledger.fences().stream()
                .filter(grant -> grant.fence().equals(name))
                .findFirst();
        if (held.isPresent()) {
            Optional<Key> holder = held.get().holder();
            if (!holder.equals(Optional.of(self))) {
                // Who waits for a fence looks often, and a look costs nothing.
                throw new FencingException(
                        Kind.HELD,
                        "%s is held by %s."
                                .formatted(name, holder.map(Key::peer).orElse("nobody yet")));
            }
            // This node asked before, and did not hear the answer.
            ask(new Release(name, held.get().number()));
        }
        Fencing here = fencing;
        long seen = Math.max(epoch(), here == null ? 1 : here.epoch());
        Outcome outcome = ask(new Acquire(name, seen));
        return switch (outcome.code()) {
            case DONE -> new Grant(name, epoch(), outcome.number(), term.get());
            case QUIET ->
                throw new FencingException(
                        Kind.HELD,
                        ("Fencing leases are granted %d s after the validators started, when all earlier"
                                        + " leases have expired.")
                                .formatted(term.longest().toSeconds()));
            case HELD -> throw new FencingException(Kind.HELD, "%s was just granted to another node.".formatted(name));
            default ->
                throw new FencingException(
                        Kind.UNAVAILABLE, "The validators cannot grant a fencing lease: %s.".formatted(outcome.code()));
        };
    }

    private Outcome ask(Operation operation) throws FencingException {
        try {
            return consensus.submit(operation).get(SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new FencingException(
                    Kind.UNAVAILABLE,
                    "The validators did not respond within %d s. See `bft status`.".formatted(SECONDS),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException(Kind.UNAVAILABLE, "The thread was interrupted", e);
        }
    }

    @Override
    public boolean renew(Grant grant) throws FencingException {
        if (grant.term().compareTo(term.get()) > 0) {
            // The setting was lowered: the validators would free the fence while its holder still relies on it.
            return false;
        }
        return ask(new Renew(grant.name(), grant.number())).code() == Code.DONE;
    }

    @Override
    public void release(Grant grant) throws FencingException {
        ask(new Release(grant.name(), grant.number()));
    }
}
