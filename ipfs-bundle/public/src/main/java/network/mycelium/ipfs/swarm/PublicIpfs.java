package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.metrics.Metrics;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The life cycle of the component. Without bootstrap peers it creates no host and starts no thread. Thread-safe.
@Component(service = PublicIpfs.class, immediate = true, configurationPid = PublicConfig.PID)
@Designate(ocd = PublicConfig.class)
public final class PublicIpfs {
    private static final Logger LOG = System.getLogger(PublicIpfs.class.getName());

    /// What runs while the node takes part in a DHT.
    record Running(PublicHost host, Publisher publisher, ExportSet exported) {}

    private final Path directory;
    private final PublicConfig config;
    private final HostFactory hosts;
    private final Host members;
    private final ContentStore content;
    private final ContentSharing sharing;
    private final PublicationMarks marks;
    private final Metrics metrics = new Metrics();
    private final AtomicReference<Statements> statements = new AtomicReference<>();
    private final Map<Statements, AutoCloseable> subscriptions = Collections.synchronizedMap(new IdentityHashMap<>());
    private volatile Optional<Running> running = Optional.empty();
    private volatile Optional<String> startFailure = Optional.empty();

    @Activate
    public PublicIpfs(
            BundleContext context,
            PublicConfig config,
            @Reference HostFactory hosts,
            @Reference Host members,
            @Reference ContentStore content,
            @Reference ContentSharing sharing,
            @Reference NetworkIdentity identity) {
        this(
                Path.of(context.getProperty("mycelium.home"), "state", "ipfs-public"),
                config,
                hosts,
                members,
                content,
                sharing,
                () -> identity.network().isPresent());
    }

    PublicIpfs(
            Path directory,
            PublicConfig config,
            HostFactory hosts,
            Host members,
            ContentStore content,
            ContentSharing sharing,
            BooleanSupplier isInNetwork) {
        this.directory = directory;
        this.config = config;
        this.hosts = hosts;
        this.members = members;
        this.content = content;
        this.sharing = sharing;
        this.marks = new PublicationMarks(
                directory.resolve("published"), isInNetwork, () -> Optional.ofNullable(statements.get()));
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindStatements(Statements service) {
        statements.set(service);
        subscriptions.put(service, service.listen(statement -> {
            if (statement.kind().equals(PublicationMarks.KIND)
                    || statement.kind().equals(ContentSharing.NO_EXPORT)) {
                marksChanged();
            }
        }));
        marksChanged();
    }

    void unbindStatements(Statements service) throws Exception {
        statements.compareAndSet(service, null);
        marksChanged();
        subscriptions.remove(service).close();
    }

    private void marksChanged() {
        running.ifPresent(parts -> parts.publisher().marksChanged());
    }

    @Activate
    void activate() {
        try {
            PublicSettings settings = PublicSettings.of(config);
            if (!settings.bootstrap().isEmpty()) {
                start(settings);
            }
        } catch (IOException | IllegalArgumentException e) {
            startFailure = Optional.of(e.getMessage());
            LOG.log(Level.WARNING, "Public IPFS is off: {0}", e.getMessage());
        }
    }

    private void start(PublicSettings settings) throws IOException {
        SeparateHost separate = hosts.create(directory, PublicHost.limits(settings));
        ExportSet exported = sharing.exportSet();
        var host = new PublicHost(settings, separate, members, sharing, exported, metrics);
        var publisher = new Publisher(marks, content, sharing, exported, host);
        running = Optional.of(new Running(host, publisher, exported));
        host.start(publisher::rejoined, publisher::wakeAnnouncer);
        publisher.start();
    }

    Optional<Running> running() {
        return running;
    }

    /// @throws IOException if the node takes part in no DHT
    PublicHost host() throws IOException {
        return running.orElseThrow(() -> new IOException(startFailure
                        .map(why -> "Public IPFS is off on this node: %s.".formatted(why))
                        .orElse("Public IPFS is off on this node. Run `node config %s bootstrap=ADDRESS`."
                                .formatted(PublicConfig.PID))))
                .host();
    }

    Optional<String> startFailure() {
        return startFailure;
    }

    PublicationMarks marks() {
        return marks;
    }

    Metrics metrics() {
        return metrics;
    }

    /// @throws IOException unless it exists in the network, and may leave it
    void check(Publication what) throws IOException {
        switch (what) {
            case Publication.Name(PeerId name) -> Announcer.validRecord(sharing, name);
            case Publication.Root(Cid root) -> {
                content.block(root);
                try (ExportSet trial = sharing.exportSet()) {
                    trial.add(root);
                }
            }
        }
    }

    /// Applies a change of the marks to this node at once.
    void follow() throws IOException {
        if (running.isPresent()) {
            running.get().publisher().follow();
        } else {
            Publisher.releaseUnmarked(marks, content);
        }
    }

    @Deactivate
    void deactivate() throws IOException, InterruptedException {
        if (running.isPresent()) {
            Running parts = running.get();
            try {
                parts.host().stop();
            } finally {
                parts.publisher().stop();
                parts.exported().close();
            }
        }
    }
}
