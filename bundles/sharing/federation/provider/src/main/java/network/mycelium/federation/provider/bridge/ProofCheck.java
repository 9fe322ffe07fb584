package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;

/// Verifies a partner's proof against the network ID that the own half of the agreement pins.
final class ProofCheck {
    private ProofCheck() {}

    /// @throws UnavailableException if the proof is invalid, or is not about this agreement
    static ProvenAgreement verify(NetworkIdentity identity, Agreement own, byte[] proof) throws IOException {
        try {
            NetworkIdentity.Proven checked = identity.verify(proof);
            Statement statement = checked.statement();
            if (!checked.network().id().equals(own.partner())
                    || !statement.kind().equals(Agreement.KIND)
                    || !statement.key().equals(own.own().network())) {
                throw new UnavailableException("the proof is for another pair of networks");
            }
            var proven = new ProvenAgreement(Agreement.parse(statement.body()), checked.charter());
            Optional<String> mismatch = proven.mismatch(own);
            if (mismatch.isPresent()) {
                throw new UnavailableException(mismatch.get());
            }
            return proven;
        } catch (IdentityException | IllegalArgumentException e) {
            throw new UnavailableException(e.getMessage());
        }
    }
}
