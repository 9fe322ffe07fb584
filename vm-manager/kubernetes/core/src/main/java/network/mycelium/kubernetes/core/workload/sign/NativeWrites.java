package network.mycelium.kubernetes.core.workload.sign;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Director.RefusedException;
import network.mycelium.identity.IdentityException;
import network.mycelium.kubernetes.core.object.JsonObject;

/// The signed changes of deployments and secrets. They block, and their exceptions have a message for users.
/// Thread-safe.
public interface NativeWrites {
    /// Signs a whole document, even if no node can run it now.
    ///
    /// @throws IOException if an image is unavailable
    void apply(JsonObject document) throws IOException, RefusedException;

    /// Signs a change of some fields, as `DeploymentRequest.patch`.
    void patch(JsonObject fields) throws IOException, RefusedException;

    void delete(String instance) throws RefusedException;

    /// How to approve the last change of a deployment; empty unless it lacks signatures.
    Optional<String> proposal(String instance);

    /// The names of all secrets.
    Set<String> values();

    /// Whether exactly this content is in effect.
    boolean hasValue(String name, String content);

    void putValue(String name, String content) throws IdentityException;

    void removeValue(String name) throws IdentityException;

    /// As [#proposal], for a secret.
    Optional<String> valueProposal(String name);
}
