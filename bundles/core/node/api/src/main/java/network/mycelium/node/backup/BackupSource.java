package network.mycelium.node.backup;

import java.io.IOException;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// Gives backups what a restored node shall begin with, where that is not what lies on the disk: because it is written
/// to all the time, or because it must not come back as it was. A service.
@ConsumerType
public interface BackupSource {
    /// Files and directories that only this source puts into a backup, such as `data/stores`, as paths in the node
    /// home.
    List<String> paths();

    /// Adds what of them is to come back; nothing, if nothing is.
    ///
    /// @throws IOException if it cannot be read: then there is no backup
    void addTo(Backup backup) throws IOException;
}
