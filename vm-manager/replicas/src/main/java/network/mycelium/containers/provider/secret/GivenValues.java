package network.mycelium.containers.provider.secret;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.secrets.GivenFiles;
import network.mycelium.containers.secrets.MemoryFolder;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Gives containers of this node the secrets and the configuration that their deployments name, and replaces them when
/// the network says others. They are in memory alone, never on a disk. Thread-safe.
@Component(service = GivenValues.class)
public final class GivenValues {
    /// Of all containers of a node.
    private static final long MEMORY = 64L << 20;
    /// After how long what could not be read is read again.
    private static final long AGAIN_SECONDS = 30;

    private final SealedStatements sealed;
    private final Path root;
    private final List<HandedValues> all = new CopyOnWriteArrayList<>();
    private final Semaphore news = new Semaphore(0);
    private final AutoCloseable listening;
    private final Thread refreshing;
    /// Made when the first container needs it; guarded by this.
    private MemoryFolder memory;

    @Activate
    public GivenValues(BundleContext context, @Reference SealedStatements sealed) {
        this(root(context.getProperty("mycelium.home")), sealed);
    }

    /// Differs for each node of a host, and is the same after a restart, because containers outlive the node's process.
    private static Path root(String home) {
        return Path.of(
                "/run/mycelium",
                "given-"
                        + UUID.nameUUIDFromBytes(
                                Path.of(home).toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8)));
    }

    GivenValues(Path root, SealedStatements sealed) {
        this.root = root;
        this.sealed = sealed;
        this.listening = sealed.listen((kind, key) -> {
            if (all.stream().anyMatch(each -> each.uses(kind, key))) {
                news.release();
            }
        });
        this.refreshing = Thread.ofVirtual().name("container-secrets").start(this::refresh);
    }

    /// Reads all that a container is to be given, and asks other members if it must.
    ///
    /// @param container its id on this node; what a process that died gave to it is taken over
    /// @param changed told of later changes, on a thread that may block
    /// @throws IdentityException if something does not exist, or cannot be read here
    /// @throws IOException if there is no memory for it
    public Handed hand(Deployment deployment, String container, Consumer<Handed.Change> changed)
            throws IdentityException, IOException {
        if (deployment.config().isEmpty()
                && deployment.secrets().isEmpty()
                && deployment.setup().projections().isEmpty()) {
            return Nothing.GIVEN;
        }
        Path folder = memory().resolve(container);
        // A container that runs on from before keeps what it has, whatever fails now.
        boolean runs = Files.exists(folder);
        var handed = new HandedValues[1];
        handed[0] = new HandedValues(deployment, sealed, folder, changed, () -> all.remove(handed[0]));
        boolean done = false;
        try {
            handed[0].fill();
            done = true;
        } finally {
            if (!done && !runs) {
                handed[0].close();
            }
        }
        all.add(handed[0]);
        return handed[0];
    }

    /// Forgets what containers were given that went while no process of this node looked.
    ///
    /// @param containers ids of all that there are
    public void keepOnly(Collection<String> containers) throws IOException {
        if (Files.exists(root)) {
            List<Path> there;
            try (var folders = Files.list(memory())) {
                there = folders.toList();
            }
            for (Path folder : there) {
                if (!containers.contains(folder.getFileName().toString())) {
                    new GivenFiles(folder).remove();
                }
            }
        }
    }

    private synchronized Path memory() throws IOException {
        if (memory == null) {
            memory = MemoryFolder.at(root, MEMORY);
        }
        return memory.path();
    }

    private void refresh() {
        try {
            while (true) {
                if (news.tryAcquire(AGAIN_SECONDS, TimeUnit.SECONDS)) {
                    news.drainPermits();
                }
                all.forEach(HandedValues::refresh);
            }
        } catch (InterruptedException e) {
            // The bundle goes.
        }
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
        refreshing.interrupt();
        synchronized (this) {
            if (memory != null) {
                memory.close();
            }
        }
    }
}
