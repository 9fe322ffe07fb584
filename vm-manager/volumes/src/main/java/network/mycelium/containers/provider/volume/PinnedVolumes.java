package network.mycelium.containers.provider.volume;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.component.state.StateHolder;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.HostMounts;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.volumes.VolumeInfo;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reports this node's volumes to the director, and mounts local volumes only where the current data is. Thread-safe.
@Component(
        service = {PinnedVolumes.class, StateHolder.class, HealthCheck.class},
        immediate = true)
public final class PinnedVolumes implements StateHolder, HealthCheck {
    public static final String KIND = "volume";

    private static final String RESTORED_PATHS = "this node was restored from a backup, which has no host paths";
    private static final Logger LOG = System.getLogger(PinnedVolumes.class.getName());
    private static final Duration FRESH = Duration.ofSeconds(3);
    /// For another node to fetch a save of a network volume.
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(2);
    /// A volume is nearly full when its files leave less than this part of its capacity.
    private static final int FULL_PART = 10;

    private record Listing(List<StateCopy> copies, long changes, long atNanos) {}

    private final Volumes volumes;
    private final InstanceStates states;
    private final Director director;
    private final Object sharing = new Object();
    /// Why deployments do not start although this node owns their data, by their names.
    private final Map<String, String> missing = new ConcurrentSkipListMap<>();
    private volatile Listing listing = new Listing(List.of(), -1, 0);

    @Activate
    public PinnedVolumes(@Reference Volumes volumes, @Reference InstanceStates states, @Reference Director director) {
        this.volumes = volumes;
        this.states = states;
        this.director = director;
    }

    /// Mounts the volumes for a new container.
    ///
    /// @param layers of its image, the lowest first
    /// @throws StateUnavailableException if this node does not have the current data
    public Held hold(Deployment deployment, List<Path> layers) throws IOException {
        return hold(deployment, layers, Map.of());
    }

    /// @param replicated the directories of its replicated volumes, by their sources
    public Held hold(Deployment deployment, List<Path> layers, Map<String, Path> replicated) throws IOException {
        if (!deployment.hasSharedVolume()) {
            return mount(deployment, layers, replicated);
        }
        // Only one container may fill a new volume from its image.
        synchronized (sharing) {
            return mount(deployment, layers, replicated);
        }
    }

    private Held mount(Deployment deployment, List<Path> layers, Map<String, Path> replicated) throws IOException {
        String key = Directed.COMPONENT + "/" + deployment.instance();
        List<String> written = HostMounts.written(deployment);
        boolean isPinned = deployment.hasLocalVolume() || !written.isEmpty();
        if (!written.isEmpty()) {
            // First, so that a replica that has not run yet goes to a node that has its paths.
            volumes.checkPaths(deployment);
        }
        List<String> lacking = volumes.everywhere.lacking(deployment);
        if (!lacking.isEmpty()) {
            throw new StateUnavailableException(restoredWithout(lacking) + "; see `node health`");
        }
        long generation = 0;
        if (isPinned) {
            StateBinding binding = states.acquire(key);
            if (!written.isEmpty()) {
                generation = generation(key, binding.owner());
                requirePaths(deployment.instance(), generation);
            }
            if (deployment.hasSharedVolume()) {
                new SharedVolumes(states, binding.owner())
                        .check(
                                deployment,
                                binding.start(),
                                sharing(deployment),
                                volumes.store().names());
            }
            if (deployment.hasLocalVolume()) {
                prepare(deployment, binding);
            }
        }
        Held held = volumes.hold(deployment, replicated);
        boolean done = false;
        try {
            NewVolumes.give(deployment, held.mounts(), layers);
            if (!written.isEmpty()) {
                volumes.paths().add(deployment.instance(), written, Instant.now());
                volumes.paths().started(deployment.instance(), generation);
            }
            volumes.everywhere.accept(deployment);
            if (isPinned) {
                states.commit(key);
            }
            done = true;
            return held;
        } finally {
            if (!done) {
                held.close();
            }
        }
    }

    /// Of the last `volume choose` that named a node; 0 if none did.
    private long generation(String key, String peer) {
        return director.directives().stream()
                .flatMap(one -> Ordinals.expand(one).stream())
                .filter(one -> one.key().equals(key))
                .flatMap(one -> one.state().homes().stream())
                .filter(home -> home.peer().equals(peer))
                .mapToLong(Directive.State.Home::generation)
                .max()
                .orElse(0);
    }

    private void requirePaths(String instance, long generation) throws IOException {
        missing.remove(instance);
        if (volumes.paths().isRestored(instance, generation)) {
            missing.put(instance, RESTORED_PATHS);
            throw new StateUnavailableException(RESTORED_PATHS + "; copy the files, and run `volume choose`");
        }
    }

    private static String restoredWithout(List<String> data) {
        return "this node was restored from a backup, without " + String.join(", ", data);
    }

    public EverywhereData everywhere() {
        return volumes.everywhere;
    }

    /// See [Volumes#adopt].
    public Held adopt(Deployment deployment) throws IOException {
        volumes.everywhere.accept(deployment);
        return volumes.adopt(deployment);
    }

    private void prepare(Deployment deployment, StateBinding binding) throws IOException {
        StateBinding.Start start = binding.start();
        String instance = deployment.instance();
        List<VolumeName> own = volumes.store().names().stream()
                .flatMap(name -> VolumeName.parse(name).stream())
                .filter(name -> name.instance().equals(instance)
                        || name.in(deployment).isPresent()
                        || (deployment.hasSharedVolume()
                                && name.sharedIn()
                                        .filter(List.of(deployment.namespace(), Volume.GLOBAL)::contains)
                                        .isPresent()))
                .filter(name -> name.in(deployment).isPresent()
                        || VolumeStore.original(name.source()).equals(name.source()))
                .toList();
        missing.remove(instance);
        // A deployment that a host path has pinned may get its first volume.
        if (start == StateBinding.Start.EXISTING
                && own.isEmpty()
                && !volumes.paths().has(instance)
                && !new SharedVolumes(states, binding.owner()).startsEmpty(deployment)) {
            String problem = "its volumes are missing on the node that should have them";
            missing.put(instance, problem);
            throw new StateUnavailableException(problem);
        }
        if (start != StateBinding.Start.EMPTY) {
            return;
        }
        for (VolumeName name : own) {
            if (name.in(deployment)
                    // Other deployments may be using a shared one.
                    .filter(one -> one.kind() == Volume.Kind.LOCAL && !one.shared())
                    .isPresent()) {
                String aside = volumes.store().setAside(name.toString());
                LOG.log(Level.WARNING, "{0} starts empty, as an operator chose; its old data is in {1}", name, aside);
            }
        }
    }

    /// The deployment of that name, also if it is scaled to 0.
    public Optional<Deployment> deployed(String instance) {
        return director.directives().stream()
                .flatMap(one -> Stream.concat(Stream.of(one), Ordinals.expand(one).stream()))
                .filter(one -> one.instance().equals(instance))
                .flatMap(one -> deployment(one).stream())
                .findFirst();
    }

    /// The deployments that mount a shared volume.
    public List<Deployment> sharing(VolumeName name) {
        return withSharedVolumes().filter(one -> name.in(one).isPresent()).toList();
    }

    private List<Deployment> sharing(Deployment deployment) {
        return withSharedVolumes()
                .filter(other -> SharedVolumes.shareVolume(deployment, other))
                .toList();
    }

    private Stream<Deployment> withSharedVolumes() {
        return director.directives().stream()
                .filter(one -> one.spread().layout() == ReplicaLayout.TOGETHER)
                .flatMap(one -> deployment(one).stream());
    }

    /// All deployments, with each stateful replica as one.
    public List<Deployment> deployed() {
        return director.directives().stream()
                .flatMap(one -> Ordinals.expand(one).stream())
                .flatMap(one -> deployment(one).stream())
                .toList();
    }

    static Optional<Deployment> deployment(Directive directive) {
        try {
            return Directed.document(directive)
                    .map(text -> Directed.ofInstance(directive.instance(), Document.parse(text))
                            .deployment());
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "{0} cannot be read: {1}", directive.key(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public String component() {
        return Directed.COMPONENT;
    }

    @Override
    public boolean isStateful(Directive directive) {
        return deployment(directive).filter(Deployment::hasLocalVolume).isPresent();
    }

    @Override
    public List<StateCopy> copies() {
        Listing last = listing;
        long changes = volumes.store().changes();
        if (changes == last.changes && System.nanoTime() - last.atNanos < FRESH.toNanos()) {
            return last.copies;
        }
        try {
            listing = new Listing(list(), changes, System.nanoTime());
        } catch (IOException e) {
            // As while a volume is renamed. The health check reports a lasting failure.
            LOG.log(Level.DEBUG, "the volumes are listed again in a moment", e);
        }
        return listing.copies;
    }

    @Override
    public boolean isListed() {
        return listing.changes >= 0;
    }

    private List<StateCopy> list() throws IOException {
        List<VolumeInfo> all = volumes.store().describe();
        Map<String, Directive> directives = new HashMap<>();
        if (!all.isEmpty()) {
            director.directives().stream()
                    .flatMap(one -> Ordinals.expand(one).stream())
                    .forEach(one -> directives.put(one.key(), one));
        }
        List<StateCopy> copies = new ArrayList<>();
        for (VolumeInfo info : all) {
            VolumeName.parse(info.name())
                    .ifPresent(name -> copies.add(new StateCopy(
                            key(name),
                            KIND,
                            info.name(),
                            info.bytes(),
                            info.capacity(),
                            info.modified(),
                            use(name, info, Optional.ofNullable(directives.get(name.key()))))));
        }
        return List.copyOf(copies);
    }

    /// A shared volume is listed under one of its users, whose binding says whether it is current.
    private String key(VolumeName name) {
        return name.sharedIn().stream()
                .flatMap(_ -> sharing(name).stream())
                .map(user -> Directed.COMPONENT + "/" + user.instance())
                .findFirst()
                .orElse(name.key());
    }

    private static Use use(VolumeName name, VolumeInfo info, Optional<Directive> directive) {
        Optional<Deployment> deployment = directive.flatMap(PinnedVolumes::deployment);
        if (deployment.isPresent()) {
            return name.in(deployment.get())
                    .map(volume -> switch (volume.kind()) {
                        case LOCAL -> Use.PRIMARY;
                        case REPLICATED -> Use.RETAINED;
                        default -> Use.CACHE;
                    })
                    .orElse(Use.RETAINED);
        }
        if (!VolumeStore.original(info.name()).equals(info.name())) {
            return Use.RETAINED;
        }
        return info.cache() ? Use.CACHE : Use.PRIMARY;
    }

    @Override
    public String name() {
        return "volumes";
    }

    @Override
    public Finding look() throws IOException {
        List<Problem> problems = new ArrayList<>();
        missing.keySet().removeIf(instance -> !isPlacedHere(instance));
        missing.forEach((instance, why) -> problems.add(new Problem(
                "%s does not start: %s".formatted(instance, why),
                (why.equals(RESTORED_PATHS) ? "copy the files there, and" : "restore them with `volume import`, or")
                        + " run `volume choose %s NODE`".formatted(instance))));
        for (String instance : volumes.everywhere.restored()) {
            Optional<Deployment> deployment = deployed(instance);
            List<String> lacking = deployment.isPresent() ? volumes.everywhere.lacking(deployment.get()) : List.of();
            if (!lacking.isEmpty()) {
                problems.add(new Problem(
                        "%s does not start: %s".formatted(instance, restoredWithout(lacking)),
                        "restore that data, and run `volume choose %s NODE` on this node".formatted(instance)));
            }
        }
        volumes.unsaved()
                .forEach((name, why) -> problems.add(new Problem(
                        "the latest writes to %s are on this node only: %s".formatted(name, why),
                        "free disk space for `ipfs`, or make the volume smaller")));
        volumes.uncopied(COPY_TIMEOUT).stream()
                .filter(name -> director.nodes().size() > 1)
                .forEach(name -> problems.add(new Problem(
                        "the latest saves of %s are on this node only, and a failover would lose them".formatted(name),
                        "see `ipfs replicas`; other nodes need the component ipfs, and space")));
        // Fails if the records are unreadable.
        volumes.paths().all();
        List<StateCopy> copies = list();
        copies.stream()
                .filter(one -> one.use() != Use.RETAINED && isFull(one))
                .forEach(one -> problems.add(new Problem(
                        "%s is nearly full: %s of %s"
                                .formatted(one.name(), Sizes.text(one.bytes()), Sizes.text(one.capacity())),
                        "run `volume grow %s SIZE`".formatted(one.name()))));
        return new Finding("%d on this node".formatted(copies.size()), problems);
    }

    private static boolean isFull(StateCopy copy) {
        return copy.capacity() - copy.bytes() < copy.capacity() / FULL_PART;
    }

    private boolean isPlacedHere(String instance) {
        try {
            return states.acquire(Directed.COMPONENT + "/" + instance).start() == StateBinding.Start.EXISTING;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} is no longer bound to this node: {1}", instance, e.getMessage());
            return false;
        }
    }
}
