package network.mycelium.identity.provider.charters;

import java.util.List;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Rule;
import network.mycelium.identity.core.signer.NextCharter;
import network.mycelium.identity.core.state.Holding;

/// The number of operators who should sign directives and orders, as `network init --threshold` gave it. A charter
/// cannot ask for more operators than it has, so a statement keeps the number, and each new operator raises the rules
/// toward it. A rule that operators have set to something else is left alone.
public final class RequestedThreshold {
    public static final Register REGISTER = new Register("threshold", "operators");

    private RequestedThreshold() {}

    /// @throws IllegalArgumentException if no charter could have that many operators
    public static byte[] body(int threshold) {
        if (threshold < 1 || threshold > Charter.MAX_KEYHOLDERS) {
            throw new IllegalArgumentException(
                    "Invalid threshold %d: expected 1 to %d".formatted(threshold, Charter.MAX_KEYHOLDERS));
        }
        return new byte[] {(byte) threshold};
    }

    /// @param next the present charter with one more operator
    static NextCharter applied(NextCharter next, Holding holding) {
        int requested = holding.holds(REGISTER)
                .map(held -> held.statement().body())
                .map(body -> body.length == 1 ? (int) body[0] : 0)
                .orElse(0);
        int operators = holding.operators().size();
        NextCharter applied = next;
        for (String kind : List.of("order", Rule.OTHERS)) {
            Rule rule = holding.charter().rule(kind);
            if (requested > 0 && rule.operators() == Math.min(requested, operators)) {
                applied = applied.rule(new Rule(kind, Math.min(requested, operators + 1), rule.once()));
            }
        }
        return applied;
    }
}
