package network.mycelium.component.fence;

import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Grants the fences of a network. A component that can decide for all nodes registers this service on each of them,
/// and the charter names the one that is used. Thread-safe; a call may take some seconds.
///
/// An authority promises:
/// 1. It grants a name to nobody else before a whole term has passed since it last answered the holder, by a clock that
///    nobody sets; or before the holder has released it.
/// 2. Of two grants of a name the later one has the greater token.
/// 3. When it starts, it takes an epoch that is not less than [Fencing#epoch] of any of its nodes, and waits for its
///    longest term before it grants anything. The fences of the previous authority have ended by then.
/// 4. It grants a node nothing of an epoch less than that node's [Fencing#epoch]: who joins may have given itself
///    fences, or had those of another network. A later epoch begins then.
@ConsumerType
public interface FencingAuthority {
    /// The name of the primary spore, to which a network listens by default.
    String PRIMARY = "primary";
    /// The name of the validators' quorum, to which it listens where the charter has the quorum decide about `fence`.
    String QUORUM = "quorum";

    /// [#PRIMARY] or [#QUORUM].
    String name();

    /// Which authority in turn this is; the next one's is greater. From 1 to [Grant#MAX_EPOCH].
    long epoch();

    /// @throws FencingException HELD or UNAVAILABLE
    Grant acquire(String name) throws FencingException;

    /// Grants another term from now.
    ///
    /// @return whether the grant still holds; false for one that ended or was taken back
    /// @throws FencingException UNAVAILABLE if that is not known now
    boolean renew(Grant grant) throws FencingException;

    /// As [#renew], for a holder that accepts another term, up to [FenceTerm#longest].
    ///
    /// A shorter term does not revoke the rest of the given grant's. So a holder passes a grant with a shorter term
    /// only when it no longer relies on a longer one.
    ///
    /// @return the grant with the term that holds from now; empty for one that ended or was taken back
    /// @since 1.4
    default Optional<Grant> extend(Grant grant) throws FencingException {
        return renew(grant) ? Optional.of(grant) : Optional.empty();
    }

    /// Takes back what its holder needs no more. Does nothing if it ended already.
    ///
    /// @throws FencingException UNAVAILABLE; it ends with its term then
    void release(Grant grant) throws FencingException;

    /// A fence as it is granted to one node.
    ///
    /// @param number greater than those of all grants before in this epoch, from 0 to [#MAX_NUMBER]
    /// @param term for how long it holds from when it was asked for; a third of it must do to stop what it is for
    record Grant(String name, long epoch, long number, Duration term) {
        public static final long MAX_EPOCH = (1L << 23) - 1;
        public static final long MAX_NUMBER = (1L << 40) - 1;

        public Grant {
            if (epoch < 1 || epoch > MAX_EPOCH || number < 0 || number > MAX_NUMBER) {
                throw new IllegalArgumentException(
                        "A grant has an epoch from 1 to %d and a number from 0 to %d, not %d and %d"
                                .formatted(MAX_EPOCH, MAX_NUMBER, epoch, number));
            }
        }

        /// The epoch in the upper bits, the number in the lower ones.
        public long token() {
            return (epoch << 40) | number;
        }
    }
}
