package network.mycelium.containers.provider.replicated;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.component.state.StateHolder;
import network.mycelium.containers.core.Mirroring;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.Reply.Report;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.containers.core.mirror.Survey;
import network.mycelium.containers.core.mirror.VolumeRecord;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.replicated.copy.MirrorCodec;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.containers.provider.volume.Volumes;
import network.mycelium.containers.volumes.VolumeStore;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Watch;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// This node's copies of replicated volumes. It admits their writers, drops the copies that their records no longer
/// name, and tells the scheduler which are in sync. Thread-safe.
@Component(
        service = {ReplicatedCopies.class, StateHolder.class},
        immediate = true)
public final class ReplicatedCopies implements StateHolder {
    /// The [StateCopy#kind] of a copy.
    public static final String KIND = "replicated volume";

    private static final Logger LOG = System.getLogger(ReplicatedCopies.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration FRESH = Duration.ofSeconds(3);

    private record Listing(List<StateCopy> copies, Map<String, VolumeRecord> records, long atNanos) {}

    final CopyStore store;
    final VolumeRecords records;
    final StorageNodes nodes;
    final CopyQueries queries;
    /// The volumes that this node writes, by their names.
    final Map<String, ActiveVolume> active = new ConcurrentSkipListMap<>();

    private final ControlLoop loop = ControlLoop.adaptive("replicated-volumes", PERIOD, this::reconcile)
            .on(Thread.ofPlatform().daemon());
    private volatile Map<String, VolumeRecord> known = Map.of();
    private volatile Map<String, VolumeRecord> undeployed = Map.of();
    private volatile Listing listing;
    /// Of the loop; null if the records are to be read again.
    private Watch changes;

    @Activate
    public ReplicatedCopies(
            BundleContext context,
            @Reference Volumes volumes,
            @Reference Director director,
            @Reference NetworkIdentity identity,
            @Reference Envelopes envelopes,
            @Reference Host host)
            throws IOException {
        this(
                Path.of(context.getProperty("mycelium.home")),
                volumes.store(),
                volumes::coordination,
                envelopes,
                new StorageNodes(director, identity, envelopes.self().toString()),
                host);
    }

    ReplicatedCopies(
            Path home,
            VolumeStore local,
            Supplier<Coordination> coordination,
            Envelopes envelopes,
            StorageNodes nodes,
            Host host)
            throws IOException {
        this.store = new CopyStore(home.resolve("state/containers/replicated"), local);
        this.records = new VolumeRecords(coordination, envelopes, nodes, store);
        this.nodes = nodes;
        this.queries = new CopyQueries(
                peer -> {
                    nodes.identity().require(PeerId.parse(peer), Access.STANDARD);
                    return host.open(PeerId.parse(peer), MirrorCodec.PROTOCOL);
                },
                nodes,
                store);
        store.clean();
    }

    @Activate
    public void activate() {
        loop.start();
    }

    @Deactivate
    public void deactivate() throws InterruptedException {
        loop.cancel();
        loop.join();
    }

    /// Only the writer in a trusted record is admitted, and only a signed deployment gets disk space.
    CopyStore.Lease admit(Request.Open open) throws IOException {
        VolumeName name = VolumeName.parse(open.volume()).orElseThrow(() -> new IOException("invalid volume name"));
        VolumeRecord record = records.get(open.volume());
        if (record.equals(VolumeRecords.UNTRUSTED)) {
            throw new IOException(
                    "the deployment's placement does not select the node that signed the volume's record");
        }
        if (!record.writer().equals(open.writer())
                || open.version() <= 0
                || open.version() > record.version()
                || open.bytes() != record.bytes()
                || !record.members().contains(nodes.self())) {
            throw new IOException("the volume's record names another writer, or not this node");
        }
        long present = store.find(open.volume()).map(CopyStore.Stored::bytes).orElse(0L);
        long declared = nodes.declared(name)
                .flatMap(Volume::mirroring)
                .map(Mirroring::bytes)
                .orElse(0L);
        if (open.bytes() > Math.max(present, declared)) {
            throw new IOException("it knows no deployment with a replicated volume of that name and size");
        }
        CopyStore.Lease lease = store.receive(open, record, nodes.self());
        loop.wake();
        return lease;
    }

    private boolean isNeeded() throws IOException {
        return !store.names().isEmpty()
                || nodes.director().directives().stream()
                        .flatMap(one -> Directed.document(one).stream())
                        .anyMatch(document -> document.contains("\"replicated\""));
    }

    private Duration reconcile() throws IOException {
        if (!isNeeded()) {
            changes = null;
            return PERIOD;
        }
        try {
            Watch last = changes;
            changes = null;
            if (last != null && last.next(PERIOD).isEmpty()) {
                changes = last;
            } else {
                VolumeRecords.Listing all = records.all(PERIOD);
                changes = all.changes();
                refresh(all);
                return Duration.ZERO;
            }
        } catch (IOException | CoordinationException e) {
            LOG.log(Level.DEBUG, "The records of replicated volumes are read again: {0}", e.getMessage());
            return Duration.ofSeconds(1);
        }
        follow(known);
        return Duration.ZERO;
    }

    void refresh(VolumeRecords.Listing all) {
        known = all.records();
        undeployed = all.undeployed();
        follow(known);
    }

    void follow(Map<String, VolumeRecord> all) {
        all.forEach((name, record) -> {
            try {
                if (VolumeName.parse(name).isPresent()) {
                    store.reconcile(name, record, nodes.self(), served(name, record));
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The copy of {0} is looked at again: {1}", name, e.getMessage());
            }
        });
    }

    /// What a copy that is no member is compared with before it is deleted.
    private List<FlushHistory> served(String name, VolumeRecord record) throws IOException {
        if (!store.has(name) || record.members().contains(nodes.self())) {
            return List.of();
        }
        return queries.reports(name, record.inSync()).values().stream()
                .filter(one -> one.state().complete())
                .map(Report::history)
                .toList();
    }

    /// As this node read it last. Its signer may be untrusted if the volume has no deployment.
    VolumeRecord lastRecord(String name) {
        return known.getOrDefault(name, undeployed.getOrDefault(name, VolumeRecord.NONE));
    }

    @Override
    public String component() {
        return Directed.COMPONENT;
    }

    @Override
    public boolean isStateful(Directive directive) {
        return false;
    }

    @Override
    public boolean isListed() {
        return listing != null;
    }

    @Override
    public List<StateCopy> copies() {
        Listing last = listing;
        Map<String, VolumeRecord> all = known;
        if (last != null && last.records == all && System.nanoTime() - last.atNanos < FRESH.toNanos()) {
            return last.copies;
        }
        try {
            List<StateCopy> copies = new ArrayList<>();
            for (String name : store.names()) {
                describe(name, Optional.ofNullable(all.get(name))).ifPresent(copies::add);
            }
            listing = new Listing(List.copyOf(copies), all, System.nanoTime());
            return listing.copies;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The copies are listed again in a moment", e);
            return last == null ? List.of() : last.copies;
        }
    }

    private Optional<StateCopy> describe(String text, Optional<VolumeRecord> record) {
        try {
            return store.find(text)
                    // Without a record, one that no writer has opened is the rest of a failed creation.
                    .filter(one -> one.state().version() > 0 || record.isPresent())
                    .flatMap(one -> VolumeName.parse(text)
                            .map(name -> new StateCopy(
                                    name.key(),
                                    KIND,
                                    text,
                                    Optional.ofNullable(active.get(text))
                                            .flatMap(ActiveVolume::used)
                                            .orElse(one.used()),
                                    one.bytes(),
                                    one.modified(),
                                    use(name, one.state(), record))));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The copy of {0} is not listed: {1}", text, e.getMessage());
            return Optional.empty();
        }
    }

    private Use use(VolumeName name, CopyState state, Optional<VolumeRecord> record) {
        if (!state.complete()) {
            return Use.RETAINED;
        }
        boolean isInSync =
                record.map(one -> one.inSync().contains(nodes.self())).orElse(true);
        // A volume that its deployment no longer mounts must not attract it.
        boolean isDropped =
                nodes.signed(name).isPresent() && nodes.declared(name).isEmpty();
        return isInSync && !isDropped ? Use.IN_SYNC : Use.OUT_OF_SYNC;
    }

    @Override
    public String progress(String instance) {
        return active.values().stream()
                .filter(one -> one.name.instance().equals(instance))
                .flatMap(one -> one.lagging().stream())
                .collect(Collectors.joining("; "));
    }

    /// The record of a volume, as the primary spore has it now. This node's copy follows it at once.
    public VolumeRecord record(String name) throws IOException {
        VolumeRecord record = records.get(name);
        follow(Map.of(name, record));
        return record;
    }

    /// All records, for display; those that this node read last if the primary spore does not answer at once.
    public Map<String, VolumeRecord> records() {
        try {
            VolumeRecords.Listing all = records.all(Duration.ofSeconds(2));
            Map<String, VolumeRecord> shown = new HashMap<>(all.records());
            shown.putAll(all.undeployed());
            return shown;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Using the last known records: {0}", e.getMessage());
            return known;
        }
    }

    /// An operator's change of a record. It stops the writer at its next contact with the primary spore.
    public void replace(String name, VolumeRecord expected, VolumeRecord next) throws IOException {
        if (!records.replace(name, expected, next).equals(next)) {
            throw new IOException("The volume %s has changed meanwhile. Run the command again.".formatted(name));
        }
    }

    /// How its deployment mounts it; empty unless as a replicated volume.
    public Optional<Volume> declared(VolumeName name) {
        return nodes.declared(name);
    }

    /// Whether a node is an operator's, or one that the volume's deployment selects.
    public boolean mayWrite(VolumeName name, String peer) {
        return nodes.isOperator(peer) || nodes.selects(name, peer);
    }

    /// Whether a replica that should run mounts it.
    public boolean isWanted(VolumeName name) {
        return declared(name).isPresent()
                && nodes.signed(name)
                        .filter(one -> one.directive().count()
                                > one.deployment().replication().ordinal().orElse(0))
                        .isPresent();
    }

    public boolean has(String name) {
        return store.has(name);
    }

    /// Whether a container on any node has this node's copy open.
    public boolean isOpen(String name) {
        return store.isOpen(name);
    }

    /// Makes a local volume of this node's copy as it is now.
    ///
    /// @throws IOException also if the copy is stale
    public void snapshot(String name, String localName) throws IOException {
        VolumeRecord record = latestRecord(name);
        ActiveVolume volume = active.get(name);
        if (volume != null) {
            volume.sync();
        }
        refuseStale(name, record);
        store.snapshot(name, localName, lease -> new CopyScrub(name, lease, queries, record.members()));
    }

    private VolumeRecord latestRecord(String name) {
        try {
            VolumeRecord record = records.get(name);
            return record.equals(VolumeRecords.UNTRUSTED) ? lastRecord(name) : record;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Using the last known record: {0}", e.getMessage());
            return lastRecord(name);
        }
    }

    /// If no copy is known to be in sync, an operator has to compare them, and so can export each.
    private void refuseStale(String name, VolumeRecord record) throws IOException {
        if (record.inSync().isEmpty()) {
            return;
        }
        Survey survey = queries.survey(name, record, Set.of());
        if (!record.inSync().contains(nodes.self()) || survey.isBehind(nodes.self())) {
            String others = record.inSync().stream()
                    .filter(one -> !survey.isBehind(one))
                    .map(nodes::name)
                    .collect(Collectors.joining(" or "));
            throw new IOException(
                    "This node's copy of %s is stale: it lacks writes. Run the command on %s. If that data is lost, `volume force` continues with this copy."
                            .formatted(name, others.isEmpty() ? "another node" : others));
        }
    }
}
