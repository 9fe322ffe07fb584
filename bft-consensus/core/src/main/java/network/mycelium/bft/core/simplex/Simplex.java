package network.mycelium.bft.core.simplex;

import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.bft.core.chain.Application;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Promised;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Fetch;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.message.Message.SnapshotPart;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Hash;

/// One validator as a state machine: events come in, effects go out by [Output]. The package's page explains
/// the protocol.
///
/// The caller gives it what happened, any number of events, and then calls [#flush()]: all votes of a turn are
/// written and synced together. Time is in milliseconds of a clock that need not show the time of day.
///
/// Threading: one call at a time, and none from within [Output].
public final class Simplex {
    /// Who a node is, and what it works with.
    ///
    /// @param self its place among the validators; −1 if it only looks on
    /// @param votes whether it votes if its journal is empty; else the journal tells. A validator that lost its
    ///     journal never votes again in this epoch: it may have voted. So the caller keeps in mind elsewhere
    ///     that the first records were synced, before it tells [Simplex#synced]
    public record Setup(
            Validators validators,
            int self,
            boolean votes,
            LeaderSchedule schedule,
            SimplexConfig config,
            Application application,
            Signatures signatures) {
        public Setup {
            if (votes && self < 0) {
                throw new IllegalArgumentException("only a validator can vote");
            }
        }
    }

    /// What a validator asks for.
    public interface Output {
        /// Writes records at the end of the journal and syncs them, without waiting; [Simplex#synced] is told
        /// when they are on the disk. If that fails, the node must stop: it may not take part with less than it
        /// promised.
        ///
        /// @param position of the last of them; the first record since the node started has position 1
        void persist(List<JournalRecord> records, long position);

        /// Records up to a position are not needed any more.
        void discard(long position);

        /// Sends without waiting. Messages may be lost, doubled and late.
        ///
        /// @param to a validator's place, or the number by which an onlooker was heard
        void send(int to, Message message);

        /// Blocks are final, in their order. After a start those since the last snapshot come again.
        void decided(List<Decided> blocks, Certificate finalization);

        /// The state was taken over from others, since the blocks before it are gone.
        void restored(Block block, State state);

        /// A validator lied, and this proves it to anybody. The same may come again.
        void accuse(Evidence evidence);

        /// A peer did what no correct one does, without a proof of it.
        void distrust(int peer, String why);

        /// A peer has shown a vote of this validator that its journal lacks. It votes no more in this epoch.
        default void rolledBack(long view) {}
    }

    /// @param leader of this view
    /// @param decided the last final block
    /// @param heard the last view in which each validator was heard here
    /// @param votes whether this node votes in this epoch
    /// @param ended whether the epoch is over
    public record Status(long view, int leader, Block decided, List<Long> heard, boolean votes, boolean ended) {}

    private final Replica replica;
    private final Voter voter;
    private final Resolver resolver;
    private final CatchUp catchUp;
    private final Snapshots snapshots;
    private final Pacemaker pacemaker;
    private final RollbackDetector rollbacks;

    /// @param first the state with which the epoch begins
    /// @param journal what this validator wrote until now, in order; it is read twice. What became final in it,
    ///     [Output#decided] is told at once
    /// @throws IllegalArgumentException if the journal is of another epoch
    public Simplex(Setup setup, Snapshot first, Iterable<JournalRecord> journal, long now, Output output) {
        Snapshot start = first;
        Begun begun = null;
        for (JournalRecord record : journal) {
            if (record instanceof Saved saved) {
                start = saved.snapshot();
            } else if (record instanceof Begun b) {
                begun = b;
                requireEpoch(setup.validators().epoch(), b);
            }
        }
        State state = setup.application().load(start.state());
        var chain = new Chain(start.block(), state, setup.config().pastBytes());
        start.finalization().ifPresent(certificate -> chain.restore(chain.tip(), certificate, state));
        this.replica = new Replica(setup, begun == null ? setup.votes() : begun.votes(), chain, now, output);
        if (begun == null) {
            replica.begin();
        }
        this.resolver = new Resolver(replica);
        this.voter = new Voter(replica, resolver);
        this.snapshots = new Snapshots(replica, start);
        this.catchUp = new CatchUp(replica, snapshots);
        replica.view = start.block().view() + 1;
        journal.forEach(this::replay);
        replica.promised = Math.max(replica.promised, chain.tip().view());
        this.rollbacks = new RollbackDetector(replica);
        this.pacemaker = new Pacemaker(replica, voter, resolver);
    }

    private static void requireEpoch(Hash epoch, Begun begun) {
        if (!begun.epoch().equals(epoch)) {
            throw new IllegalArgumentException(
                    "the journal is of epoch %s, not %s: each epoch has its own".formatted(begun.epoch(), epoch));
        }
    }

    /// Takes what is about views after the snapshot, wherever it stands: a crash may have cut off what the snapshot
    /// repeats after it.
    private void replay(JournalRecord record) {
        long tip = replica.chain.tip().view();
        switch (record) {
            case Received r -> replica.take(r.block());
            case Proven r when r.certificate().view() > tip -> voter.recall(r.certificate());
            case Promised r
            when r.vote().subject().view() > tip -> {
                Round round = replica.rounds.of(r.vote().subject().view());
                round.promise(r.vote());
                replica.promised = Math.max(replica.promised, round.view);
                round.add(r.vote(), true);
            }
            default -> {}
        }
    }

    // Events.

    /// When [#tick] is wanted at the latest, unless something happens before.
    public long deadline() {
        return Math.min(pacemaker.deadline(), voter.deadline());
    }

    public void tick(long now) {
        time(now);
        pacemaker.tick();
    }

    /// Records up to a position are on the disk.
    public void synced(long position, long now) {
        time(now);
        replica.journal.synced(position);
    }

    /// Time never goes back, whatever the clock does.
    private void time(long now) {
        replica.now = Math.max(replica.now, now);
    }

    /// Takes a message.
    ///
    /// @param from the place of the validator who sent it, which the caller knows for sure. An onlooker has any
    ///     other number, by which it is answered
    public void receive(int from, Message message, long now) {
        time(now);
        switch (message) {
            case Propose m -> {
                pacemaker.heard(from, m.block().view());
                if (m.vote().signer() == from && from < replica.validators.size()) {
                    rollbacks.saw(m.vote());
                }
                voter.receive(from, m);
            }
            case Cast m
            when m.vote().signer() == from && from < replica.validators.size() -> {
                pacemaker.heard(from, m.vote().subject().view());
                rollbacks.saw(m.vote());
                voter.count(m.vote(), false);
            }
            case Cast m -> replica.output.distrust(from, "it sent another node's vote, or is not a validator");
            case Certified m -> receive(from, m);
            case Standing m
            when m.reminder().isPresent() -> rollbacks.reminded(m.reminder().get());
            case Standing m -> {
                pacemaker.heard(from, m.view());
                // Before the certificates, which would let it vote in later views.
                rollbacks.remind(from, m);
                pacemaker.receive(from, m);
            }
            case Fetch m -> resolver.answer(from, m);
            case Message.CatchUp m -> catchUp.answer(from, m);
            case Message.Decided m -> {
                if (catchUp.receive(m)) {
                    voter.receive(from, m.finalization());
                }
            }
            case SnapshotPart m -> {
                if (catchUp.receive(from, m)) {
                    replica.view = Math.max(replica.view, replica.chain.tip().view() + 1);
                }
            }
        }
    }

    private void receive(int from, Certified message) {
        Certificate certificate = message.certificate();
        if (voter.receive(from, certificate)) {
            // One up to the last final block was not looked at.
            message.block().filter(replica.rounds::names).ifPresent(replica::accept);
            if (replica.goal == certificate) {
                catchUp.told(from);
            }
        }
    }

    /// Ends a turn: does what follows from its events, and writes and sends what came of it. Also to be called
    /// when the application has something to order.
    public void flush() {
        do {
            voter.settle();
        } while (pacemaker.check());
        catchUp.check();
        snapshots.check();
        replica.journal.flush();
    }

    // State.

    /// After the last final block.
    public State state() {
        return replica.chain.state();
    }

    /// The last final block with its certificate and the whole state, from which another node can continue.
    public Snapshot snapshot() {
        return new Snapshot(
                replica.chain.tip(),
                replica.chain.finalization(),
                replica.chain.state().save());
    }

    public Status status() {
        List<Long> heard = IntStream.range(0, replica.validators.size())
                .mapToObj(pacemaker::heard)
                .toList();
        return new Status(
                replica.view,
                replica.leader(),
                replica.chain.tip(),
                heard,
                replica.votes,
                replica.chain.state().ended());
    }
}
