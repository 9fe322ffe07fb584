package network.mycelium.kubernetes.provider.server;

import java.io.IOException;
import network.mycelium.https.Exchange;
import network.mycelium.kubernetes.core.object.JsonObject;

/// Serves the subresources `log`, `exec`, `attach` and `portforward` of pods. Thread-safe.
public interface PodStreams {
    /// The server has checked the caller's access, and that the pod exists. It may block until the stream ends.
    ///
    /// @throws StatusException before the response has started, to answer with that status
    void serve(String subresource, JsonObject pod, Exchange exchange) throws IOException;
}
