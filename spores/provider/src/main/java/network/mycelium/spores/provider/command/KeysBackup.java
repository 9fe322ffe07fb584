package network.mycelium.spores.provider.command;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import network.mycelium.node.backup.BackupSource;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.SavedKeys;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Puts the keys of the primary spore into each node's backup, as `spore backup` writes them: journals do not come
/// back, and one backup may be all that is left of a network.
@Component
public final class KeysBackup implements BackupSource {
    private static final String FOLDER = SavedKeys.DIRECTORY;
    private static final Logger LOG = System.getLogger(KeysBackup.class.getName());

    private final Coordination keys;

    @Activate
    public KeysBackup(@Reference Coordination keys) {
        this.keys = keys;
    }

    @Override
    public List<String> paths() {
        return List.of(FOLDER);
    }

    @Override
    public void addTo(network.mycelium.node.backup.Backup backup) throws IOException {
        try {
            byte[] all = Backup.take(keys).bytes();
            backup.add(FOLDER + "/keys", out -> out.write(all));
        } catch (CoordinationException e) {
            // A node without its network needs a backup more than others.
            LOG.log(Level.WARNING, "the keys of the primary spore are not in the backup: {0}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The backup was interrupted", e);
        }
    }
}
