package network.mycelium.spores.provider.access;

import java.util.Optional;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.fence.FenceKeys;

/// What a node without full access may write to the keys that the component itself depends on.
public final class ProtectedKeys {
    /// The lock that voters take in turn during a rollout.
    public static final String RESTART = "spores/restart";

    private ProtectedKeys() {}

    /// @param caller its peer id
    /// @param inGroup whether it is a member of the group, and so may be a manager
    /// @return why it may not, if so
    public static Optional<String> denial(String caller, boolean inGroup, Commit commit) {
        Transaction transaction = commit.transaction();
        if (!FenceKeys.allow(caller, transaction)) {
            return Optional.of("a member may write below fences/ only to acquire its own fencing lease; other"
                    + " writes require an operator");
        }
        for (Operation write : AccessRules.writes(transaction).toList()) {
            Range range = AccessRules.range(write);
            if (SystemKeys.overlap(range, Range.prefix(AccessRules.MANAGERS))
                    && !(inGroup && isCompareAndSet(write, transaction))) {
                return Optional.of("only the managers and operators write below managers/");
            }
            if (!inGroup
                    && write instanceof Put
                    && AccessRules.ranges(RESTART + "/").anyMatch(all -> SystemKeys.overlap(all, range))) {
                return Optional.of("only the group's members wait for a turn to restart");
            }
            if (SystemKeys.overlap(range, SystemKeys.ALL) && !isOwn(write, range, commit.session())) {
                return Optional.of("only operators change the store's own keys, or another session's lock");
            }
        }
        return Optional.empty();
    }

    private static boolean isCompareAndSet(Operation write, Transaction transaction) {
        return write instanceof Put put
                && transaction.conditions().stream()
                        .anyMatch(condition -> condition instanceof Unchanged
                                && condition.key().equals(put.key()));
    }

    /// The session's own place in a lock, or the deadline of an ordinary key.
    private static boolean isOwn(Operation write, Range range, long session) {
        String key = range.from();
        if (!range.equals(Range.of(key))) {
            return false;
        }
        if (key.startsWith(SystemKeys.LOCKS)) {
            return Election.belongsTo(key, session) && !(write instanceof Put put && !put.bound());
        }
        return key.startsWith(SystemKeys.EXPIRY)
                && !AccessRules.isOperatorsOnly(range)
                && !SystemKeys.ALL.contains(key.substring(SystemKeys.EXPIRY.length()));
    }
}
