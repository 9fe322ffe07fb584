package network.mycelium.bft.provider.epoch;

import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestPool;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.replica.Validator;
import network.mycelium.identity.Quorum.Epoch;
import network.mycelium.identity.core.wire.Key;

/// This node's part in an epoch. Thread-safe.
public final class Part {
    private final Epoch epoch;
    private final Validators validators;
    private final Key self;
    private final boolean votes;
    private final RequestPool pool;
    private final Follower follower;
    private final Validator validator;

    Part(
            Epoch epoch,
            Validators validators,
            Key self,
            boolean votes,
            RequestPool pool,
            Follower follower,
            Validator validator) {
        this.epoch = epoch;
        this.validators = validators;
        this.self = self;
        this.votes = votes;
        this.pool = pool;
        this.follower = follower;
        this.validator = validator;
    }

    public Epoch epoch() {
        return epoch;
    }

    public Validators validators() {
        return validators;
    }

    /// Whether this node is one of the validators, with or without a vote.
    public boolean isValidator() {
        return validators.indexOf(self) >= 0;
    }

    /// Whether this node votes. After losing its journal, it votes only when a charter names it with another
    /// key.
    public boolean votes() {
        return votes && !validator.isRolledBack();
    }

    boolean hasDecided() {
        return follower.hasDecided();
    }

    /// The last final one.
    public Ledger ledger() {
        return follower.ledger();
    }

    public Validator validator() {
        return validator;
    }

    /// Has a request ordered whose signature is known to be right.
    public void add(Request request) {
        var _ = validator.call(() -> pool.add(request, follower.ledger()));
    }
}
