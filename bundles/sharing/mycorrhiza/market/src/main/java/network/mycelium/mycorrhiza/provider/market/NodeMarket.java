package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.core.market.context.HostState;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.MarketStatus;
import network.mycelium.mycorrhiza.market.MemberUsage;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.mycorrhiza.mesh.Topology;
import network.mycelium.mycorrhiza.provider.market.host.HostSensors;
import network.mycelium.mycorrhiza.provider.market.host.OwnerConditions;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.trust.Trust;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The market of one node. It adds the host to the [MarketDriver]: the members, the owner's conditions and settings,
/// measured capacity and trust.
@Component(
        service = {Market.class, NodeMarket.class},
        immediate = true,
        configurationPid = MarketConfig.PID)
@Designate(ocd = MarketConfig.class)
public final class NodeMarket implements Market {
    private static final String FROM_SETTINGS = "offer-from-settings";
    /// Outlasts the offer, so that settings which are removed and come back do not end the owner's pause.
    private static final String PAUSED = "paused";
    private static final Duration IDLE_REFRESH = Duration.ofSeconds(30);
    private static final Duration REFRESH_SPACING = Duration.ofMillis(100);

    final Host host;
    final NetworkIdentity identity;
    private final Director director;
    final InstantSource clock;
    final MarketDriver driver;
    final MarketQueries queries;

    private final OwnerConditions conditions;
    private final ControlLoop watcher = ControlLoop.adaptive("market-host", OwnerConditions.PERIOD, this::refresh);
    private final AtomicBoolean wasBroker = new AtomicBoolean();
    private final ProviderDistrust distrust;
    private final AutoCloseable protocol;
    private final AutoCloseable watching;
    private volatile MarketSettings settings;
    private volatile MarketMembers members = new MarketMembers(List.of(), false);
    private volatile String settingsProblem = "";

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Topology topology;

    @Activate
    public NodeMarket(
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Director director,
            @Reference Resources resources,
            @Reference Stores stores,
            @Reference Database database,
            MarketConfig config) {
        this(
                host,
                envelopes,
                identity,
                presence,
                director,
                resources,
                stores,
                database,
                HostSensors.ofHost(),
                InstantSource.system(),
                MarketSettings.of(config, ZoneId.systemDefault()));
    }

    NodeMarket(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            Presence presence,
            Director director,
            Resources resources,
            Stores stores,
            Database database,
            HostSensors sensors,
            InstantSource clock,
            MarketSettings initial) {
        this.host = host;
        this.identity = identity;
        this.director = director;
        this.clock = clock;
        conditions = new OwnerConditions(sensors);
        distrust = new ProviderDistrust(clock);
        driver = new MarketDriver(
                host, envelopes, identity, resources, stores, database, clock, () -> Optional.ofNullable(trust));
        queries = new MarketQueries(host, envelopes, identity, clock, driver, () -> members);
        configure(initial);
        driver.start();
        protocol = queries.serve();
        watching = presence.listen(() -> watcher.wakeSpaced(REFRESH_SPACING));
        watcher.start();
    }

    @Modified
    void modified(MarketConfig config) {
        configure(MarketSettings.of(config, ZoneId.systemDefault()));
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addExecutor(GrantExecutor executor) {
        driver.addExecutor(executor);
    }

    void removeExecutor(GrantExecutor executor) {
        driver.removeExecutor(executor);
    }

    synchronized void configure(MarketSettings changed) {
        settings = changed;
        refresh();
        watcher.wake();
    }

    /// What this node's status line tells the other members. No event announces a change of the node's type.
    String role() {
        Topology mesh = topology;
        boolean broker = settings.broker() || (mesh != null && mesh.card().type() == NodeType.RESOURCE_BROKER);
        if (wasBroker.getAndSet(broker) != broker) {
            watcher.wake();
        }
        return broker ? MarketMembers.BROKER : MarketMembers.MEMBER;
    }

    MarketMembers members() {
        return members;
    }

    boolean isPaused() {
        return driver.store.flag(PAUSED);
    }

    /// Why the offer of the settings is not in effect; empty if it is, or if there is none.
    String settingsProblem() {
        return settingsProblem;
    }

    /// Why the owner's conditions cannot be measured; empty if they can.
    synchronized String sensorProblem() {
        return terms().isPresent() ? conditions.problem() : "";
    }

    private synchronized Duration refresh() {
        MarketMembers current = MarketMembers.read(host, identity, director, clock, role(), settings.groupByInviter());
        if (!current.order().equals(members.order())) {
            PeerId self = host.id();
            List<MarketMember> order =
                    current.contains(self) ? current.order() : List.of(MarketMember.of(self, name(self)));
            driver.change(node -> node.setMembers(order));
        }
        members = current;
        driver.endRevokedGrants();
        applySettings();
        Optional<OfferTerms> terms = terms();
        if (terms.isEmpty()) {
            return IDLE_REFRESH;
        }
        if (!driver.speed.isMeasured()) {
            driver.benchmark();
        }
        HostState host = sample(terms.orElseThrow());
        driver.change(node -> {
            node.setHost(host);
            node.inventoryChanged();
        });
        return OwnerConditions.PERIOD;
    }

    private HostState sample(OfferTerms terms) {
        return conditions.sample(
                terms, settings.idle(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), members.selfInMaintenance());
    }

    private Optional<OfferTerms> terms() {
        return status().offer().map(OfferStatus::terms);
    }

    private void applySettings() {
        String problem = settings.problem();
        Optional<OfferTerms> wanted = settings.terms();
        try {
            if (wanted.isPresent() && !wanted.equals(terms())) {
                offer(wanted.orElseThrow(), true);
            }
        } catch (MarketException e) {
            problem = e.getMessage();
            wanted = Optional.empty();
        }
        if (wanted.isEmpty() && driver.store.flag(FROM_SETTINGS)) {
            driver.change(MarketNode::unshare);
            driver.store.flag(FROM_SETTINGS, false);
        }
        settingsProblem = problem;
    }

    private void offer(OfferTerms terms, boolean fromSettings) throws MarketException {
        requireAccess();
        driver.inventory.requireCapacity(terms.amounts());
        driver.benchmark();
        HostState host = sample(terms);
        driver.change(node -> {
            node.share(terms);
            node.setHost(host);
            if (driver.store.flag(PAUSED)) {
                node.pause();
            }
            driver.store.flag(FROM_SETTINGS, fromSettings);
        });
    }

    private void requireAccess() throws MarketException {
        if (!members.contains(host.id())) {
            throw new MarketException(
                    "This node may only view the market: sharing and requesting require standard access, or a guest's.");
        }
    }

    private void requireOwnTerms() throws MarketException {
        if (settings.terms().isPresent()) {
            throw new MarketException(("The settings define this node's offer. Change them with `node config %s`, or"
                            + " run `market pause`.")
                    .formatted(MarketConfig.PID));
        }
    }

    @Override
    public synchronized OfferStatus share(OfferTerms terms) throws MarketException {
        requireOwnTerms();
        offer(terms, false);
        watcher.wake();
        save();
        return status().offer().orElseThrow();
    }

    @Override
    public synchronized void unshare() throws MarketException {
        requireOwnTerms();
        if (terms().isEmpty()) {
            throw new MarketException("This node shares nothing.");
        }
        driver.change(MarketNode::unshare);
        driver.store.flag(PAUSED, false);
        save();
    }

    @Override
    public synchronized void pause() throws MarketException {
        driver.change(MarketNode::pause);
        driver.store.flag(PAUSED, true);
        save();
    }

    @Override
    public synchronized void resume() throws MarketException {
        driver.change(MarketNode::resume);
        driver.store.flag(PAUSED, false);
        save();
    }

    /// Makes all changes durable.
    void save() throws MarketException {
        try {
            driver.store.flush();
        } catch (RuntimeException e) {
            throw new MarketException("The change is in effect, but a restart would undo it: " + e.getMessage(), e);
        }
    }

    @Override
    public RequestStatus request(ResourceRequest request) throws MarketException {
        return request(request, Optional.empty());
    }

    @Override
    public RequestStatus request(ResourceRequest request, Job job) throws MarketException {
        return request(request, Optional.of(job));
    }

    RequestStatus request(ResourceRequest request, Optional<Job> job) throws MarketException {
        requireAccess();
        request.checkDeadline(clock.instant());
        Trust scores = trust;
        ResourceRequest guarded = scores == null
                ? request
                : distrust.apply(request, scores, members.others(host.id()), settings.minTrust());
        return driver.call(node -> node.request(guarded, job));
    }

    @Override
    public Grant awaitGrant(String id, Duration timeout) throws MarketException, InterruptedException {
        RequestStatus request = await(id, status -> status.state() != RequestStatus.State.WAITING, timeout);
        if (request.state() == RequestStatus.State.WAITING) {
            throw new MarketException("Request %s still waits. %s".formatted(id, request.reason()));
        }
        return request.grant()
                .orElseThrow(() ->
                        new MarketException("Request %s ended without a grant. %s".formatted(id, request.reason())));
    }

    @Override
    public RequestStatus awaitEnd(String id, Duration timeout) throws MarketException, InterruptedException {
        RequestStatus request = await(id, status -> !status.state().isOpen(), timeout);
        if (request.state().isOpen()) {
            throw new MarketException("Request %s is still %s. %s"
                    .formatted(id, request.state().text(), request.reason())
                    .strip());
        }
        return request;
    }

    RequestStatus await(String id, Predicate<RequestStatus> reached, Duration timeout)
            throws MarketException, InterruptedException {
        return driver.await(id, reached, timeout).orElseThrow(() -> MarketDriver.unknown(id));
    }

    @Override
    public RequestStatus cancel(String id) throws MarketException {
        return driver.call(node -> node.cancel(id));
    }

    @Override
    public void retain(String id) {
        driver.call(node -> node.retain(id));
    }

    @Override
    public Optional<RequestStatus> find(String id) {
        return driver.call(node -> node.find(id));
    }

    @Override
    public List<RequestStatus> requests() {
        return driver.call(MarketNode::requests);
    }

    @Override
    public List<Grant> grants() {
        return driver.call(MarketNode::grants);
    }

    @Override
    public List<OfferStatus> offers() throws MarketException {
        return queries.view().offers();
    }

    @Override
    public List<MemberUsage> usage() throws MarketException {
        return queries.view().usage();
    }

    @Override
    public MarketStatus status() {
        MarketStatus own = driver.call(MarketNode::status);
        return new MarketStatus(
                queries.broker(), own.activeRequests(), own.activeOffers(), own.activeGrants(), own.offer());
    }

    @Override
    public AutoCloseable listen(Consumer<RequestStatus> listener) {
        return driver.events.listen(listener);
    }

    @Deactivate
    void close() throws Exception {
        try (driver;
                protocol;
                watching) {
            watcher.close();
            watcher.join();
        }
    }

    String name(PeerId peer) {
        return MarketMembers.name(identity, peer);
    }
}
