package network.mycelium.node.backup;

import java.io.IOException;
import java.io.OutputStream;
import org.osgi.annotation.versioning.ProviderType;

/// A backup that is being made. For the thread that was given it, until it returns.
@ProviderType
public interface Backup {
    /// What a file shall have in it.
    @FunctionalInterface
    interface Content {
        /// @param out is not to be closed
        void writeTo(OutputStream out) throws IOException;
    }

    /// Whether it also includes data that other nodes have or that can be rebuilt.
    boolean isFull();

    /// Adds a file.
    ///
    /// @param path where it will be in the node home, divided by `/`
    /// @throws IOException if it cannot be written: then there is no backup
    void add(String path, Content content) throws IOException;
}
