package network.mycelium.bft.core.simplex;

import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.Certified;
import network.mycelium.bft.core.message.Message.Fetch;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Hash;

/// The rules of the protocol: what a validator does with a proposal, a vote and a certificate.
final class Voter {
    /// A leader waits for its parent to become final for at most this fraction of Δ.
    private static final int GATHER_PARTS = 10;

    private final Replica replica;
    private final Rounds rounds;
    private final Resolver resolver;
    /// The last view that a certificate ended.
    private long ended;
    /// The certificate of an epoch's end, until the others were told.
    private Certificate end;
    /// Whether a leader without requests waited long enough for what was begun to become final by itself.
    private boolean timeoutOver;
    /// When this view began, and whether its leader is holding its proposal back.
    private long entered;

    private boolean isGathering;

    Voter(Replica replica, Resolver resolver) {
        this.replica = replica;
        this.rounds = replica.rounds;
        this.resolver = resolver;
    }

    // What comes in.

    void receive(int from, Propose proposal) {
        Block block = proposal.block();
        Vote vote = proposal.vote();
        if (isOutside(block.view())) {
            return;
        }
        if (vote.signer() != replica.schedule.leader(block.view())
                || !vote.subject().equals(new Subject(Kind.NOTARIZE, block.view(), block.hash()))
                || block.payload().length > replica.config.blockBytes()
                || !replica.isSigned(vote)) {
            replica.output.distrust(from, "it sent a proposal for view " + block.view() + " that is invalid");
            return;
        }
        Round round = rounds.of(block.view());
        if (round.proposal() == null) {
            round.propose(proposal);
            replica.accept(block);
        }
        count(vote, true);
    }

    private boolean isOutside(long view) {
        return view <= replica.chain.tip().view() || view > replica.view + Rounds.AHEAD;
    }

    /// @param isVerified else it must have come from its signer
    void count(Vote vote, boolean isVerified) {
        Subject subject = vote.subject();
        if (isOutside(subject.view())) {
            return;
        }
        Round round = rounds.of(subject.view());
        round.add(vote, isVerified).ifPresent(before -> accuse(round, new Evidence(before, vote)));
        if (!round.has(subject.kind())) {
            round.ballots(subject.kind())
                    .certify(
                            subject,
                            replica.signatures,
                            signer -> replica.output.distrust(signer, "it sent a vote with an invalid signature"))
                    .ifPresent(certificate -> add(round, certificate));
        }
        // One correct validator at least gave up, or the leader itself did.
        if (subject.kind() == Kind.NULLIFY
                && subject.view() == replica.view
                && (vote.signer() == replica.leader() || replica.isGivenUp(replica.view))) {
            nullify(replica.view);
        }
    }

    private void accuse(Round round, Evidence evidence) {
        int signer = evidence.first().signer();
        if (evidence.holds(replica.validators, replica.signatures)) {
            round.equivocal |= signer == replica.schedule.leader(round.view);
            replica.output.accuse(evidence);
        }
    }

    /// Takes a certificate from somebody.
    ///
    /// @return whether it holds, as far as that matters
    boolean receive(int from, Certificate certificate) {
        if (certificate.view() <= replica.chain.tip().view()
                || rounds.certificate(certificate.view(), certificate.kind()) != null) {
            return true;
        }
        if (!certificate.holds(replica.validators, replica.signatures)) {
            replica.output.distrust(from, "it sent an invalid certificate");
            return false;
        }
        Round round = rounds.of(certificate.view());
        for (Vote vote : certificate.votes()) {
            round.add(vote, true).ifPresent(before -> accuse(round, new Evidence(before, vote)));
        }
        add(round, certificate);
        return true;
    }

    private void add(Round round, Certificate certificate) {
        if (certificate.kind() == Kind.NULLIFY && certificate.view() >= replica.view) {
            replica.broadcast(new Certified(certificate, Optional.empty()));
        }
        replica.journal.write(new Proven(certificate));
        learn(round, certificate);
        if (certificate.kind() == Kind.NOTARIZE) {
            finalise(round);
        }
    }

    /// Takes a certificate that holds.
    void learn(Round round, Certificate certificate) {
        round.put(certificate);
        // A view may be nullified before the previous one has ended. So a nullification only proves that a
        // quorum entered the previous view.
        boolean isEarly = certificate.kind() == Kind.NULLIFY && certificate.view() > ended + 1;
        ended = Math.max(ended, certificate.view() - (isEarly ? 2 : 0));
        while (rounds.certificate(ended + 1, Kind.NULLIFY) != null) {
            ended++;
        }
        if (certificate.kind() == Kind.FINALIZE) {
            replica.closer = true;
            if (replica.goal == null || replica.goal.view() < certificate.view()) {
                replica.goal = certificate;
            }
        }
    }

    /// Takes a certificate from the journal. What it makes final is final at once, so that a long journal takes no more
    /// memory than its last views. What is wrong here waits for the first turn, which stops this node.
    void recall(Certificate certificate) {
        learn(rounds.of(certificate.view()), certificate);
        Hash block = certificate.subject().block();
        if (certificate.kind() == Kind.FINALIZE
                && replica.chain.gap(block, certificate.view()) == 0
                && replica.chain.stateAfter(block).isPresent()) {
            decide();
        }
    }

    // What follows from it.

    /// Does all that can be done now.
    void settle() {
        resolver.begin();
        isGathering = false;
        while (decide() || enter() || notarise() || propose()) {
            // Each step may make the next one possible.
        }
        if (end != null) {
            // Nobody votes any more: who lacks votes for it cannot make it by himself.
            replica.broadcast(new Certified(end, Optional.empty()));
            end = null;
        }
        resolver.end();
    }

    private boolean decide() {
        if (replica.goal == null || !replica.closer) {
            return false;
        }
        replica.closer = false;
        Optional<Certificate> reached = rounds.lastReached();
        if (reached.isPresent()) {
            Certificate finalization = reached.get();
            List<Decided> decided = replica.chain.decide(finalization);
            replica.journal.whenVotesSynced(() -> replica.output.decided(decided, finalization));
            rounds.prune();
            end = replica.chain.state().ended() ? finalization : null;
        }
        if (replica.goal.view() <= replica.chain.tip().view()) {
            replica.goal = null;
        }
        return reached.isPresent();
    }

    private boolean enter() {
        if (ended < replica.view) {
            return false;
        }
        replica.view = ended + 1;
        timeoutOver = false;
        entered = replica.now;
        return true;
    }

    /// Votes to finalise what was notarised, unless this node gave the view up or its leader lied.
    private void finalise(Round round) {
        if (replica.mayVote()
                && !round.equivocal
                && round.own(Kind.NULLIFY) == null
                && round.own(Kind.FINALIZE) == null) {
            Hash block = round.certificate(Kind.NOTARIZE).subject().block();
            cast(new Subject(Kind.FINALIZE, round.view, block));
        }
    }

    private void cast(Subject subject) {
        Vote vote = replica.promise(subject);
        replica.broadcast(new Cast(vote));
        count(vote, true);
    }

    /// Gives a view up, unless this node finalised it.
    ///
    /// @return whether it did so now
    boolean nullify(long view) {
        Round round = rounds.of(view);
        if (!replica.mayVote() || round.own(Kind.NULLIFY) != null || round.own(Kind.FINALIZE) != null) {
            return false;
        }
        cast(Subject.nullify(view));
        return true;
    }

    private boolean notarise() {
        Round round = rounds.of(replica.view);
        Propose proposal = round.proposal();
        if (proposal == null || round.wrong || round.own(Kind.NOTARIZE) != null || !replica.mayVote()) {
            return false;
        }
        Block block = proposal.block();
        if (block.parentView() < block.view() && !rounds.excludes(block.parentView(), block.parent())) {
            Optional<Fetch> missing = rounds.missing(block.parentView(), block.parent(), block.view());
            if (missing.isPresent()) {
                resolver.want(missing.get());
                return false;
            }
            if (replica.chain.stateAfter(block.hash()).isPresent()) {
                cast(new Subject(Kind.NOTARIZE, block.view(), block.hash()));
                return true;
            }
        }
        round.wrong = true;
        nullify(replica.view);
        return true;
    }

    private boolean propose() {
        Round round = rounds.of(replica.view);
        if (replica.leader() != replica.self
                || !replica.mayVote()
                || round.own(Kind.NOTARIZE) != null
                || round.own(Kind.NULLIFY) != null) {
            return false;
        }
        long parentView = rounds.parentOf(replica.view);
        Certificate notarization = rounds.certificate(parentView, Kind.NOTARIZE);
        Hash parent = notarization == null
                ? replica.chain.tip().hash()
                : notarization.subject().block();
        Optional<Fetch> missing = rounds.missing(parentView, parent, replica.view);
        if (missing.isPresent()) {
            resolver.want(missing.get());
            return false;
        }
        State before = replica.chain
                .stateAfter(parent)
                .orElseThrow(() -> new IllegalStateException(
                        "a quorum notarised a block that is invalid on this node, in view " + parentView
                                + ": too many validators are faulty, or this node computes a different state"));
        boolean waits = !before.ended() && replica.application.waits(before);
        if (!waits && !(timeoutOver && replica.unsettled())) {
            return false;
        }
        // Under load, fewer and fuller blocks cost fewer signatures and syncs.
        isGathering = parentView > replica.chain.tip().view() && replica.now < gathered();
        if (isGathering) {
            return false;
        }
        propose(replica.chain.block(parent).orElseThrow(), before, waits);
        return true;
    }

    private void propose(Block parent, State before, boolean waits) {
        byte[] payload = waits ? replica.application.payload(before, replica.config.blockBytes()) : new byte[0];
        State after = payload.length == 0
                ? before
                : before.apply(payload)
                        .orElseThrow(() -> new IllegalStateException("the application refuses its own payload"));
        var block = new Block(parent.height() + 1, replica.view, parent.view(), parent.hash(), after.root(), payload);
        replica.accept(block);
        Vote vote = replica.promise(new Subject(Kind.NOTARIZE, block.view(), block.hash()));
        var proposal = new Propose(block, vote);
        rounds.of(replica.view).propose(proposal);
        replica.broadcast(proposal);
        count(vote, true);
    }

    private long gathered() {
        return entered + replica.config.delta().toMillis() / GATHER_PARTS;
    }

    /// When [#settle] is due without an event.
    long deadline() {
        return isGathering ? gathered() : Long.MAX_VALUE;
    }

    /// What was begun did not become final by itself: a leader without requests proposes an empty block.
    void hurry() {
        timeoutOver = true;
    }
}
