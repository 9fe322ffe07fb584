package network.mycelium.ipfs.provider.bundles;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.store.Hold;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Keeps the bundles of this node's cache as content too, if the settings say so: each as a pin, for as long as the
/// cache has it. It looks once a minute.
@Component(service = BundleKeeper.class, immediate = true, configurationPid = BundlesConfig.PID)
public final class BundleKeeper {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    /// Before the bundle's name, in the names of these pins.
    private static final String PREFIX = "bundle ";

    private final IpfsNode node;
    private final BundleStore cache;
    private final RepositoryIndex index;
    private final boolean keeps;
    private final ControlLoop loop = ControlLoop.adaptive("ipfs-bundles", PERIOD, this::pass);

    @Activate
    public BundleKeeper(
            BundlesConfig config,
            @Reference IpfsNode node,
            @Reference BundleStore cache,
            @Reference RepositoryIndex index) {
        this(config.keep(), node, cache, index);
    }

    BundleKeeper(boolean keeps, IpfsNode node, BundleStore cache, RepositoryIndex index) {
        this.keeps = keeps;
        this.node = node;
        this.cache = cache;
        this.index = index;
    }

    @Activate
    void activate() {
        loop.start();
    }

    private Duration pass() throws IOException, RepositoryException {
        look();
        return keeps ? PERIOD : ControlLoop.UNTIL_WOKEN;
    }

    /// Adds what came into the cache, and unpins what left it.
    void look() throws IOException, RepositoryException {
        Set<Cid> wanted = new HashSet<>();
        if (keeps) {
            Map<String, BundleRef> known = index.search("").stream()
                    .collect(Collectors.toMap(BundleRef::sha256, Function.identity(), (one, other) -> one));
            for (BundleStore.Cached cached : cache.contents()) {
                BundleRef bundle = known.get(cached.sha256());
                Optional<BundleDag> dag = Optional.ofNullable(bundle).flatMap(BundleDag::of);
                if (dag.isPresent()) {
                    wanted.add(dag.get().root());
                    if (node.store().pins().of(dag.get().root()).isEmpty()) {
                        add(bundle, dag.get());
                    }
                }
            }
        }
        Set<Cid> gone = new HashSet<>();
        node.store().pins().forEach(pin -> {
            if (isOurs(pin) && !wanted.contains(pin.root())) {
                gone.add(pin.root());
            }
            return true;
        });
        for (Cid root : gone) {
            node.store().pins().remove(root);
        }
    }

    private static boolean isOurs(Pin pin) {
        return pin.name().startsWith(PREFIX);
    }

    private void add(BundleRef bundle, BundleDag dag) throws IOException {
        Optional<SeekableByteChannel> file = cache.open(bundle.sha256());
        if (file.isEmpty()) {
            // Trimmed since it was listed.
            return;
        }
        try (InputStream in = Channels.newInputStream(file.get());
                Hold hold = node.store().hold()) {
            if (bundle.chunks().isEmpty()) {
                store(BundleDag.leaf(bundle.sha256()), in.readNBytes(Block.MAX), hold);
            }
            for (BundleRef.Chunk chunk : bundle.chunks()) {
                store(BundleDag.leaf(chunk.sha256()), in.readNBytes(chunk.size()), hold);
            }
            for (Block block : dag.nodes()) {
                hold.put(block);
            }
            node.content().pin(dag.root(), PREFIX + bundle.id(), true, Duration.ZERO);
        }
    }

    /// The cache is checked when it is read for use, and this is another use.
    private static void store(Cid cid, byte[] data, Hold hold) throws IOException {
        var block = new Block(cid, data);
        if (!block.isGenuine()) {
            throw new IOException("a cached bundle is corrupt: its chunk %s does not match its hash".formatted(cid));
        }
        hold.put(block);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
    }
}
