package network.mycelium.node.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Writes this node's home in the format of `node backup`. A thread-safe service.
///
/// @since 1.1
@ProviderType
public interface HomeBackup {
    /// Writes all but the caches, encrypted.
    ///
    /// @param out stays open
    void write(OutputStream out, char[] passphrase) throws IOException;

    /// Writes the caches alone, unencrypted.
    ///
    /// @param out stays open
    /// @param without directories to omit, as paths in the home
    void writeCaches(OutputStream out, List<String> without) throws IOException;
}
