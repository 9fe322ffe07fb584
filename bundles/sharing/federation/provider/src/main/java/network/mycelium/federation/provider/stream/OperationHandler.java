package network.mycelium.federation.provider.stream;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.federation.core.Grant;

/// Serves one operation on the exporting bridge. The bridge has checked the partner's proof, the level and the limits.
public interface OperationHandler {
    /// Why a request is not allowed. It is called before [#serve], and again after each change of the agreement: a
    /// refusal then resets the stream. It must not block.
    ///
    /// @throws IllegalArgumentException if the request is malformed
    Optional<String> refusal(Grant grant, byte[] request);

    /// Why this bridge cannot serve the operation now. The partner then tries another. It must not block.
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /// Runs on a virtual thread. The stream is closed when this returns, and reset when it throws.
    void serve(Grant grant, byte[] request, BridgeStream stream) throws IOException;
}
