package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.decision.Lies.Proven;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Has a validator excluded that was proved to have lied. Operators are members by the charter: their keyholders must
/// see to them. One thread at a time.
public final class EquivocationReporter {
    private static final long TURN_MILLIS = 2_000;
    private static final Duration FOREVER = Duration.ofDays(100 * 365);
    private static final Logger LOG = System.getLogger(EquivocationReporter.class.getName());

    private final Key self;
    private final Lies lies;
    private final NetworkIdentity identity;
    private final Statements statements;
    private final MemberDecisions decisions;
    private final LongSupplier millis;
    private final Map<Equivocation, Long> seen = new HashMap<>();

    /// @param millis a clock that only grows
    public EquivocationReporter(
            Key self,
            Lies lies,
            NetworkIdentity identity,
            Statements statements,
            MemberDecisions decisions,
            LongSupplier millis) {
        this.self = self;
        this.lies = lies;
        this.identity = identity;
        this.statements = statements;
        this.decisions = decisions;
        this.millis = millis;
    }

    /// Each validator leaves it to the one before it for a while.
    public void work(Validators validators) {
        for (Proven proven : lies.all()) {
            long since = seen.computeIfAbsent(proven.lie(), lie -> millis.getAsLong());
            long turn = Math.floorMod(
                    validators.indexOf(self) - proven.lie().evidence().first().signer() - 1, validators.size());
            if (since >= 0 && millis.getAsLong() - since >= turn * TURN_MILLIS) {
                accuse(proven);
                seen.put(proven.lie(), -1L);
            }
        }
    }

    private void accuse(Proven proven) {
        PeerId peer = PeerId.parse(proven.liar().peer());
        Optional<Member> liar = identity.member(peer).filter(member -> !member.revoked());
        if (liar.isEmpty() || isAccused(liar.get())) {
            return;
        }
        if (liar.get().access() == Access.FULL) {
            LOG.log(
                    Level.WARNING,
                    "the operator {0} lied as a validator: `network charter` can take it out",
                    liar.get().name());
            return;
        }
        try {
            decisions.exclude(
                    peer, "as a validator " + proven.lie().text(), proven.lie().toBytes(), FOREVER);
        } catch (IdentityException e) {
            LOG.log(
                    Level.WARNING,
                    "{0} lied, and is not accused: {1}",
                    liar.get().name(),
                    e.getMessage());
        }
    }

    private boolean isAccused(Member liar) {
        return statements.proposals().stream()
                .anyMatch(waiting -> waiting.kind().equals(MemberDecisions.EXCLUSION)
                        && liar.keys().anyMatch(key -> key.toString().equals(waiting.key())));
    }
}
