package network.mycelium.containers;

import java.util.List;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import org.osgi.annotation.versioning.ProviderType;

/// The secrets and configuration values that deployments mount. A service of the component `containers`; thread-safe.
/// It never returns a value.
@ProviderType
public interface ContainerSecrets {
    /// The size limit of a value. One above 32 KiB takes several statements.
    ///
    /// @since 1.1
    int MAX_BYTES = 2 << 20;

    /// Each kind has its own names.
    enum Kind {
        /// For the field `secrets` of a deployment.
        SECRET,
        /// For the field `config` of a deployment.
        CONFIG
    }

    /// The names of all values of a kind.
    List<String> names(Kind kind);

    /// Creates or replaces a value.
    ///
    /// @param readers the nodes that can decrypt it
    /// @return the signed statement, which may still require other signatures
    /// @throws IllegalArgumentException if the name is invalid
    /// @throws IdentityException if this node may not sign it
    Statement put(Kind kind, String name, byte[] value, Readers readers) throws IdentityException;

    /// Removes a value.
    ///
    /// @return as [#put]
    /// @throws IdentityException if there is no such value, or this node may not sign the removal
    Statement remove(Kind kind, String name) throws IdentityException;

    /// Whether exactly this value is in effect. False if this node cannot read it.
    ///
    /// @since 1.1
    boolean matches(Kind kind, String name, byte[] value);
}
