package network.mycelium.trust.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/// How far the network trusts somebody at most, whatever single nodes saw: the body of a statement of kind `trust`,
/// whose
/// key is the subject's peer id. As text: the limit, a space, and the reason.
///
/// @param most from 0 to 1
record TrustLimit(double most, String reason) {
    static final String KIND = "trust";
    private static final int MAX_REASON = 1_000;

    /// @throws IllegalArgumentException if it is none
    TrustLimit {
        // Also where it is no number.
        if (!(most >= 0 && most <= 1)) {
            throw new IllegalArgumentException("Trust is from 0 to 1, not %s.".formatted(most));
        }
        if (reason.length() > MAX_REASON) {
            throw new IllegalArgumentException("A reason has %d characters at most.".formatted(MAX_REASON));
        }
    }

    byte[] body() {
        return "%s %s".formatted(most, reason).getBytes(UTF_8);
    }

    /// Empty if nobody can read it: then it limits nothing.
    static Optional<TrustLimit> read(byte[] body) {
        String[] words = new String(body, UTF_8).split(" ", 2);
        try {
            return Optional.of(new TrustLimit(Double.parseDouble(words[0]), words.length > 1 ? words[1] : ""));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
