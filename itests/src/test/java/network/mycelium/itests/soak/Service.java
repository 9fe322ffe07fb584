package network.mycelium.itests.soak;

import java.io.IOException;

/// A workload whose containers clients reach at a published port of any node.
interface Service extends Workload {
    /// Sends a request from outside, through one node.
    ///
    /// @throws IOException if it gets no valid response
    void probe(int host) throws IOException;

    /// Whether status lists it under this name.
    default boolean isListedAs(String deployment) {
        return deployment.equals(name());
    }
}
