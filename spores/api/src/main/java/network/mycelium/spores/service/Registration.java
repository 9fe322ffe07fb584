package network.mycelium.spores.service;

import org.osgi.annotation.versioning.ProviderType;

/// A service that this node offers, until this is closed or its bundle stops. Thread-safe.
@ProviderType
public interface Registration extends AutoCloseable {
    /// Tells the others how it stands with it from now on.
    void health(Health health);

    /// Takes it back; a second time does nothing.
    @Override
    void close();
}
