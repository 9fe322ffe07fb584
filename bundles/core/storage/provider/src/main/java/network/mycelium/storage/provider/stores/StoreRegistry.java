package network.mycelium.storage.provider.stores;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.provider.disk.FileTaker;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// All stores, in `data/stores` of the node home. Nothing is read or written before somebody asks.
@Component
public final class StoreRegistry implements StoreAdmin, StoreMaintenance {
    /// Finds this one among all services of its kind.
    static final String IT = "(component.name=network.mycelium.storage.provider.stores.StoreRegistry)";

    private static final Logger LOG = System.getLogger(StoreRegistry.class.getName());
    static final long LEAST_QUOTA = 1 << 20;

    /// Who has a store open.
    ///
    /// @param owner the service object of a bundle
    /// @param title of that bundle, for messages
    /// @param quota of the disk
    private record Held(Object owner, String title, OpenStore store, ReservedQuota quota) {
        void close() {
            store.close();
            quota.close();
        }
    }

    private final Path root;
    /// Asked when the first store is opened: then the machine is looked at, not at boot.
    private final Supplier<Resources> resources;

    private final SecureRandom random = new SecureRandom();
    /// Guarded by this, as all that opens, closes and removes.
    private final Map<String, Held> open = new TreeMap<>();

    private boolean cleaned;

    @Activate
    public StoreRegistry(BundleContext context, @Reference ComponentServiceObjects<Resources> resources) {
        this(Path.of(context.getProperty("mycelium.home"), "data", "stores"), resources::getService);
    }

    StoreRegistry(Path root, Supplier<Resources> resources) {
        this.root = root;
        this.resources = resources;
    }

    private static String key(StoreFolder folder) {
        return folder.bundle() + "/" + folder.name();
    }

    private interface Opening {
        OpenStore open(StoreFolder folder, long quota, Runnable changed) throws IOException;
    }

    /// @param inBackups see [network.mycelium.storage.Log.Options]
    OpenStore log(Object owner, String bundle, String title, String name, long quota, boolean inBackups) {
        return open(owner, new StoreFolder(root, bundle, name), title, "log", quota, (folder, effective, changed) -> {
            if (!inBackups) {
                BackupMarks.never(folder.path());
            }
            return OpenStore.log(folder, effective, random::nextLong, changed);
        });
    }

    OpenStore blocks(Object owner, String bundle, String title, String name, long quota) {
        return open(
                owner, new StoreFolder(root, bundle, name), title, "blocks", quota, (folder, effective, changed) -> {
                    BackupMarks.cache(folder.path());
                    return OpenStore.blocks(folder, effective, random::nextLong, changed);
                });
    }

    private synchronized OpenStore open(
            Object owner, StoreFolder folder, String title, String kind, long quota, Opening opening) {
        Held held = open.get(key(folder));
        if (held != null && held.owner() != owner) {
            throw new StorageException(
                    "%s is open by %s. One version of a bundle can have it open: it is free when that one stops, or closes it."
                            .formatted(folder.title(), held.title()),
                    null);
        }
        try {
            StoreFolder.Description before = folder.description();
            if (!before.kind().isEmpty() && !before.kind().equals(kind)) {
                throw new StorageException(
                        "%s holds %s, not %s. Use another name, or remove it first."
                                .formatted(folder.title(), before.kind(), kind),
                        null);
            }
            if (held != null) {
                return held.store();
            }
            if (!cleaned) {
                StoreFolder.clean(root);
                cleaned = true;
            }
            var described = new StoreFolder.Description(kind, quota, before.operatorQuota());
            var reserved = new ReservedQuota(folder, resources.get(), before.operatorQuota());
            return open(owner, folder, title, described, opening, reserved);
        } catch (IOException e) {
            throw folder.failed("cannot be opened", e);
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            throw folder.failed("cannot be opened", e);
        }
    }

    private OpenStore open(
            Object owner,
            StoreFolder folder,
            String title,
            StoreFolder.Description described,
            Opening opening,
            ReservedQuota reserved)
            throws IOException {
        OpenStore store = null;
        try {
            folder.describe(described);
            store = opening.open(folder, described.effective(), reserved::update);
            reserved.update();
            open.put(key(folder), new Held(owner, title, store, reserved));
            return store;
        } finally {
            if (store == null) {
                reserved.close();
            }
        }
    }

    synchronized boolean close(Object owner, String bundle, String name) {
        StoreFolder folder = new StoreFolder(root, bundle, name);
        Held held = open.get(key(folder));
        if (held == null || held.owner() != owner) {
            return false;
        }
        open.remove(key(folder));
        held.close();
        return true;
    }

    /// Closes all that somebody has open.
    synchronized void closeAll(Object owner) {
        open.values().removeIf(held -> {
            if (held.owner() == owner) {
                held.close();
                return true;
            }
            return false;
        });
    }

    synchronized boolean remove(Object owner, String bundle, String name) {
        StoreFolder folder = new StoreFolder(root, bundle, name);
        Held held = open.get(key(folder));
        if (held != null && held.owner() == owner) {
            close(owner, bundle, name);
        } else if (held != null) {
            throw inUse(folder, held);
        }
        if (!folder.exists()) {
            return false;
        }
        erase(folder);
        return true;
    }

    private static StorageException inUse(StoreFolder folder, Held held) {
        return new StorageException(
                "%s is open by %s. Stop that bundle, or unload its component, first."
                        .formatted(folder.title(), held.title()),
                null);
    }

    private static void erase(StoreFolder folder) {
        try {
            folder.remove();
            LOG.log(Level.INFO, "removed the store {0} of {1} with its files", folder.name(), folder.bundle());
        } catch (IOException e) {
            throw folder.failed("could not be removed as a whole", e);
        }
    }

    List<StoreFolder> folders() throws IOException {
        return StoreFolder.all(root);
    }

    /// Gives the files of a store. One that is not open cannot be opened meanwhile.
    void copy(StoreFolder folder, FileTaker taker) throws IOException {
        Held held;
        synchronized (this) {
            held = open.get(key(folder));
            if (held == null) {
                folder.copyTo(taker);
                return;
            }
        }
        held.store().copyTo(taker);
    }

    @Deactivate
    synchronized void deactivate() {
        open.values().forEach(Held::close);
        open.clear();
    }

    @Override
    public synchronized List<Store> stores() {
        List<Store> stores = new ArrayList<>();
        try {
            for (StoreFolder folder : StoreFolder.all(root)) {
                stores.add(store(folder));
            }
        } catch (IOException e) {
            throw new StorageException("The stores in %s cannot be listed: %s".formatted(root, e), e);
        }
        return stores;
    }

    private Store store(StoreFolder folder) throws IOException {
        StoreFolder.Description description = folder.description();
        Held held = open.get(key(folder));
        return new Store(
                folder.bundle(),
                folder.name(),
                description.kind(),
                folder.bytes(),
                description.effective(),
                held != null,
                held == null ? -1 : held.store().entries(),
                held == null ? List.of() : held.store().problems());
    }

    private StoreFolder existing(String bundle, String name) {
        StoreFolder folder = new StoreFolder(root, bundle, name);
        if (!folder.exists()) {
            throw new StorageException("There is no store %s of %s.".formatted(name, bundle), null);
        }
        return folder;
    }

    private OpenStore opened(StoreFolder folder) {
        Held held = open.get(key(folder));
        if (held == null) {
            throw new StorageException(folder.title() + " is not open. Load the component that uses it first.", null);
        }
        return held.store();
    }

    @Override
    public synchronized void quota(String bundle, String name, long bytes) {
        if (bytes != 0 && bytes < LEAST_QUOTA) {
            throw new IllegalArgumentException("A quota is at least 1 MiB, or 0 for that of the bundle.");
        }
        StoreFolder folder = existing(bundle, name);
        try {
            StoreFolder.Description before = folder.description();
            var after = new StoreFolder.Description(before.kind(), before.quota(), bytes);
            Held held = open.get(key(folder));
            if (held != null && after.effective() > 0) {
                held.quota().operatorQuota(bytes);
                held.store().quota(after.effective());
            }
            folder.describe(after);
        } catch (IOException e) {
            throw folder.failed("takes no quota", e);
        }
    }

    @Override
    public List<String> scrub(String bundle, String name, BooleanSupplier goOn) {
        OpenStore store;
        synchronized (this) {
            store = opened(existing(bundle, name));
        }
        return store.scrub(goOn);
    }

    @Override
    public long compact(String bundle, String name) {
        OpenStore store;
        synchronized (this) {
            store = opened(existing(bundle, name));
        }
        return store.compact();
    }

    @Override
    public synchronized void remove(String bundle, String name) {
        StoreFolder folder = existing(bundle, name);
        Held held = open.get(key(folder));
        if (held != null) {
            throw inUse(folder, held);
        }
        erase(folder);
    }

    @Override
    public synchronized int removeAll(String bundle) {
        try {
            List<StoreFolder> folders = StoreFolder.all(root).stream()
                    .filter(folder -> folder.bundle().equals(bundle))
                    .toList();
            for (StoreFolder folder : folders) {
                Held held = open.get(key(folder));
                if (held != null) {
                    throw inUse(folder, held);
                }
            }
            folders.forEach(StoreRegistry::erase);
            return folders.size();
        } catch (IOException e) {
            throw new StorageException("The stores in %s cannot be listed: %s".formatted(root, e), e);
        }
    }

    @Override
    public synchronized void move(String bundle, List<String> names, String to) {
        for (String name : names) {
            StoreFolder folder = existing(bundle, name);
            Held held = open.get(key(folder));
            if (held != null) {
                throw inUse(folder, held);
            }
            var target = new StoreFolder(root, to, name);
            if (target.exists()) {
                throw new StorageException(
                        "%s exists. Remove it first: `storage remove %s %s`.".formatted(target.title(), to, name),
                        null);
            }
        }
        for (String name : names) {
            var folder = new StoreFolder(root, bundle, name);
            try {
                folder.moveTo(new StoreFolder(root, to, name));
                LOG.log(Level.INFO, "moved the store {0} from {1} to {2}", name, bundle, to);
            } catch (IOException e) {
                throw folder.failed("cannot be moved", e);
            }
        }
    }

    @Override
    public synchronized Map<String, List<String>> damage() {
        Map<String, List<String>> damage = new TreeMap<>();
        open.forEach(
                (key, held) -> damage.put(key.replace('/', ' '), held.store().problems()));
        damage.values().removeIf(List::isEmpty);
        return damage;
    }
}
