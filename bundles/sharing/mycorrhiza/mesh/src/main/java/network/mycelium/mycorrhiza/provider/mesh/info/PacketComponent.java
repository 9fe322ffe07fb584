package network.mycelium.mycorrhiza.provider.mesh.info;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PubSub;
import network.mycelium.mycorrhiza.core.packet.Reception;
import network.mycelium.mycorrhiza.core.packet.RouterCounts;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.mesh.Propagation;
import network.mycelium.mycorrhiza.provider.mesh.topology.MeshView;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.node.event.NodeEventListener;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;
import network.mycelium.trust.Trust;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Runs packet delivery while the node has a map, and registers [Propagation].
@Component(
        immediate = true,
        configurationPid = "network.mycelium.info",
        service = {PacketComponent.class, MetricSource.class, HealthCheck.class})
@Designate(ocd = InfoConfig.class)
public final class PacketComponent implements MetricSource, HealthCheck {
    private static final long CONGESTED_BYTES = 16 << 20;

    final PacketService service;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Market market;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ContentStore contentStore;

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<NodeEventListener> listeners = List.of();

    private final Metrics metrics = new Metrics();
    private final ServiceRegistration<Propagation> registration;
    private volatile InfoConfig config;

    @Activate
    public PacketComponent(
            @Reference Host host,
            @Reference PubSub pubSub,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference MeshView view,
            @Reference Database database,
            @Reference Stores stores,
            BundleContext context,
            InfoConfig config) {
        this.config = config;
        Labelled<Counter> faults = metrics.counter(
                "mycelium_info_handler_faults_total", "Packets that a handler missed or failed on.", "reason");
        service = new PacketService(
                host,
                envelopes,
                identity,
                view,
                database,
                stores,
                new Services(),
                () -> this.config,
                reason -> faults.with(reason).add());
        service.start(host, pubSub);
        registration = context.registerService(Propagation.class, service, null);
    }

    @Modified
    void modified(InfoConfig changed) {
        config = changed;
    }

    @Deactivate
    void deactivate() {
        registration.unregister();
        service.close();
    }

    @Override
    public List<Metric> read() {
        RouterCounts counts = service.router.counts();
        var now = new Metrics();
        Labelled<Counter> received =
                now.counter("mycelium_info_received_total", "Frames and broadcasts by their outcome.", "outcome");
        for (Reception outcome : Reception.values()) {
            received.with(outcome.name().toLowerCase(Locale.ROOT))
                    .add(counts.received().getOrDefault(outcome, 0L));
        }
        now.counter("mycelium_info_sent_frames_total", "Frames written to links.")
                .add(counts.sentFrames());
        now.counter("mycelium_info_sent_bytes_total", "Bytes of the frames written to links.")
                .add(counts.sentBytes());
        now.counter("mycelium_info_dropped_frames_total", "Frames that met a full queue, expired or had no route.")
                .add(counts.dropped());
        now.gauge("mycelium_info_queued_bytes", "Bytes that wait for a link.", () -> (double) counts.queuedBytes());
        now.gauge("mycelium_info_pending_packets", "Packets that wait for acknowledgements.", counts::pending);
        return Stream.concat(now.read().stream(), metrics.read().stream()).toList();
    }

    @Override
    public String name() {
        return "info";
    }

    @Override
    public Finding look() {
        RouterCounts counts = service.router.counts();
        List<Problem> problems = new ArrayList<>();
        for (String handler : service.inbox.stuckHandlers()) {
            problems.add(new Problem(
                    "The packet handler %s hangs, and misses packets".formatted(handler), "Restart its component."));
        }
        String failure = service.inbox.storeFailure();
        if (!failure.isEmpty()) {
            problems.add(new Problem("Packets are not stored: " + failure, "Check the node's database."));
        }
        if (counts.queuedBytes() > CONGESTED_BYTES) {
            problems.add(new Problem(
                    Sizes.text(counts.queuedBytes()) + " of packets wait for links",
                    "Send less, or raise the bandwidth in the settings network.mycelium.mesh."));
        }
        long accepted = counts.received().getOrDefault(Reception.ACCEPTED, 0L);
        return new Finding("%d packets received, %d frames sent".formatted(accepted, counts.sentFrames()), problems);
    }

    private final class Services implements OptionalServices {
        @Override
        public Optional<Trust> trust() {
            return Optional.ofNullable(trust);
        }

        @Override
        public Optional<OfferStatus> offer() {
            return Optional.ofNullable(market)
                    .flatMap(present -> present.status().offer())
                    .filter(offer -> offer.unavailable().isEmpty());
        }

        @Override
        public Optional<ContentStore> contentStore() {
            return Optional.ofNullable(contentStore);
        }

        @Override
        public void raise(NodeEvent event) {
            event.tell(listeners);
        }
    }
}
