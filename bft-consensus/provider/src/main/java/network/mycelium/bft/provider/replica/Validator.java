package network.mycelium.bft.provider.replica;

import static network.mycelium.support.driver.EventLoop.now;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalCodec;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.storage.Log;
import network.mycelium.support.driver.EventLoop;
import network.mycelium.support.driver.JournalWriter;

/// Takes part in one epoch on this node, or looks on. One thread gives the core its events, and the application its
/// calls.
///
/// The validator stops permanently if the disk fails, because it could break a promise otherwise. It also stops if a
/// quorum notarised a block that is invalid on this node.
///
/// Thread-safe. Futures complete on the validator's thread, so what follows them must be short.
public final class Validator implements Simplex.Output, AutoCloseable {
    /// Events that wait at most; who brings more has to wait.
    private static final int MAX_EVENTS = 10_000;

    private static final Logger LOG = System.getLogger(Validator.class.getName());

    /// What comes of it. Called by the validator's thread; must be short.
    public interface Listener {
        /// See [Simplex.Output#decided].
        void decided(List<Decided> blocks, Certificate finalization);

        /// See [Simplex.Output#restored].
        void restored(Block block, State state);

        /// See [Simplex.Output#accuse].
        void accused(Evidence evidence);
    }

    /// It does not take part any more; the message says why.
    public static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        StoppedException(String why) {
            super("consensus is unavailable on this node: " + why);
        }
    }

    private final String name;
    private final Listener listener;
    private final EventLoop loop;
    private final EpochJournal journal;
    private final JournalWriter<JournalRecord> writer;
    private final Simplex simplex;
    private final Links links;
    private final int validators;
    private final ValidatorActivity activity;
    private volatile boolean rolledBack;
    /// The view of the last final block that was reported to the listener.
    private long decidedView;

    /// @param setup what the core works with; whether it votes, the journal tells
    /// @param first the state with which the epoch begins
    /// @param validators the peers of the setup's validators, in their order
    /// @param admitted who else may look on
    /// @throws network.mycelium.storage.StorageException if the disk fails
    public Validator(
            Host host,
            Simplex.Setup setup,
            Snapshot first,
            EpochJournal journal,
            List<PeerId> validators,
            Predicate<PeerId> admitted,
            Listener listener) {
        String epoch = setup.validators().epoch().toString();
        this.name = epoch.substring(0, 8);
        this.listener = listener;
        this.validators = validators.size();
        this.activity = new ValidatorActivity(validators.size(), now());
        this.journal = journal;
        this.loop = new EventLoop("bft " + name, MAX_EVENTS, StoppedException::new);
        Log log = journal.log();
        this.writer = new JournalWriter<>(
                new JournalWriter.Disk(log::next, log::append, log::truncateBefore, Log.MAX_APPEND),
                JournalCodec::encode,
                JournalRecord.Saved.class::isInstance);
        this.simplex = new Simplex(setup, first, journal.records(), now(), this);
        this.links = new Links(host, epoch, validators, admitted, this::received);
        writer.start(name, this::synced, loop::diskFailed);
        loop.start(simplex::deadline, simplex::tick, simplex::flush);
    }

    // Events.

    private void received(int from, Message message, Runnable done) {
        Runnable event = () -> {
            done.run();
            activity.received(from, message, decidedView, now());
            simplex.receive(from, message, now());
        };
        loop.put(event, done);
    }

    /// The vote mark is durable before the core learns of the sync, and so before the first vote is sent.
    private void synced(long position) {
        journal.begun();
        loop.put(() -> simplex.synced(position, now()));
    }

    /// Does something on the validator's thread, where the application may be changed and asked. After it the core
    /// looks whether there is something to order.
    ///
    /// @return fails with [StoppedException] if it takes no part any more
    public <T> CompletableFuture<T> call(Supplier<T> question) {
        return loop.request(answer -> answer.complete(question.get()));
    }

    public CompletableFuture<Simplex.Status> status() {
        return call(simplex::status);
    }

    /// The state after the last final block.
    public CompletableFuture<State> state() {
        return call(simplex::state);
    }

    public CompletableFuture<Snapshot> snapshot() {
        return call(simplex::snapshot);
    }

    /// Asks the validators whether there is something new. For who looks on and waits: else it asks now and then.
    public void hurry() {
        var _ = call(() -> {
            Simplex.Status status = simplex.status();
            var standing = new Message.Standing(status.view(), status.decided().view());
            for (int to = 0; to < validators; to++) {
                links.send(to, standing);
            }
            return null;
        });
    }

    /// What the messages of another validator show. Validators send them to each other, and not to onlookers.
    public ValidatorActivity.State activity(int place) {
        return activity.state(place, now());
    }

    /// The protocol that all who take part in this epoch offer.
    public String protocol() {
        return links.protocol();
    }

    /// Why it takes no part any more, if so.
    public Optional<String> stopped() {
        return loop.stopped();
    }

    // What the core asks for.

    @Override
    public void persist(List<JournalRecord> records, long position) {
        writer.persist(records, position);
    }

    @Override
    public void discard(long position) {
        writer.discard(position);
    }

    @Override
    public void send(int to, Message message) {
        links.send(to, message);
    }

    @Override
    public void decided(List<Decided> blocks, Certificate finalization) {
        decidedView = finalization.view();
        listener.decided(blocks, finalization);
    }

    @Override
    public void restored(Block block, State state) {
        decidedView = block.view();
        listener.restored(block, state);
    }

    @Override
    public void accuse(Evidence evidence) {
        listener.accused(evidence);
    }

    @Override
    public void distrust(int peer, String why) {
        LOG.log(Level.WARNING, "validator {0} of epoch {1} violates the protocol: {2}", peer, name, why);
    }

    @Override
    public void rolledBack(long view) {
        rolledBack = true;
        LOG.log(
                Level.ERROR,
                "another validator has a vote of this node for view {0} of epoch {1} that its"
                        + " journal lacks: its disk was rolled back, or a copy of it runs. It does not vote"
                        + " until a charter names it with another key",
                view,
                name);
    }

    /// Whether it found since its start that its journal lacks votes.
    public boolean isRolledBack() {
        return rolledBack;
    }

    /// Keeps the journal, so that this node can resume from it.
    @Override
    public void close() throws Exception {
        links.close();
        loop.close();
        writer.close();
    }
}
