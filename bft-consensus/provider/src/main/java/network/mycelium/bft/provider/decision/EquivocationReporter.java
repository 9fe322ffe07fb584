package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.decision.EquivocationLog.Proven;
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
    private final EquivocationLog lies;
    private final NetworkIdentity identity;
    private final Statements statements;
    private final MemberDecisions decisions;
    private final LongSupplier millis;
    private final Map<Equivocation, Long> seen = new HashMap<>();

    /// @param millis a clock that only grows
    public EquivocationReporter(
            Key self,
            EquivocationLog lies,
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
        PeerId peer = PeerId.parse(proven.validator().peer());
        Optional<Member> member = identity.member(peer).filter(one -> !one.revoked());
        if (member.isEmpty() || isAccused(member.get())) {
            return;
        }
        if (member.get().access() == Access.FULL) {
            LOG.log(
                    Level.WARNING,
                    "the operator {0} equivocated as a validator; remove it with `network charter`",
                    member.get().name());
            return;
        }
        try {
            decisions.exclude(
                    peer, "as a validator " + proven.lie().text(), proven.lie().toBytes(), FOREVER);
        } catch (IdentityException e) {
            LOG.log(
                    Level.WARNING,
                    "{0} equivocated, but its exclusion could not be proposed: {1}",
                    member.get().name(),
                    e.getMessage());
        }
    }

    private boolean isAccused(Member member) {
        return statements.proposals().stream()
                .anyMatch(waiting -> waiting.kind().equals(MemberDecisions.EXCLUSION)
                        && member.keys().anyMatch(key -> key.toString().equals(waiting.key())));
    }
}
