package network.mycelium.identity;

import java.util.Locale;

/// A node that belongs or belonged to the network, and how its membership stands.
public record MemberStatus(Member member, State state) {
    /// How a membership stands.
    public enum State {
        /// Its certificate is valid, or the charter names it.
        MEMBER,
        /// Its certificate has ended. An operator's node renews it without being asked.
        EXPIRED,
        /// It ran `network leave`. Its certificate stays valid, so it can join again with the same key.
        LEFT,
        /// Its membership was revoked.
        REVOKED,
        /// A decision cuts it off until the exclusion ends or `network include` lifts it. Meanwhile [Member#revoked]
        /// is true.
        EXCLUDED;

        /// As commands and metrics show it.
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
