package network.mycelium.ipfs.provider;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The blocks of this node and their exchange with peers, with or without a network. All other parts of the bundle
/// start after this one and stop before it. Thread-safe.
@Component(
        service = {IpfsNode.class, ContentStore.class},
        configurationPid = IpfsConfig.PID)
@Designate(ocd = IpfsConfig.class)
public final class IpfsNode implements ContentStore {
    private static final String BLOCKS = "blocks";
    private static final long USUAL_QUOTA = 10L << 30;

    private final Stores stores;
    private final Blocks blocks;
    private final BlockStore store;
    private final Exchange exchange;
    private final PinAnnouncer announcer;
    private final Content content;
    private final Duration patience;
    private final Optional<String> quotaProblem;
    private final List<Consumer<Cid>> listeners = new CopyOnWriteArrayList<>();
    private final List<BiPredicate<PeerId, Cid>> guestViews = new CopyOnWriteArrayList<>();
    private volatile NameResolver keys = NameResolver.NONE;
    private volatile NameResolver domains = NameResolver.NONE;

    @Activate
    public IpfsNode(
            BundleContext context,
            IpfsConfig config,
            @Reference Host host,
            @Reference(target = ContentRouting.ALL) ContentRouting routing,
            @Reference Stores stores,
            @Reference StoreAdmin admin,
            @Reference Resources resources,
            @Reference NetworkIdentity identity) {
        this(
                host,
                routing,
                stores,
                Quota.of(
                        config.quota(),
                        free(resources),
                        () -> usualQuota(context.getBundle().getSymbolicName(), admin, resources)),
                fetchTimeout(config));
        var readers = new PeerAccess(identity, Access.STANDARD);
        exchange.restrictTo(
                readers.or(identity::isGuest), new PeerAccess(identity, Access.LIMITED).or(identity::isGuest));
        exchange.restrictBlocks(peer ->
                readers.test(peer) ? _ -> true : block -> guestViews.stream().anyMatch(view -> view.test(peer, block)));
    }

    public IpfsNode(Host host, ContentRouting routing, Stores stores, Quota quota, Duration patience) {
        this.stores = stores;
        this.patience = patience;
        this.quotaProblem = quota.problem();
        this.blocks = stores.blocks(BLOCKS, new Blocks.Options(quota.bytes()));
        this.store = new BlockStore(blocks);
        this.exchange = new Exchange(host, routing, store);
        this.announcer = new PinAnnouncer(store.pins(), routing);
        this.content = new Content(store, store.pins(), exchange, this::pinned);
    }

    @Activate
    public void activate() {
        exchange.start();
        announcer.start();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void addOrigin(ContentOrigin origin) {
        exchange.imports().add(origin);
    }

    public void removeOrigin(ContentOrigin origin) {
        exchange.imports().remove(origin);
    }

    /// `fetch.timeout.seconds` overrides its older name, `patience.seconds`.
    static Duration fetchTimeout(IpfsConfig config) {
        int seconds = config.fetch_timeout_seconds();
        return Duration.ofSeconds(seconds > 0 ? seconds : config.patience_seconds());
    }

    /// What is stored already counts as free, so that the quota stays what it was.
    private static long usualQuota(String bundle, StoreAdmin admin, Resources resources) {
        long stored = admin.stores().stream()
                .filter(one -> one.bundle().equals(bundle) && one.name().equals(BLOCKS))
                .mapToLong(StoreAdmin.Store::bytes)
                .sum();
        return Math.clamp((free(resources) + stored) / 2, Quota.LEAST, USUAL_QUOTA);
    }

    private static long free(Resources resources) {
        Resources.Usage disk = resources.usage().get(Resource.DISK);
        return disk == null ? USUAL_QUOTA : disk.free();
    }

    private void pinned(Cid root) {
        announcer.pinned(root);
        listeners.forEach(listener -> listener.accept(root));
    }

    /// Tells of each pin that is made from now on. The listener must not wait for others.
    ///
    /// @return closing it ends that
    AutoCloseable listen(Consumer<Cid> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// See [network.mycelium.ipfs.ContentSharing#showToGuests].
    public AutoCloseable showToGuests(BiPredicate<PeerId, Cid> visible) {
        guestViews.add(visible);
        return () -> guestViews.remove(visible);
    }

    /// Why the setting of the quota is not followed; empty if it is.
    Optional<String> quotaProblem() {
        return quotaProblem;
    }

    public Blocks blocks() {
        return blocks;
    }

    public BlockStore store() {
        return store;
    }

    public Exchange exchange() {
        return exchange;
    }

    public Content content() {
        return content;
    }

    /// How long a block is waited for.
    public Duration patience() {
        return patience;
    }

    public Names names() {
        return new Names(keys, domains);
    }

    /// Sets how `/ipns/KEY` is resolved.
    public void resolveKeysBy(NameResolver resolver) {
        keys = resolver;
    }

    /// Sets how `/ipns/DOMAIN` is resolved.
    void resolveDomainsBy(NameResolver resolver) {
        domains = resolver;
    }

    /// Reads a path, and resolves the name at its start if it has one.
    ///
    /// @throws IllegalArgumentException if it is invalid
    public ContentPath path(String text) throws IOException {
        return names().path(text, patience);
    }

    // For other capabilities.

    @Override
    public Cid add(InputStream from) throws IOException {
        return content.add(from, AddOptions.DEFAULT).cid();
    }

    @Override
    public InputStream open(String path) throws IOException {
        return content.open(parsed(path), patience);
    }

    private ContentPath parsed(String path) throws IOException {
        try {
            return path(path);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void writeTo(String path, Path target) throws IOException {
        try (Reading reading = content.read(patience)) {
            reading.writeTo(reading.find(parsed(path)), target);
        }
    }

    @Override
    public void pin(Cid root) throws IOException {
        pin(root, "");
    }

    @Override
    public void pin(Cid root, String name) throws IOException {
        content.pin(root, name, true, patience);
    }

    @Override
    public boolean unpin(Cid root) throws IOException {
        try {
            return store.pins().remove(root);
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public ContentHolder holder(String name) {
        return new HeldContent(name, this, announcer::pinned);
    }

    @Override
    public List<String> holders(String prefix) throws IOException {
        return HeldContent.names(store.pins(), prefix);
    }

    @Override
    public byte[] block(Cid cid) throws IOException {
        try (Reading reading = content.read(patience)) {
            return reading.blocks().get(cid).data().clone();
        }
    }

    @Override
    public boolean has(Cid block) {
        return store.has(block);
    }

    @Override
    public Entry stat(String path) throws IOException {
        try (Reading reading = content.read(patience)) {
            return entry(path.substring(path.lastIndexOf('/') + 1), reading.stat(reading.find(parsed(path))));
        }
    }

    @Override
    public List<Entry> list(String path) throws IOException {
        try (Reading reading = content.read(patience)) {
            List<Item> items = reading.list(reading.find(parsed(path)));
            reading.blocks().expect(items.stream().map(Item::cid).toList());
            List<Entry> entries = new ArrayList<>();
            for (Item item : items) {
                entries.add(entry(item.name(), reading.stat(item.cid())));
            }
            entries.sort(Comparator.comparing(Entry::name));
            return entries;
        }
    }

    private static Entry entry(String name, Stat stat) {
        if (stat.isDirectory()) {
            return new Entry(name, stat.cid(), Entry.Type.DIRECTORY, stat.cumulative());
        }
        Entry.Type type = stat.type() == UnixFs.Type.SYMLINK ? Entry.Type.SYMLINK : Entry.Type.FILE;
        return new Entry(name, stat.cid(), type, stat.size());
    }

    @Override
    public Cid cidOf(Path path) throws IOException {
        return content.add(path.toRealPath(), HeldContent.OPTIONS.withOnlyHash(true))
                .cid();
    }

    @Deactivate
    public void deactivate() throws IOException, InterruptedException {
        announcer.stop();
        exchange.close();
        stores.close(BLOCKS);
    }
}
