package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/// A request or a response of the card protocol. `card.proto` describes the fields.
public record CardExchange(
        Kind kind, Duration roundTrip, boolean linked, long digest, Set<Long> known, List<SignedCard> cards) {
    /// What a request is for, in the order of the numbers on the wire.
    public enum Kind {
        PUSH,
        OPEN,
        HEARTBEAT,
        CLOSE,
        SYNC
    }

    public static CardExchange of(Kind kind, List<SignedCard> cards) {
        return new CardExchange(kind, Duration.ZERO, false, 0, Set.of(), cards);
    }

    public CardExchange withRoundTrip(Duration measured) {
        return new CardExchange(kind, measured, linked, digest, known, cards);
    }
}
