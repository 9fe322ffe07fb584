package network.mycelium.federation.provider.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.agreement.AgreementReader;
import network.mycelium.federation.provider.agreement.AgreementSigner;
import network.mycelium.federation.provider.agreement.Agreements;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.agreement.Negotiation;
import network.mycelium.federation.provider.agreement.PartnerStore;
import network.mycelium.federation.provider.bridge.Bridge;
import network.mycelium.federation.provider.bridge.BridgeHost;
import network.mycelium.federation.provider.bridge.BridgeMetrics;
import network.mycelium.federation.provider.bridge.Timing;
import network.mycelium.federation.provider.member.BridgeRouter;
import network.mycelium.federation.provider.member.LocalBridge;
import network.mycelium.federation.provider.member.MemberServer;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.service.SharedServices;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.federation.provider.stream.Closing;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Federation on one member: it follows the agreements, runs the bridge if the member has that role, and imports
/// services. Thread-safe.
public final class FederationNode implements Bridges, AutoCloseable {
    private static final Duration SPACING = Duration.ofMillis(50);
    private static final Duration RETRY = Duration.ofSeconds(5);

    public final HomeNetwork home;
    public final Statements statements;
    public final InstantSource clock;
    public final PartnerStore store;
    public final AgreementReader reader;
    public final AgreementSigner signer;
    public final Negotiation negotiation;
    public final BridgeRouter router;
    public final SharedServices services;
    public final LocalBridge local = new LocalBridge();
    public final BridgeMetrics metrics = new BridgeMetrics();

    private final Host host;

    private final Presence presence;
    private final Predicate<PeerId> isBridge;
    private final BridgeHost.Factory hosts;
    private final Timing timing;
    private final ControlLoop loop;
    private final Map<Operation, OperationHandler> handlers = new ConcurrentHashMap<>();
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> registrations = new ArrayList<>();
    private final AtomicBoolean restart = new AtomicBoolean();
    private volatile List<Partner> partners = List.of();
    private volatile Optional<String> hostProblem = Optional.empty();

    /// @param host the node's own, which connects members
    /// @param isBridge whether a member has the role `bridge`
    /// @param directory for what the node stores about other networks
    public FederationNode(
            HomeNetwork home,
            Host host,
            Statements statements,
            Presence presence,
            Envelopes envelopes,
            Predicate<PeerId> isBridge,
            InstantSource clock,
            Path directory,
            BridgeHost.Factory hosts,
            Timing timing) {
        this.home = home;
        this.host = host;
        this.statements = statements;
        this.presence = presence;
        this.isBridge = isBridge;
        this.clock = clock;
        this.hosts = hosts;
        this.timing = timing;
        this.loop = ControlLoop.adaptive("federation", timing.heartbeat(), this::reconcile);
        this.store = new PartnerStore(directory);
        this.reader = new AgreementReader(home, statements, clock, store);
        this.router = new BridgeRouter(home, host, presence, local, timing, this::wake);
        this.signer = new AgreementSigner(home, statements, envelopes, isBridge, clock, router::entry);
        this.negotiation = new Negotiation(home, envelopes, clock, reader, signer);
        this.services = new SharedServices(router::open, this::wake);
        handlers.put(Operation.SERVICE, services);
        registrations.add(new MemberServer(home, host, local, timing));
        registrations.add(statements.listen(_ -> wake()));
        // Reports of members change often, and only roles and liveness matter here.
        registrations.add(presence.listen(() -> loop.wakeSpaced(timing.heartbeat())));
        loop.start();
    }

    /// Applies a change soon.
    public void wake() {
        loop.wakeSpaced(SPACING);
    }

    /// Opens the bridge's host again, which resets its streams.
    void restartBridge() {
        restart.set(true);
        wake();
    }

    /// The agreements with what the bridges report now.
    public List<Partner> partners() {
        return reader.read().all().stream().map(router::partner).toList();
    }

    /// Why the bridge's host is not open, or does not listen.
    public Optional<String> hostProblem() {
        return hostProblem.or(() -> local.get().flatMap(Bridge::problem));
    }

    private Duration reconcile() {
        if (home.identity().network().isEmpty()) {
            // The node is leaving its network.
            stopBridge();
            return RETRY;
        }
        Agreements agreements = reader.read();
        Optional<Bridge> bridge = bridge(agreements);
        bridge.ifPresent(running -> running.update(agreements, router.others()));
        local.set(bridge);
        router.update(agreements);
        List<Partner> now = agreements.all().stream().map(router::partner).toList();
        services.importFrom(now);
        if (!now.equals(partners)) {
            partners = now;
            listeners.forEach(Runnable::run);
        }
        // Proposals and expiry raise no event.
        if (bridge.filter(Bridge::isBusy).isPresent()) {
            return timing.heartbeat();
        }
        boolean idle = hostProblem.isEmpty()
                && now.stream().allMatch(partner -> partner.own().agreement().revoked());
        return idle ? ControlLoop.UNTIL_WOKEN : RETRY;
    }

    private Optional<Bridge> bridge(Agreements agreements) {
        boolean wanted = agreements.isolation().mode() != Isolation.Mode.STRICT && isBridge.test(host.id());
        hostProblem = Optional.empty();
        if (restart.getAndSet(false) || !wanted) {
            stopBridge();
        }
        if (!wanted || local.get().isPresent()) {
            return local.get();
        }
        try {
            BridgeHost bridgeHost = hosts.open();

            var bridge = new Bridge(
                    home,
                    host.id(),
                    statements,
                    presence,
                    clock,
                    store,
                    handlers,
                    metrics,
                    timing,
                    this::wake,
                    bridgeHost,
                    services);
            local.set(Optional.of(bridge));
            return local.get();
        } catch (IOException e) {
            hostProblem = Optional.of(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void stopBridge() {
        Optional<Bridge> running = local.get();
        local.set(Optional.empty());
        running.ifPresent(Bridge::close);
    }

    @Override
    public List<Grant> grants() {
        return partners.stream().flatMap(partner -> partner.grant().stream()).toList();
    }

    @Override
    public BridgeStream open(String network, Operation operation, byte[] request) throws IOException {
        return router.open(network, operation, request);
    }

    @Override
    public AutoCloseable handle(Operation operation, OperationHandler handler) {
        if (handlers.putIfAbsent(operation, handler) != null) {
            throw new IllegalStateException("The operation %s has a handler already".formatted(operation.text()));
        }
        return () -> {
            handlers.remove(operation, handler);
            local.get().ifPresent(Bridge::recheck);
        };
    }

    @Override
    public AutoCloseable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public void close() {
        loop.close();
        services.close();
        stopBridge();
        router.close();
        registrations.forEach(Closing::close);
    }
}
