package network.mycelium.bft.provider.epoch;

import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.RequestPool;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.replica.EpochJournal;
import network.mycelium.bft.provider.replica.Validator;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.Quorum.Epoch;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.storage.StorageException;

/// Has this node take part in the epoch of the present charter, or in the one before until that has ended.
///
/// Threading: [#look] and [#close] come from one thread at a time; all else may come from any.
public final class EpochKeeper implements AutoCloseable {
    /// Told what happens, by the validator's thread; must be short.
    public interface Listener {
        /// @param events of the blocks since the last call; none where the state was taken over from others
        void changed(Ledger ledger, List<Event> events);

        void accused(Validators validators, Evidence evidence);
    }

    private static final SimplexConfig CONFIG =
            new SimplexConfig(SimplexConfig.DEFAULT.delta(), 1 << 20, 8 << 20, 8 << 20, 1 << 20);
    private static final Duration RESTART = Duration.ofSeconds(10);
    private static final Logger LOG = System.getLogger(EpochKeeper.class.getName());

    private final Host host;
    private final Key self;
    private final Quorum quorum;
    private final EpochLogs logs;
    private final Signatures signatures;
    private final Predicate<PeerId> admitted;
    private final Listener listener;
    private final EndingExchange exchange;
    private volatile Part part;
    private volatile String why = "the component bft is starting";
    private boolean settled;
    private int asked;
    /// When the validator was last seen not to have stopped, by [System#nanoTime].
    private long running = System.nanoTime();

    /// @param admitted who may look on
    public EpochKeeper(
            Host host,
            Quorum quorum,
            EpochLogs logs,
            Signatures signatures,
            Predicate<PeerId> admitted,
            Listener listener) {
        this.host = host;
        this.self = Key.of(host.id());
        this.quorum = quorum;
        this.logs = logs;
        this.signatures = signatures;
        this.admitted = admitted;
        this.listener = listener;
        this.exchange = new EndingExchange(host, admitted, this::known);
    }

    private static Hash id(Epoch epoch) {
        return Hash.of(HexFormat.of().parseHex(epoch.charter()));
    }

    private static Validators validators(Epoch epoch) {
        return new Validators(
                id(epoch), epoch.validators().stream().map(Key::of).toList());
    }

    /// The validators of all epochs, as they check each other.
    public static List<Validators> validators(List<Epoch> epochs) {
        return epochs.stream().map(EpochKeeper::validators).toList();
    }

    /// Sees how things stand, and does what is to be done.
    public void look() {
        try {
            leaveIfStopped();
            Optional<Epoch> present = quorum.present();
            if (present.isEmpty()) {
                leave();
                why = "the network has no validators (`network charter rule KIND quorum --validators NAME,...`)";
            } else if (part != null && part.epoch().equals(present.get())) {
                settle();
            } else {
                follow(present.get());
            }
        } catch (StorageException | UncheckedIOException | IllegalArgumentException e) {
            tell("this node's consensus data is unusable: " + e.getMessage());
        }
    }

    /// A validator that has stopped starts again from its journal, as after a boot: the disk may have space by now.
    private void leaveIfStopped() {
        if (part == null || part.validator().stopped().isEmpty()) {
            running = System.nanoTime();
        } else if (System.nanoTime() - running >= RESTART.toNanos()) {
            leave();
        }
    }

    private void tell(String problem) {
        if (!why.equals(problem)) {
            why = problem;
            LOG.log(Level.WARNING, "consensus: {0}", problem);
        }
    }

    /// What an epoch before left is needed until this one has decided something.
    private synchronized void settle() {
        why = part.validator().stopped().orElse("");
        if (!settled && part.hasDecided()) {
            List<Hash> epochs = quorum.epochs().stream().map(EpochKeeper::id).toList();
            logs.remove(epochs.subList(
                    0, Math.max(0, epochs.indexOf(part.validators().epoch()))));
            settled = true;
        }
    }

    private void follow(Epoch wanted) {
        Optional<Ledger> first = first(wanted);
        if (first.isPresent()) {
            leave();
            enter(wanted, first.get());
            why = "";
            return;
        }
        why = "the previous validators have not ended their epoch yet";
        if (part == null) {
            resume(wanted);
        }
        if (part != null && part.ledger().ended()) {
            handOver();
        }
    }

    /// The latest epoch whose initial state this node has runs until it ends.
    private void resume(Epoch wanted) {
        List<Epoch> before = new ArrayList<>(quorum.epochs());
        before.remove(wanted);
        for (Epoch epoch : before.reversed()) {
            Optional<Ledger> first = first(epoch);
            if (first.isPresent()) {
                if (epoch.validators().contains(host.id())) {
                    enter(epoch, first.get());
                }
                return;
            }
        }
    }

    private synchronized void handOver() {
        Hash epoch = part.validators().epoch();
        try {
            Snapshot last = part.validator().snapshot().join();
            logs.first(part.ledger().successor().orElseThrow(), new Ending(epoch, last));
        } catch (CompletionException e) {
            LOG.log(Level.WARNING, "the final state of epoch {0} could not be stored: {1}", epoch, e.getMessage());
        }
        leave();
    }

    private synchronized Optional<Ending> known(Hash epoch) {
        return logs.first(epoch);
    }

    /// With what an epoch begins, if that is known here or to a member that is asked; each time another one.
    private Optional<Ledger> first(Epoch epoch) {
        Validators validators = validators(epoch);
        if (!epoch.follows()) {
            return Optional.of(Ledger.empty(validators, signatures));
        }
        Optional<Ending> own = known(validators.epoch());
        if (own.isPresent()) {
            return check(own.get(), validators);
        }
        Set<PeerId> members = new LinkedHashSet<>();
        quorum.epochs().reversed().forEach(one -> members.addAll(one.validators()));
        members.remove(host.id());
        if (members.isEmpty()) {
            return Optional.empty();
        }
        PeerId next = List.copyOf(members).get(asked++ % members.size());
        Optional<Ending> told = exchange.ask(next, validators.epoch());
        Optional<Ledger> ledger = told.flatMap(ending -> check(ending, validators));
        if (ledger.isPresent()) {
            synchronized (this) {
                logs.first(validators.epoch(), told.get());
            }
        }
        return ledger;
    }

    private Optional<Ledger> check(Ending ending, Validators next) {
        try {
            return quorum.epochs().stream()
                    .map(EpochKeeper::validators)
                    .filter(before -> before.epoch().equals(ending.epoch()))
                    .findFirst()
                    .map(before -> ending.next(before, next, signatures));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the final state of epoch {0} is rejected: {1}", ending.epoch(), e.getMessage());
            return Optional.empty();
        }
    }

    private synchronized void enter(Epoch epoch, Ledger first) {
        Validators validators = validators(epoch);
        EpochJournal journal = logs.journal(validators.epoch(), self);
        int place = validators.indexOf(self);
        boolean votes = place >= 0 && journal.mayVote();
        var pool = new RequestPool(validators, signatures);
        var follower = new Follower(first, pool, listener);
        var validator = new Validator(
                host,
                new Simplex.Setup(
                        validators, place, votes, LeaderSchedule.seeded(validators), CONFIG, pool, signatures),
                new Snapshot(Block.first(validators.epoch(), first.root()), Optional.empty(), first.save()),
                journal,
                epoch.validators(),
                admitted,
                follower);
        part = new Part(epoch, validators, self, votes, pool, follower, validator);
        settled = false;
        // A journal that ends with a snapshot has nothing more to tell.
        var _ = validator.state().thenAccept(state -> follower.take(state, List.of()));
        LOG.log(
                Level.INFO,
                "this node {0} the epoch {1} of {2} validators",
                votes ? "votes in" : "follows",
                epoch.charter().substring(0, 8),
                validators.size());
    }

    private synchronized void leave() {
        Part before = part;
        part = null;
        if (before != null) {
            try {
                before.validator().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "a validator did not shut down cleanly", e);
            }
            logs.closeJournal(before.validators().epoch());
        }
    }

    /// Empty while this node can take part in none.
    public Optional<Part> part() {
        return Optional.ofNullable(part);
    }

    /// The charter that names the successors of the validators that this node follows; empty if these are the
    /// current validators.
    public Optional<Hash> awaited() {
        Part now = part;
        return now == null
                ? Optional.empty()
                : quorum.present()
                        .filter(present -> !present.equals(now.epoch()))
                        .map(EpochKeeper::id);
    }

    /// Why it takes no part in the present epoch; empty if it does.
    public String why() {
        return why;
    }

    /// Leaves all journals as they are.
    @Override
    public void close() throws Exception {
        exchange.close();
        leave();
    }
}
