package network.mycelium.spores.provider.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.Restoration;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.client.GroupAdmin;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The keys of the primary spore in the network's backup. Operators store them. Unlike [KeysBackup], it fails if the
/// store does not answer.
@Component(property = "mycelium.network=optional")
public final class KeysPart implements BackupPart {
    private final Coordination keys;
    private final GroupAdmin admin;
    private final BooleanSupplier isOperator;
    private final SavedKeys saved;

    @Activate
    public KeysPart(
            BundleContext context,
            @Reference Coordination keys,
            @Reference GroupAdmin admin,
            @Reference NetworkIdentity identity,
            @Reference Host host) {
        this.keys = keys;
        this.admin = admin;
        this.saved = SavedKeys.of(context);
        this.isOperator = () -> identity.member(host.id())
                .filter(self -> self.access() == Access.FULL)
                .isPresent();
    }

    @Override
    public String component() {
        return "spores";
    }

    @Override
    public List<Item> items(String node) {
        return isOperator.getAsBoolean() ? List.of(new Item("keys", this::write)) : List.of();
    }

    private void write(OutputStream out) throws IOException {
        try {
            out.write(Backup.take(keys).bytes());
        } catch (CoordinationException e) {
            throw unavailable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The backup was interrupted", e);
        }
    }

    private static IOException unavailable(CoordinationException cause) {
        return new IOException("the primary spore is unavailable: " + cause.getMessage(), cause);
    }

    /// The records of volumes and jobs are among the keys.
    @Override
    public boolean restoresFirst() {
        return true;
    }

    @Override
    public Map<String, String> restore(List<Stored> items, String node) throws IOException, InterruptedException {
        for (Stored item : items) {
            try {
                Backup backup = Backup.read(download(item));
                new Restoration(Backup.take(keys), backup, true).run(keys, admin);
                saved.restored(backup, item.time(), Backup.take(keys).revision());
            } catch (CoordinationException e) {
                throw unavailable(e);
            }
        }
        return Map.of();
    }

    @Override
    public String restoreBeside(Stored item) throws IOException {
        return "`spore restore %s` replaces the keys with it.".formatted(download(item));
    }

    private Path download(Stored item) throws IOException {
        AtomicFiles.createFolders(saved.directory());
        Path file = saved.directory().resolve("from-backup");
        try (InputStream in = item.content().open()) {
            AtomicFiles.writePrivate(file, in::transferTo);
        }
        return file;
    }
}
