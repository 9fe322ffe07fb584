package network.mycelium.identity.provider.membership;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Charters;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Operator;
import network.mycelium.identity.core.document.Rule;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.keys.RecoveryKey;
import network.mycelium.identity.provider.view.MemberNames;

/// A network that begins.
///
/// @param codes recovery codes, as words
public record NewNetwork(byte[] genesis, List<String> codes) {
    /// The founder's default name.
    public static final String FOUNDER = "founder";

    private static final int CODES = 2;
    private static final int NONCE = 16;

    public static NewNetwork make(String name, Key founder, Instant now, boolean recovery) {
        return make(name, FOUNDER, founder, now, recovery);
    }

    /// @throws IllegalArgumentException if a name is invalid
    public static NewNetwork make(String name, String founderName, Key founder, Instant now, boolean recovery) {
        MemberNames.objection(founderName).ifPresent(objection -> {
            throw new IllegalArgumentException(objection);
        });
        if (name.isBlank() || !MemberNames.isPrintable(name)) {
            throw new IllegalArgumentException("A network's name is made of printable characters");
        }
        List<String> codes = new ArrayList<>();
        List<Key> keys = new ArrayList<>();
        for (int i = 0; recovery && i < CODES; i++) {
            Charters.RecoveryCode code = RecoveryKey.fresh();
            codes.add(code.words());
            keys.add(Key.of(code.key()));
        }
        byte[] nonce = new byte[NONCE];
        new SecureRandom().nextBytes(nonce);
        Charter charter = charter(List.of(new Operator(founderName, founder, 0)), keys, 1, now.toEpochMilli());
        var genesis = new Genesis(name, now.toEpochMilli(), Document.charter(charter.toBytes()), nonce);
        return new NewNetwork(Document.genesis(genesis.toBytes()).bytes(), codes);
    }

    /// Version 0 of a charter.
    ///
    /// @param signatures how many operators must sign a directive or an order
    public static Charter charter(List<Operator> operators, List<Key> recovery, int signatures, long made) {
        return new Charter(
                Optional.empty(),
                0,
                Optional.empty(),
                0,
                made,
                operators,
                recovery,
                (operators.size() + recovery.size()) / 2 + 1,
                List.of(
                        new Rule("member", 1, false),
                        new Rule("renewal", 1, false),
                        new Rule("order", signatures, true),
                        new Rule(Rule.OTHERS, signatures, false)),
                List.of(),
                0,
                List.of(),
                0);
    }
}
