package network.mycelium.identity.provider.view;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.identity.Member;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.state.MemberState;

/// The [Member] that was last derived from each member's state. Control loops list all members in every pass, and
/// deriving one parses and encodes several keys. Not thread-safe.
public final class MemberCache {
    private record Derived(MemberState state, List<Operator> operators, Member member) {}

    private final Map<String, Derived> byId = new HashMap<>();

    /// The store replaces a state whenever it changes. The other two inputs can change without it.
    ///
    /// @param operators the first of them may stand for the issuer
    Member get(MemberState state, boolean excluded, List<Operator> operators, Supplier<Member> derive) {
        Derived known = byId.get(state.id());
        if (known == null
                || known.state() != state
                || known.member().revoked() != excluded
                || !known.operators().equals(operators)) {
            known = new Derived(state, operators, derive.get());
            byId.put(state.id(), known);
        }
        return known.member();
    }

    void retain(Predicate<String> ids) {
        byId.keySet().removeIf(ids.negate());
    }
}
