package network.mycelium.containers.provider.compose.translate;

import network.mycelium.containers.ContainerSecrets.Kind;

/// Names the secrets and configuration values that a document refers to.
public interface ValueNames {
    /// The name under which a content is or will be stored. Other content gets another name, so that a changed value
    /// rolls out, and rolls back, with its deployment.
    ///
    /// @param purpose the start of the name: the namespace, a dot, and any text
    String name(Kind kind, String purpose, byte[] content);

    /// Whether an operator has stored a value of this name.
    boolean exists(Kind kind, String name);
}
