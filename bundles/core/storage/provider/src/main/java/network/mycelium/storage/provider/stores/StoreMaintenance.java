package network.mycelium.storage.provider.stores;

import java.util.List;
import java.util.Map;

/// What this bundle's commands and health check need beyond [network.mycelium.storage.StoreAdmin]. Thread-safe.
public interface StoreMaintenance {
    /// Gives closed stores to another bundle name. Nothing is moved if one is open, or exists there already.
    ///
    /// @throws network.mycelium.storage.StorageException in these cases, and if the disk fails
    void move(String bundle, List<String> names, String to);

    /// The known damage of each open store that has any, by bundle and name with a space between.
    Map<String, List<String>> damage();
}
