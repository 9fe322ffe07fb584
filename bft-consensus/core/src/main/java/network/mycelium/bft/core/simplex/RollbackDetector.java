package network.mycelium.bft.core.simplex;

import java.util.Optional;
import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Vote;

/// Detects a validator whose whole disk went back in time, or whose key runs twice. Nothing on its own disk shows that,
/// so the others remind it of its latest vote. A vote leaves only after it is in the journal: a validator that is shown
/// its own signature under an unknown vote has lost votes, and abstains for the rest of the epoch.
final class RollbackDetector {
    private final Replica replica;
    private final Vote[] latest;
    /// Whether a validator's last report was of a position before its latest vote.
    private final boolean[] wasBehind;

    RollbackDetector(Replica replica) {
        this.replica = replica;
        this.latest = new Vote[replica.validators.size()];
        this.wasBehind = new boolean[latest.length];
    }

    /// Notes a vote that came from its signer.
    void saw(Vote vote) {
        Vote before = latest[vote.signer()];
        if (before == null || before.subject().view() <= vote.subject().view()) {
            latest[vote.signer()] = vote;
        }
    }

    void reminded(Vote vote) {
        if (isForgotten(vote)) {
            replica.votes = false;
            replica.begin();
            replica.output.rolledBack(vote.subject().view());
        }
    }

    /// Reminds a validator of its latest vote until that view is final there, and once more after that. The first
    /// message to a restarted peer is often lost on the old stream, while the certificates after it arrive.
    void remind(int from, Standing standing) {
        if (from < 0 || from >= latest.length || standing.abstains()) {
            return;
        }
        // After a restart of this node, the certificate is all that it has of the others' votes.
        replica.chain
                .finalization()
                .ifPresent(certificate -> certificate.votes().forEach(this::saw));
        boolean behind = latest[from] != null && latest[from].subject().view() > standing.decided();
        if (behind || wasBehind[from]) {
            // With the receiver's own position, which an earlier version does not answer.
            var reminder = new Standing(standing.view(), standing.decided(), !replica.votes, Optional.of(latest[from]));
            replica.send(from, reminder);
        }
        wasBehind[from] = behind;
    }

    private boolean isForgotten(Vote vote) {
        if (!replica.votes || vote.signer() != replica.self) {
            return false;
        }
        Subject subject = vote.subject();
        // Votes of final views are not kept, so only their views can be compared.
        boolean unknown = subject.view() > replica.promised
                || subject.view() > replica.chain.tip().view() && !isOwn(subject);
        return unknown && replica.isSigned(vote);
    }

    private boolean isOwn(Subject subject) {
        Vote own = replica.rounds.of(subject.view()).own(subject.kind());
        return own != null && own.subject().equals(subject);
    }
}
