package network.mycelium.bft.core.simplex;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.bft.core.chain.Application;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Promised;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Signatures.Signed;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.support.journal.Journal;

/// What all parts of a validator share: who it is, where it is, what it knows, and its ways out. Nothing gets
/// out before the votes that were given until then are on the disk.
final class Replica {
    final Validators validators;
    final int self;
    final LeaderSchedule schedule;
    final SimplexConfig config;
    final Application application;
    final Signatures signatures;
    final Simplex.Output output;
    final Journal<JournalRecord> journal;
    final Chain chain;
    final Rounds rounds;
    /// Becomes false if the journal turns out to lack a vote.
    boolean votes;
    /// No vote that the journal has or had is of a later view.
    long promised;

    long view = 1;
    long now;
    /// The latest final block that this node knows of and cannot yet reach, or null.
    Certificate goal;
    /// Whether it may be within reach since something new came.
    boolean closer;
    /// About what was written to the journal since the last snapshot.
    long journalBytes;

    Replica(Simplex.Setup setup, boolean votes, Chain chain, long now, Simplex.Output output) {
        this.validators = setup.validators();
        this.self = setup.self();
        this.votes = votes;
        this.schedule = setup.schedule();
        this.config = setup.config();
        this.application = setup.application();
        this.signatures = setup.signatures();
        this.output = output;
        this.journal = new Journal<>(output::persist, Promised.class::isInstance, _ -> 0);
        this.chain = chain;
        this.rounds = new Rounds(validators, chain);
        this.now = now;
    }

    /// Writes whose journal it is.
    void begin() {
        journal.write(new Begun(validators.epoch(), votes));
    }

    int leader() {
        return schedule.leader(view);
    }

    /// Whether this node votes now: it is a validator with all its votes on its disk, and the epoch is not
    /// over.
    boolean mayVote() {
        return votes && !chain.state().ended();
    }

    /// Whether something was begun that is not final yet.
    boolean unsettled() {
        return view > chain.tip().view() + 1 || goal != null;
    }

    void send(int to, Message message) {
        journal.whenVotesSynced(() -> output.send(to, message));
    }

    void broadcast(Message message) {
        journal.whenVotesSynced(() -> {
            for (int to = 0; to < validators.size(); to++) {
                if (to != self) {
                    output.send(to, message);
                }
            }
        });
    }

    /// Signs a vote, for good.
    Vote promise(Subject subject) {
        var vote = new Vote(subject, self, signatures.sign(subject.signingInput(validators.epoch())));
        rounds.of(subject.view()).promise(vote);
        promised = Math.max(promised, subject.view());
        journal.write(new Promised(vote));
        return vote;
    }

    boolean isSigned(Vote vote) {
        byte[] message = vote.subject().signingInput(validators.epoch());
        return signatures.verify(List.of(new Signed(validators.keys().get(vote.signer()), message, vote.signature())));
    }

    /// Takes a block that a leader signed or a quorum certified.
    void accept(Block block) {
        if (take(block)) {
            journal.write(new Received(block));
        }
    }

    /// Takes a block that is in the journal, or will be.
    ///
    /// @return whether it is new
    boolean take(Block block) {
        if (!chain.add(block)) {
            return false;
        }
        closer = true;
        journalBytes += block.bytes() + 256L * validators.size();
        return true;
    }

    /// Whether one correct validator at least gave a view up.
    boolean isGivenUp(long view) {
        return rounds.of(view).ballots(Kind.NULLIFY).count() > validators.faulty();
    }

    /// The certificates by which this node came into its view, as far as they are later than the last final one: that
    /// of the view before, and if it is a nullification, one more.
    List<Certificate> entry() {
        Optional<Certificate> last = rounds.end(view - 1);
        boolean isEnough = last.isPresent() && last.get().kind() != Kind.NULLIFY;
        Optional<Certificate> before = isEnough ? Optional.empty() : rounds.end(view - 2);
        return Stream.concat(last.stream(), before.stream()).toList();
    }
}
