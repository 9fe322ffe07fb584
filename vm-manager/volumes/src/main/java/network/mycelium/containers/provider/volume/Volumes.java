package network.mycelium.containers.provider.volume;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.mycelium.component.state.StateCopy;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.provider.volume.network.ElsewhereException;
import network.mycelium.containers.provider.volume.network.NetworkVolume;
import network.mycelium.containers.provider.volume.network.VolumeSaver;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.volumes.Encryption;
import network.mycelium.containers.volumes.HostPaths;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.text.TextFile;
import network.mycelium.spores.Coordination;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/// Gives containers of this node their volumes. What of the machine they may see stands in `config/container-paths` of
/// the node home, a path on each line: no directive and no member can change that file. Thread-safe.
@Component(service = Volumes.class, configurationPid = Volumes.PID)
@Designate(ocd = Volumes.Config.class)
public final class Volumes {
    static final String PID = "network.mycelium.containers.volumes";
    private static final Logger LOG = System.getLogger(Volumes.class.getName());

    @ObjectClassDefinition(name = "Volumes of containers")
    @interface Config {
        @AttributeDefinition(description = "Size limit of a new volume, in GiB", min = "1", max = "65536")
        int gigabytes() default 10;

        @AttributeDefinition(
                description = "Seconds between the saves of a network volume. Writes since the last save"
                        + " are lost if the node fails",
                min = "5",
                max = "86400")
        int save_seconds() default 60;

        @AttributeDefinition(
                description = "MiB per second at which a replicated volume rebuilds its copies; applies from the next"
                        + " start of its container",
                min = "1",
                max = "100000")
        int rebuild_mebibytes() default 50;

        @AttributeDefinition(
                description = "Seconds that a copy of a replicated volume may be missing before another node gets one;"
                        + " applies from the next start of its container",
                min = "10",
                max = "604800")
        int replace_seconds() default 600;

        @AttributeDefinition(
                description = "Days between two scrubs of each copy of a replicated volume; 0 turns them off",
                min = "0",
                max = "365")
        int scrub_days() default 7;
    }

    private final Path permitted;
    private final Path trial;
    private final VolumeStore store;
    private final ContentFolders folders;
    private final PathRecords paths;
    final EverywhereData everywhere;
    final SealedStatements sealed;
    private final Supplier<String> node;
    /// The archives of volumes of the network that ended here, by the volumes' names.
    private final Map<String, String> last = new ConcurrentHashMap<>();

    final Map<String, VolumeSaver> savers = new ConcurrentHashMap<>();

    private volatile Duration interval;
    private volatile Config config;
    private volatile TenantVolumes quotas;

    // Where the network stores content, and agrees on what is newest: only volumes of the network take them.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ContentStore contents;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Coordination coordination;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    public volatile ContentCopies copies;

    @Activate
    public Volumes(
            BundleContext context,
            Config config,
            @Reference SealedStatements sealed,
            @Reference Host host,
            @Reference Tenants tenants,
            @Reference NetworkIdentity identity) {
        this(
                Path.of(context.getProperty("mycelium.home")),
                (long) config.gigabytes() << 30,
                Duration.ofSeconds(config.save_seconds()),
                sealed,
                () -> "%s %s"
                        .formatted(
                                host.id(),
                                identity.member(host.id()).map(Member::name).orElse("")));
        this.quotas = new TenantVolumes(store, tenants::quota);
        store.sizes(quotas);
        this.config = config;
    }

    /// @param node gives its peer id, and its name after a space
    Volumes(Path home, long bytes, Duration interval, SealedStatements sealed, Supplier<String> node) {
        this.node = node;
        this.interval = interval;
        this.trial = home.resolve("work/volume-trial");
        this.permitted = home.resolve("config/container-paths");
        this.store = new VolumeStore(home.resolve("state/containers/volumes"), bytes);
        store.recover();
        this.folders = new ContentFolders(home.resolve("state/containers/content"));
        this.paths = new PathRecords(
                home.resolve("state/containers/host-paths"), new PathUsers(home.resolve("state/host-path-users")));
        this.everywhere = new EverywhereData(home, store);
        this.sealed = sealed;
    }

    /// Running containers are unaffected. New volumes get the new limit.
    @Modified
    void modified(Config config) {
        this.config = config;
        store.limit((long) config.gigabytes() << 30);
        interval = Duration.ofSeconds(config.save_seconds());
    }

    /// Makes the volumes of a deployment ready for a container.
    ///
    /// @throws IOException if one cannot be had here, with what to do
    public Held hold(Deployment deployment) throws IOException {
        return hold(deployment, Map.of());
    }

    /// @param replicated the directories of its replicated volumes, by their sources
    Held hold(Deployment deployment, Map<String, Path> replicated) throws IOException {
        return hold(deployment, replicated, false);
    }

    /// Adopts the volumes of a container that ran before this process started.
    ///
    /// @throws IOException if it must end, for another node has gone on with them
    public Held adopt(Deployment deployment) throws IOException {
        return hold(deployment, Map.of(), true);
    }

    private Held hold(Deployment deployment, Map<String, Path> replicated, boolean runs) throws IOException {
        var held = new HeldVolumes();
        boolean done = false;
        try {
            for (Volume volume : deployment.volumes()) {
                held.mounts.add(hold(deployment, volume, held, replicated, runs));
            }
            done = true;
            return held;
        } finally {
            if (!done) {
                held.close();
            }
        }
    }

    private Mount hold(
            Deployment deployment, Volume volume, HeldVolumes held, Map<String, Path> replicated, boolean runs)
            throws IOException {
        return switch (volume.kind()) {
            case MEMORY -> Mount.inMemory(volume.target());
            case HOST -> {
                if (volume.encrypted()) {
                    throw new IOException("%s is a host path, which cannot be encrypted".formatted(volume.source()));
                }
                Path source = permitted().check(Path.of(volume.source()), volume.readOnly());
                yield new Mount(source, volume.target(), volume.readOnly(), false);
            }
            case LOCAL -> {
                String name = VolumeName.of(deployment, volume).toString();
                Path folder = open(
                        name,
                        VolumeKeys.key(deployment, volume, sealed),
                        volume.options().sizeMiB() << 20);
                held.ends.add(() -> store.close(name));
                store.markCache(name, false);
                yield new Mount(folder, volume.target(), volume.readOnly(), false);
            }
            case REPLICATED -> {
                if (!replicated.containsKey(volume.source())) {
                    throw new IOException(
                            "its replicated volume %s ended with the node's process".formatted(volume.source()));
                }
                yield new Mount(replicated.get(volume.source()), volume.target(), volume.readOnly(), false);
            }
            case NETWORK -> {
                if (ContentFolders.isContent(volume.source())) {
                    yield folders.hold(contents, volume, held.ends);
                }
                var network = new NetworkVolume(
                        node.get(),
                        () -> contents,
                        () -> coordination,
                        this::isCopied,
                        store,
                        () -> interval,
                        last,
                        savers);
                yield network.hold(deployment, volume, VolumeKeys.key(deployment, volume, sealed), held.ends, runs);
            }
        };
    }

    private boolean isCopied(Cid archive) {
        ContentCopies others = copies;
        String self = node.get().split(" ", 2)[0];
        return others != null
                && others.find(archive).holders().stream()
                        .anyMatch(peer -> !peer.toString().equals(self));
    }

    /// Says so if it is the machine that cannot encrypt, rather than which of its programs failed.
    private Path open(String name, Optional<byte[]> key, long bytes) throws IOException {
        try {
            return store.open(name, key, bytes);
        } catch (IOException e) {
            String problem = key.isPresent() ? Encryption.problem(trial) : "";
            throw problem.isEmpty() ? e : new IOException(problem, e);
        }
    }

    /// @throws ElsewhereException if this node lacks one of the deployment's host paths, or does not permit it
    void checkPaths(Deployment deployment) throws IOException {
        HostPaths permitted = permitted();
        for (Volume volume : deployment.volumes()) {
            try {
                if (volume.kind() == Volume.Kind.HOST) {
                    permitted.check(Path.of(volume.source()), volume.readOnly());
                }
            } catch (IOException e) {
                throw new ElsewhereException(e.getMessage());
            }
        }
    }

    /// Read each time, so that the operator need restart nothing.
    private HostPaths permitted() throws IOException {
        List<String> lines =
                Files.exists(permitted) ? TextFile.read(permitted).lines().toList() : List.of();
        try {
            return HostPaths.of(lines.stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList());
        } catch (IllegalArgumentException e) {
            throw new IOException("%s: %s".formatted(permitted, e.getMessage()), e);
        }
    }

    /// Peer ids of the members that have most of the content that a deployment reads; none without `ipfs` here.
    public List<String> near(Deployment deployment) {
        ContentCopies others = copies;
        return others == null ? List.of() : Locality.near(deployment, others::find);
    }

    /// Waits until other nodes have what containers left in volumes of the network: this one may be gone soon.
    public void awaitCopies(Duration longest) {
        ContentCopies others = copies;
        if (others == null) {
            return;
        }
        long until = System.nanoTime() + longest.toNanos();
        last.forEach((name, cid) -> {
            try {
                others.await(Cid.parse(cid), Duration.ofNanos(Math.max(1, until - System.nanoTime())));
            } catch (IOException e) {
                LOG.log(Level.WARNING, "The last writes to {0} are only on this node: {1}", name, e.getMessage());
            }
            last.remove(name, cid);
        });
    }

    /// @param bytes of all copies of a new replicated volume
    /// @param copies of the replicated volumes on all nodes
    /// @throws IOException if they would exceed the quota of its namespace
    public void checkQuota(String name, long bytes, List<StateCopy> copies) throws IOException {
        quotas.checkReplicated(name, bytes, copies);
    }

    /// Bytes per second for the rebuilds of one replicated volume.
    public long rebuildRate() {
        return (long) config.rebuild_mebibytes() << 20;
    }

    /// How long a copy of a replicated volume may be missing.
    public Duration replaceAfter() {
        return Duration.ofSeconds(config.replace_seconds());
    }

    /// Between two scrubs of a copy; zero for none.
    public Duration scrubInterval() {
        return Duration.ofDays(config.scrub_days());
    }

    /// Null while the component spores is not loaded.
    public Coordination coordination() {
        return coordination;
    }

    public PathRecords paths() {
        return paths;
    }

    public VolumeStore store() {
        return store;
    }

    /// Empty while the component ipfs is not loaded.
    public Optional<ContentStore> contents() {
        return Optional.ofNullable(contents);
    }

    /// Why network volumes are not being saved, by their names.
    Map<String, String> unsaved() {
        Map<String, String> problems = new TreeMap<>();
        savers.forEach((name, saver) -> problems.put(name, saver.problem()));
        problems.values().removeIf(String::isEmpty);
        return problems;
    }

    /// Names of the network volumes whose saves have been on this node alone for that long.
    List<String> uncopied(Duration limit) {
        return savers.entrySet().stream()
                .filter(each -> each.getValue().isUncopied(limit))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static final class HeldVolumes implements Held {
        private final List<Mount> mounts = new ArrayList<>();
        private final List<Closeable> ends = new ArrayList<>();

        @Override
        public List<Mount> mounts() {
            return List.copyOf(mounts);
        }

        @Override
        public synchronized void close() {
            for (Closeable end : ends.reversed()) {
                try {
                    end.close();
                } catch (IOException | RuntimeException e) {
                    // The others must be given back all the same.
                    LOG.log(Level.WARNING, "A volume was not released: {0}", e.getMessage());
                }
            }
            ends.clear();
        }
    }
}
