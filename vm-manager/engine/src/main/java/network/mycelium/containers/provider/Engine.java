package network.mycelium.containers.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.component.Director;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.images.ImageSettings;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.members.ImageBlobs;
import network.mycelium.containers.images.members.MemberImages;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.trust.ImagePolicy;
import network.mycelium.containers.network.bridge.NetworkSettings;
import network.mycelium.containers.network.bridge.NodeNetwork;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.containers.provider.directive.NodeSelection;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.files.BackupMarks;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.SealedStatements;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Access;
import network.mycelium.repository.blob.BlobFetcher;
import network.mycelium.support.process.RestartRequest;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// What this node runs containers with: images, the runtime, their network. One for all deployments. A node that cannot
/// run containers still has images, and can direct others. Thread-safe.
@Component(service = Engine.class, configurationPid = ContainersConfig.PID)
@Designate(ocd = ContainersConfig.class)
public final class Engine {
    private static final Logger LOG = System.getLogger(Engine.class.getName());
    /// For a machine under load.
    private static final Duration OPENING = Duration.ofMinutes(5);

    /// What a node has that can run containers.
    public record Parts(Runtime runtime, NodeNetwork network) {}

    private final Path home;
    private final String node;
    private final Logins logins;
    private final NetworkIdentity identity;
    private final BlobFetcher blobs;
    private final MemberImages members;
    private final Images images;
    private final Tenants tenants;
    private final ServiceAddresses addresses;
    private final Map<String, Unpacked> adopted = new ConcurrentHashMap<>();
    private final CompletableFuture<Parts> parts = new CompletableFuture<>();
    private final RuntimeProbe runtimeProbe;
    private final Thread opening = Thread.ofVirtual().name("containers-open").unstarted(this::begin);
    private volatile ContainersConfig config;
    private volatile boolean leavesContainers;
    private final RegistryAccess registries = new RegistryAccess(() -> config);

    @Activate
    public Engine(
            BundleContext context,
            ContainersConfig config,
            @Reference Host host,
            @Reference Presence presence,
            @Reference NetworkIdentity identity,
            @Reference SealedStatements sealed,
            @Reference Tenants tenants)
            throws ImageFault, IOException {
        this.tenants = tenants;
        this.config = config;
        this.home = Path.of(context.getProperty("mycelium.home")).resolve("state/containers");
        // Images are fetched again, and what runs is of this machine.
        BackupMarks.never(home);
        this.node = host.id().toString();
        this.runtimeProbe = new RuntimeProbe(() -> Runtime.probe(home, settings()));
        this.addresses = ServiceAddresses.of(config.services());
        this.logins =
                new Logins(Path.of(context.getProperty("mycelium.home")).resolve("config/container-logins"), sealed);
        this.identity = identity;
        this.blobs = new BlobFetcher(ImageBlobs.PROTOCOL, host, presence, home.resolve("image-ranges"));
        this.members = new MemberImages(
                () -> OtherMember.all(host, identity, presence),
                () -> OtherMember.unreachableOperators(host, identity, presence),
                Optional.of(blobs));
        this.images = new Images(
                ImageSettings.usual(home.resolve("images"), bytes(config))
                        .with(registries.settings(logins))
                        .with(policy(config))
                        .withImports(home.resolveSibling("image-imports")),
                members);
    }

    private static long bytes(ContainersConfig config) {
        return (long) config.images_gigabytes() << 30;
    }

    private static ImagePolicy policy(ContainersConfig config) {
        return new ImagePolicy(Set.copyOf(List.of(config.image_keys())), ImageKeys::isSigned);
    }

    /// Containers that run stay: what concerns their network and their images holds for them at once, the rest for new
    /// ones.
    @Modified
    public void modified(ContainersConfig changed, ComponentContext component) {
        config = changed;
        if (parts.isCompletedExceptionally()) {
            // Nothing runs here, and perhaps can now.
            component.disableComponent(Engine.class.getName());
            component.enableComponent(Engine.class.getName());
            return;
        }
        images.limit(bytes(changed));
        images.allow(policy(changed));
        var _ = parts.thenAccept(this::adapt);
        if (runtimeProbe.problem().isPresent()) {
            Thread.ofVirtual().name("containers-again").start(runtimeProbe::ask);
        }
    }

    private void adapt(Parts open) {
        ContainersConfig now = config;
        open.runtime().use(now.runtime());
        try {
            open.network().outward(now.outward());
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The setting outward was not applied: {0}", e.getMessage());
        }
    }

    @Activate
    public void activate() {
        opening.start();
    }

    private void begin() {
        try {
            Parts open = open();
            if (!open.runtime().found().isEmpty()) {
                runtimeProbe.shown();
            }
            parts.complete(open);
            open.runtime().warning().ifPresent(text -> LOG.log(Level.WARNING, "Containers run, but {0}", text));
            runtimeProbe.askLater().ifPresent(Engine::tell);
        } catch (UnfitException | RuntimeException | Error e) {
            tell(e.getMessage());
            parts.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void tell(String problem) {
        LOG.log(Level.WARNING, "This node cannot run containers: {0}", problem);
    }

    /// How containers run here.
    public Settings settings() {
        return new Settings(
                config.runtime(),
                Settings.USUAL.state(),
                Settings.USUAL.logBytes(),
                Settings.USUAL.logFiles(),
                Settings.USUAL.oldLogs());
    }

    private Parts open() throws UnfitException {
        Runtime runtime;
        try {
            runtime = new Runtime(home, settings());
        } catch (RuntimeFault e) {
            throw new UnfitException(runtimeProbe.ask().orElse(e.getMessage()), e);
        }
        try {
            runtime.recordNode(node);
            Set<String> found = new HashSet<>();
            for (Container container : runtime.found()) {
                found.add(container.id());
                adopted.put(container.id(), images.hold(container.spec().layers()));
            }
            var network = new NodeNetwork(network());
            network.retain(found);
            return new Parts(runtime, network);
        } catch (IOException | RuntimeException e) {
            close(runtime);
            throw new UnfitException(runtimeProbe.ask().orElse(e.getMessage()), e);
        }
    }

    /// Waits until they are there.
    ///
    /// @throws UnfitException if this node cannot have them
    public Parts parts() throws UnfitException, InterruptedException {
        try {
            return parts.get(OPENING.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new UnfitException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new UnfitException("The container runtime does not respond", e);
        }
    }

    /// The same without waiting; empty while it is not known, too.
    public Optional<Parts> partsNow() {
        return parts.isDone() && !parts.isCompletedExceptionally() ? Optional.of(parts.join()) : Optional.empty();
    }

    /// Why this node runs no containers; empty if it does, or that is not known yet.
    public Optional<String> problem() {
        return parts.isCompletedExceptionally()
                ? Optional.of(String.valueOf(parts.exceptionNow().getMessage()))
                : runtimeProbe.problem();
    }

    /// Whether containers run on this machine.
    public RuntimeProbe runtimeProbe() {
        return runtimeProbe;
    }

    public Images images() {
        return images;
    }

    /// The images for a deployment in this namespace, which may be a tenant.
    public Images images(String namespace) {
        return tenants.quota(namespace)
                .map(quota -> images.within(registries.of(namespace, quota)))
                .orElse(images);
    }

    /// The images of other members.
    public MemberImages members() {
        return members;
    }

    /// Whether a member has the access that running components requires.
    public boolean runsComponents(String peer) {
        return identity.hasAccess(PeerId.parse(peer), Access.STANDARD);
    }

    /// Whether other members believe the tags of this node.
    public boolean isOperator() {
        return identity.hasAccess(PeerId.parse(node), Access.FULL);
    }

    public NodeSelection selection(Director director) {
        return new NodeSelection(director, identity);
    }

    public Logins logins() {
        return logins;
    }

    /// From which services get theirs.
    public ServiceAddresses addresses() {
        return addresses;
    }

    /// What their network is made of.
    public NetworkSettings network() {
        ContainersConfig now = config;
        return new NetworkSettings(node, Subnet.parse(now.services()), Subnet.parse(now.containers()), now.outward());
    }

    /// This node, as replicas name it.
    public String node() {
        return node;
    }

    /// This node's name in the network.
    public String nodeName() {
        return identity.member(PeerId.parse(node)).map(Member::name).orElse(node);
    }

    public String domain() {
        return config.domain();
    }

    /// Bytes that snapshots of virtual machines may take here.
    public long snapshots() {
        return (long) config.snapshots_gigabytes() << 30;
    }

    /// Whether this node is fetching the data of a restored network. A workload might start without it.
    public boolean isRestoring() {
        return Files.exists(home.getParent().resolveSibling(BackupPart.RESTORING));
    }

    /// For files of single containers.
    public Path home() {
        return home;
    }

    /// The image of a container that ran before this process started. The caller closes it.
    public Optional<Unpacked> adopted(String container) {
        return Optional.ofNullable(adopted.remove(container));
    }

    /// Containers that ran before, and were not taken over.
    public List<String> orphans() {
        return List.copyOf(adopted.keySet());
    }

    /// Has the containers that still exist when this component stops run on, for its next activation to adopt.
    public void leaveContainers() {
        leavesContainers = true;
    }

    public boolean leavesContainers() {
        return leavesContainers;
    }

    private void close(Runtime runtime) {
        try {
            if (leavesContainers || RestartRequest.isSet()) {
                runtime.leave();
            } else {
                runtime.close();
            }
        } catch (RuntimeFault e) {
            LOG.log(Level.WARNING, "Some containers may still be running: {0}", e.getMessage());
        }
    }

    /// Nothing of it stays on the machine but images, volumes and logs. Who is interrupted meanwhile waits no more, and
    /// nothing stays all the same.
    @Deactivate
    public void deactivate() throws InterruptedException {
        runtimeProbe.close();
        blobs.close();
        Thread.ofVirtual().name("containers-close").start(this::close).join();
    }

    private void close() {
        try {
            opening.join();
            Parts open = parts();
            // Containers that run on for the next process keep their network.
            boolean isUsed =
                    RestartRequest.isSet() && !open.runtime().containers().isEmpty();
            // Neither waits for the other: a node that ends has little time.
            Thread network =
                    Thread.ofVirtual().name("containers-network").start(isUsed ? () -> {} : open.network()::close);
            close(open.runtime());
            network.join();
        } catch (UnfitException e) {
            LOG.log(Level.DEBUG, "There is nothing to close", e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("Nobody interrupts this thread", e);
        }
        adopted.values().forEach(Unpacked::close);
        images.close();
    }
}
