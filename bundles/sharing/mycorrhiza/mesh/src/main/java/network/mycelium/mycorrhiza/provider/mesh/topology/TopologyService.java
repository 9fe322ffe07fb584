package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.card.MeshMember;
import network.mycelium.mycorrhiza.core.card.MeshProfile;
import network.mycelium.mycorrhiza.core.graph.HealthScores;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketStatus;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkMap;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NetworkStatus;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.Topology;
import network.mycelium.node.resources.Resources;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.trust.Trust;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Runs the topology while the node belongs to a network.
@Component(
        immediate = true,
        configurationPid = MeshSettings.PID,
        service = {Topology.class, MeshView.class, TopologyService.class})
@Designate(ocd = MeshConfig.class)
public final class TopologyService implements Topology, MeshView {
    private static final Duration MEASUREMENT = Duration.ofSeconds(30);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Market market;

    private final PeerId self;
    private final NetworkIdentity identity;
    private final HostCapacities capacities;
    private final MeshDriver driver;
    private final AutoCloseable presenceListener;
    private final ControlLoop measurements = ControlLoop.every("mesh capacities", MEASUREMENT, this::measure);
    // Changed under this object's lock.
    private volatile MeshSettings settings;
    private MeshConfig config;
    private Map<String, String> labels;
    private NodeCard.Capacities detected;
    private List<String> followed = List.of();

    @Activate
    public TopologyService(
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Resources resources,
            BundleContext context,
            MeshConfig config) {
        this.self = host.id();
        this.identity = identity;
        this.config = config;
        capacities = new HostCapacities(resources::usage, Path.of(context.getProperty("mycelium.home"), "run"));
        detected = capacities.read();
        labels = labels();
        settings = new MeshSettings(self, config, labels);
        driver = new MeshDriver(
                host,
                envelopes,
                peer -> identity.member(peer).filter(one -> !one.revoked()).isPresent(),
                () -> presence.present().stream().map(Presence.Present::peer).collect(Collectors.toSet()),
                settings.profile(detected, followed));
        presenceListener = presence.listen(driver::membersChanged);
        driver.start();
        measurements.start();
    }

    @Modified
    synchronized void modified(MeshConfig next) {
        config = next;
        labels = labels();
        settings = new MeshSettings(self, next, labels);
        MeshProfile profile = settings.fitted(detected, followed);
        driver.change(member -> member.configure(profile, MeshDriver.now()));
    }

    @Deactivate
    void stop() throws Exception {
        measurements.cancel();
        presenceListener.close();
        driver.stop();
        measurements.join(Duration.ofSeconds(5));
    }

    private Map<String, String> labels() {
        return identity.member(self).map(Member::labels).orElse(Map.of());
    }

    private void measure() {
        capacities.measureStorage();
        NodeCard.Capacities measured = capacities.read();
        synchronized (this) {
            detected = measured;
            driver.change(member -> member.capacities(settings.limit(measured)));
            if (!labels.equals(labels())) {
                modified(config);
            }
        }
    }

    Map<String, String> unusableSettings() {
        return settings.problems();
    }

    MeshMember.Counters counters() {
        return driver.read(MeshMember::counters);
    }

    @Override
    public NodeCard card() {
        return driver.read(MeshMember::card);
    }

    @Override
    public Optional<NodeCard> card(PeerId member) {
        return graph().card(member);
    }

    @Override
    public NetworkMap map() {
        return graph().map();
    }

    @Override
    public List<NetworkPath> paths(PeerId from, PeerId to) {
        return graph().paths(from, to);
    }

    @Override
    public NetworkHealth health() {
        Trust scores = trust;
        return HealthScores.of(
                graph(),
                peer -> scores == null || peer.equals(self)
                        ? HealthScores.NEUTRAL_TRUST
                        : scores.of(peer).score(),
                peer -> identity.member(peer).map(Member::name).orElseGet(peer::brief));
    }

    @Override
    public NetworkStatus status() {
        List<NodeCard.Link> links = card().links();
        Optional<MarketStatus> trade = Optional.ofNullable(market).map(Market::status);
        return new NetworkStatus(
                self,
                graph().size(),
                links.size(),
                links.stream().mapToDouble(HealthScores::of).average().orElse(0),
                trade.map(MarketStatus::activeRequests).orElse(0),
                trade.map(MarketStatus::activeOffers).orElse(0));
    }

    @Override
    public boolean connect(List<PeerId> members) {
        boolean all = true;
        for (PeerId member : members) {
            all &= driver.link(member);
        }
        return all;
    }

    @Override
    public MeshGraph graph() {
        return driver.read(MeshMember::graph);
    }

    @Override
    public List<PeerId> neighbours() {
        return driver.read(MeshMember::neighbours);
    }

    @Override
    public long bandwidth() {
        return driver.read(MeshMember::profile).bandwidth();
    }

    @Override
    public synchronized void interests(Collection<String> interests) {
        MeshProfile profile = settings.profile(detected, interests);
        followed = List.copyOf(interests);
        driver.change(member -> member.configure(profile, MeshDriver.now()));
    }

    @Override
    public boolean refresh(PeerId member) throws IOException {
        return !member.equals(self) && driver.refresh(member);
    }

    @Override
    public void sent(PeerId peer, boolean delivered) {
        driver.change(member -> member.sent(peer, delivered, MeshDriver.now()));
    }
}
