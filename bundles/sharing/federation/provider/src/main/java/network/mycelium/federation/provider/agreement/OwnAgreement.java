package network.mycelium.federation.provider.agreement;

import java.util.Locale;
import network.mycelium.federation.core.Agreement;
import network.mycelium.identity.Statement;

/// This network's half of an agreement, as its charter has approved it.
public record OwnAgreement(Agreement agreement, Statement statement, State state) {
    /// Whether this network serves it.
    public enum State {
        ACTIVE,
        SUSPENDED,
        REVOKED,
        EXPIRED,
        /// The isolation mode is `strict`.
        ISOLATED,
        /// Another agreement, signed concurrently, has the same name.
        DUPLICATE;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }

    public String name() {
        return agreement.name();
    }

    public String partner() {
        return agreement.partner();
    }
}
