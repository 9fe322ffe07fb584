package network.mycelium.storage.provider.stores;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.backup.Backup;
import network.mycelium.node.backup.BackupSource;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.provider.disk.DiskFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Logs and blocks in a backup of the node, while bundles write to them: blocks in a full one alone, and no log whose
/// bundle does not want it back.
@Component
public final class StoresBackup implements BackupSource {
    private static final String FOLDER = "data/stores";
    private static final int BUFFER = 64 << 10;

    private final StoreRegistry registry;

    @Activate
    public StoresBackup(@Reference(target = StoreRegistry.IT) StoreAdmin registry) {
        this.registry = (StoreRegistry) registry;
    }

    @Override
    public List<String> paths() {
        return List.of(FOLDER);
    }

    @Override
    public void addTo(Backup backup) throws IOException {
        for (StoreFolder store : registry.folders()) {
            if (BackupMarks.allow(store.path(), backup.isFull())) {
                String place = "%s/%s/%s/".formatted(FOLDER, store.bundle(), store.name());
                registry.copy(
                        store, (name, file, bytes) -> backup.add(place + name, out -> transfer(file, bytes, out)));
            }
        }
    }

    private static void transfer(DiskFile file, long bytes, OutputStream out) throws IOException {
        var buffer = ByteBuffer.allocate(BUFFER);
        for (long at = 0; at < bytes; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(BUFFER, bytes - at));
            if (file.read(buffer, at) < buffer.limit()) {
                throw new IOException("A file of a store is shorter than it was: look after the disk.");
            }
            out.write(buffer.array(), 0, buffer.limit());
        }
    }
}
