package network.mycelium.bft.core.vote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import network.mycelium.bft.core.vote.Signatures.Signed;

/// The votes of one kind in one view, one of each validator. They are believed until there are enough for a
/// certificate; only then they are verified, all together.
///
/// The caller must know that a vote came from its signer. Otherwise an attacker could occupy a validator's slot with
/// an invalid signature.
public final class Ballots {
    private final Validators validators;
    private final Vote[] votes;
    private final boolean[] verified;
    private int count;

    public Ballots(Validators validators) {
        this.validators = validators;
        this.votes = new Vote[validators.size()];
        this.verified = new boolean[votes.length];
    }

    /// Takes a vote, unless its signer has voted already.
    ///
    /// @return what the signer voted first
    public Optional<Vote> add(Vote vote, boolean isVerified) {
        Vote first = votes[vote.signer()];
        if (first == null) {
            votes[vote.signer()] = vote;
            verified[vote.signer()] = isVerified;
            count++;
        }
        return Optional.ofNullable(first);
    }

    public Optional<Vote> of(int signer) {
        return Optional.ofNullable(votes[signer]);
    }

    public int count() {
        return count;
    }

    /// Makes a certificate if a quorum voted for this.
    ///
    /// @param invalid receives each signer whose signature is invalid; that vote is dropped
    public Optional<Certificate> certify(Subject subject, Signatures signatures, IntConsumer invalid) {
        if (count < validators.quorum() || count(subject) < validators.quorum()) {
            return Optional.empty();
        }
        verify(subject, signatures, invalid);
        if (count(subject) < validators.quorum()) {
            return Optional.empty();
        }
        List<Vote> found = new ArrayList<>(votes.length);
        for (Vote vote : votes) {
            if (isFor(vote, subject)) {
                found.add(vote);
            }
        }
        return Optional.of(new Certificate(subject, found));
    }

    private int count(Subject subject) {
        int same = 0;
        for (Vote vote : votes) {
            same += isFor(vote, subject) ? 1 : 0;
        }
        return same;
    }

    /// Kind and view are the same for all votes here.
    private static boolean isFor(Vote vote, Subject subject) {
        return vote != null && vote.subject().block().equals(subject.block());
    }

    private void verify(Subject subject, Signatures signatures, IntConsumer invalid) {
        byte[] message = subject.signingInput(validators.epoch());
        List<Signed> batch = new ArrayList<>(votes.length);
        List<Integer> signers = new ArrayList<>(votes.length);
        for (int i = 0; i < votes.length; i++) {
            if (!verified[i] && isFor(votes[i], subject)) {
                batch.add(new Signed(validators.keys().get(i), message, votes[i].signature()));
                signers.add(i);
            }
        }
        List<Integer> wrong = signatures.wrong(batch);
        signers.forEach(i -> verified[i] = true);
        for (int place : wrong) {
            int signer = signers.get(place);
            votes[signer] = null;
            count--;
            verified[signer] = false;
            invalid.accept(signer);
        }
    }
}
