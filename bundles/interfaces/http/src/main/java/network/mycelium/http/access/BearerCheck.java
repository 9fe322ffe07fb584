package network.mycelium.http.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import network.mycelium.https.TokenGrant;

/// Finds the grant of an `Authorization` header, for the listeners of other components. Thread-safe.
public final class BearerCheck {
    private static final Logger LOG = System.getLogger(BearerCheck.class.getName());
    private static final String BEARER = "Bearer ";

    private final Tokens tokens;
    private final FailedAttempts attempts = new FailedAttempts(System::nanoTime);

    public BearerCheck(Tokens tokens) {
        this.tokens = tokens;
    }

    /// @param authorization null if the header is absent
    public Optional<TokenGrant> grant(String authorization) {
        return Optional.ofNullable(authorization)
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .flatMap(value -> tokens.find(value.substring(BEARER.length()).strip()))
                .map(token -> new TokenGrant(token.name(), token.access(), token.signs(), token.namespaces()));
    }

    /// Logs an invalid token, at a limited rate.
    public void refused(String address) {
        if (!attempts.failed(address).isPositive()) {
            LOG.log(Level.WARNING, "received an invalid token from {0}", address);
        }
    }
}
