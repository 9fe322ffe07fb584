package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.component.InstanceHealth;
import network.mycelium.containers.core.Companion;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Driver;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.images.Image;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.Unpacked;
import network.mycelium.containers.images.model.ImageConfig;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.network.bridge.Attachment;
import network.mycelium.containers.provider.Engine;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.replicated.AttachedVolumes;
import network.mycelium.containers.provider.replicated.ReplicatedVolumes;
import network.mycelium.containers.provider.secret.GivenValues;
import network.mycelium.containers.provider.secret.Handed;
import network.mycelium.containers.provider.volume.Held;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.network.ElsewhereException;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.oci.InitProgram;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.identity.IdentityException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Runs a replica as an OCI container. It acquires capacity, image, volumes, secrets and network in that order, and
/// releases them if a later step fails. Thread-safe.
@Component(service = {TaskDriver.class, ContainerDriver.class})
public final class ContainerDriver implements RuntimeDriver {
    private static final Logger LOG = System.getLogger(ContainerDriver.class.getName());

    private final Engine engine;
    private final Claims claims;
    private final PinnedVolumes volumes;
    private final ReplicatedVolumes replicated;
    private final GivenValues values;
    private final FirewallGuard firewall;

    @Activate
    public ContainerDriver(
            @Reference Engine engine,
            @Reference Claims claims,
            @Reference PinnedVolumes volumes,
            @Reference ReplicatedVolumes replicated,
            @Reference GivenValues values,
            @Reference FirewallGuard firewall) {
        this.engine = engine;
        this.claims = claims;
        this.volumes = volumes;
        this.replicated = replicated;
        this.values = values;
        this.firewall = firewall;
    }

    @Override
    public String name() {
        return Driver.CONTAINER;
    }

    @Override
    public RuntimeTask start(TaskContext context) throws Exception {
        String document = context.document();
        Deployment deployment = Document.parse(document).deployment();
        ArchitectureCheck.require(deployment);
        int number = context.replica();
        var changed = new GivenChanges(deployment, context::restart);
        Engine.Parts parts = context.interruptibly(engine::parts);
        var ends = new CleanupStack();
        boolean done = false;
        try {
            claims.reserve(deployment, ends, context::restart);
            requireInit(deployment);
            Map<String, LocalImage> images = new HashMap<>();
            Images permitted = engine.images(deployment.namespace());
            for (String name : deployment.images()) {
                Image found = context.interruptibly(() -> image(permitted, deployment, name));
                Unpacked unpacked = ends.add(context.interruptibly(() -> permitted.unpack(found)));
                images.put(name, new LocalImage(found.config(), unpacked.layers()));
            }
            LocalImage image = images.get(deployment.image());
            String id = Specs.id(deployment, number);
            AttachedVolumes attached = ends.add(attach(deployment, context));
            Held held = ends.add(
                    context.interruptibly(() -> attached.access(() -> hold(deployment, image.layers(), attached))));
            attached.access(() -> {
                VolumeGroups.grant(deployment, held.mounts());
                return null;
            });
            Handed handed = ends.add(hand(deployment, id, changed));
            Attachment place = ends.add(parts.network()
                    .attach(id, ServiceAddresses.ofReplica(deployment, number).map(InetAddress::ofLiteral)));
            firewall.admit(place, deployment);
            ReplicaFiles files = ends.add(ReplicaFiles.of(engine.home(), id));
            List<Mount> common = new ArrayList<>(files.names(deployment, number, place, engine.domain()));
            common.addAll(handed.mounts());
            var mounts = new PodMounts(deployment, held.mounts(), common, files);
            var around = new Specs.Surroundings(
                    number,
                    place.address(),
                    engine.node(),
                    place.namespace(),
                    handed.environment(),
                    List.of(),
                    claims.fenceFile(deployment),
                    Map.of());
            ContainerSpec main = Specs.of(
                    deployment,
                    document,
                    image.config(),
                    image.layers(),
                    with(deployment, around, attached.access(mounts::main), handed.projected("")));
            List<ContainerSpec> companions = new ArrayList<>();
            for (Companion each : deployment.pod().companions()) {
                LocalImage own = images.get(each.image());
                companions.add(Specs.of(
                        deployment,
                        each,
                        own.config(),
                        own.layers(),
                        with(
                                deployment,
                                around,
                                attached.access(() -> mounts.of(each.name(), each.mounts())),
                                handed.projected(each.name()))));
            }
            Container container = companions.isEmpty()
                    ? start(parts, main)
                    : PodContainer.start(parts.runtime()::start, companions, main);
            ends.add(container::remove);
            ends.add(attached.serve(context::restart));
            changed.signal(container);
            done = true;
            return new RuntimeTask(container, deployment, number, place.address(), ends);
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }

    /// A projection is signed just before its deployment, and may arrive after it.
    private Handed hand(Deployment deployment, String id, GivenChanges changed)
            throws IdentityException, IOException, WaitingException {
        try {
            return values.hand(deployment, id, changed);
        } catch (IdentityException e) {
            if (e.kind() == IdentityException.Kind.NOT_FOUND
                    && !deployment.setup().projections().isEmpty()) {
                throw new WaitingException(InstanceHealth.State.STARTING, e.getMessage());
            }
            throw e;
        }
    }

    /// The surroundings of one container. Parents are mounted first, so that no mount hides another.
    private Specs.Surroundings with(
            Deployment deployment, Specs.Surroundings around, List<Mount> mounts, Handed.Projected projected) {
        return around.with(
                Stream.concat(mounts.stream(), projected.mounts().stream())
                        .sorted(Comparator.comparingInt(mount -> mount.target().split("/+").length))
                        .toList(),
                Specs.projected(deployment, around.number(), engine.nodeName(), projected.variables()));
    }

    private record LocalImage(ImageConfig config, List<Path> layers) {}

    private static void requireInit(Deployment deployment) throws UnfitException {
        try {
            if (deployment.pod().sandbox().init()) {
                InitProgram.find();
            }
        } catch (RuntimeFault e) {
            throw new UnfitException(e.getMessage(), e);
        }
    }

    private static Image image(Images images, Deployment deployment, String name) throws IOException, UnfitException {
        var reference = network.mycelium.containers.images.model.Reference.parse(name);
        ArchitectureCheck.require(deployment, reference, images);
        return images.find(reference, Platform.here());
    }

    private AttachedVolumes attach(Deployment deployment, TaskContext context) throws Exception {
        return deployment.hasReplicatedVolume()
                ? context.interruptibly(() ->
                        replicated.attach(deployment, claims.fence(deployment).orElseThrow()))
                : AttachedVolumes.none();
    }

    private Held hold(Deployment deployment, List<Path> layers, AttachedVolumes attached)
            throws IOException, UnfitException {
        try {
            return volumes.hold(deployment, layers, attached.directories());
        } catch (ElsewhereException e) {
            throw new UnfitException(e.getMessage(), e);
        }
    }

    /// Where it does not start, the machine may be to blame, and another node is better.
    private Container start(Engine.Parts parts, ContainerSpec spec) throws RuntimeFault, UnfitException {
        try {
            Container container = parts.runtime().start(spec);
            engine.runtimeProbe().shown();
            return container;
        } catch (RuntimeFault e) {
            String unfit = engine.runtimeProbe().ask().orElseThrow(() -> e);
            throw new UnfitException(unfit, e);
        }
    }

    @Override
    public RuntimeTask adopt(Container main, Deployment deployment, Runnable restart) throws Exception {
        Engine.Parts parts = engine.parts();
        List<Container> companions = parts.runtime().found().stream()
                .filter(each -> main.id().equals(each.labels().get(PodContainer.POD)))
                .toList();
        Container container = companions.isEmpty() ? main : PodContainer.adopt(companions, main);
        var changed = new GivenChanges(deployment, restart);
        changed.signal(container);
        var ends = new CleanupStack();
        ends.add(ReplicaFiles.of(engine.home(), main.id()));
        companions.forEach(each -> engine.adopted(each.id()).ifPresent(ends::add));
        ends.add(container::remove);
        boolean done = false;
        try {
            Attachment place = parts.network().attachments().get(container.id());
            if (place == null) {
                throw new IOException(container.id() + " has lost its network");
            }
            ends.add(place);
            firewall.admit(place, deployment);
            engine.adopted(container.id()).ifPresent(ends::add);
            if (container.state() == Container.State.ENDED) {
                throw new IOException(container.id() + " exited with the node's process");
            }
            if (companions.size() < deployment.pod().companions().size()) {
                throw new IOException(container.id() + " lacks an init container or a sidecar");
            }
            ends.add(volumes.adopt(deployment));
            // Its subPaths are unmounted before their volumes.
            ends.add(ReplicaFiles.of(engine.home(), main.id()));
            ends.add(values.hand(deployment, container.id(), changed));
            try {
                claims.reserve(deployment, ends, restart);
            } catch (UnfitException e) {
                if (deployment.placement().grant().isPresent()) {
                    // Without its part of the grant, nothing would stop it when that ends.
                    throw e;
                }
                // It runs already: nothing is won by stopping it for the books.
                LOG.log(Level.WARNING, "{0} keeps running without a reservation: {1}", container.id(), e.getMessage());
            }
            // Removed last of all it would hold on to what is closed before: the program ends first.
            var running = new CleanupStack();
            running.add(ends);
            running.add(container::remove);
            int number = Integer.parseInt(container.labels().getOrDefault(Specs.NUMBER, "1"));
            done = true;
            return new RuntimeTask(container, deployment, number, place.address(), running);
        } finally {
            if (!done) {
                ends.close();
            }
        }
    }
}
