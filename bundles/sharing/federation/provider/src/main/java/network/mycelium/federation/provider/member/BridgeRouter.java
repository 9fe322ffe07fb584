package network.mycelium.federation.provider.member;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.agreement.Agreements;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.bridge.Timing;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.PlainStream;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;

/// Follows this network's bridges, and opens streams through the nearest. One thread calls [#update] and [#close]; the
/// other methods are thread-safe.
public final class BridgeRouter implements AutoCloseable {
    private final HomeNetwork home;
    private final Host host;
    private final Presence presence;
    private final LocalBridge local;
    private final Timing timing;
    private final Runnable changed;
    private final Map<PeerId, BridgeWatch> watches = new ConcurrentHashMap<>();
    private volatile Agreements agreements = Agreements.NONE;

    /// @param changed called when a bridge has reported something new
    public BridgeRouter(
            HomeNetwork home, Host host, Presence presence, LocalBridge local, Timing timing, Runnable changed) {
        this.home = home;
        this.host = host;
        this.presence = presence;
        this.local = local;
        this.timing = timing;
        this.changed = changed;
    }

    /// Watches the bridges that active agreements list.
    public void update(Agreements now) {
        agreements = now;
        Set<PeerId> wanted = now.approved().values().stream()
                .filter(OwnAgreement::isActive)
                .flatMap(own -> own.agreement().own().bridges().stream())
                .map(BridgeEntry::member)
                .filter(member -> !member.equals(host.id()))
                .collect(Collectors.toSet());
        for (PeerId member : List.copyOf(watches.keySet())) {
            if (!wanted.contains(member)) {
                watches.remove(member).close();
            }
        }
        wanted.forEach(
                member -> watches.computeIfAbsent(member, _ -> new BridgeWatch(host, presence, member, changed)));
    }

    /// The last reports of the bridges other than this node.
    public List<BridgeStatus> others() {
        return watches.values().stream()
                .flatMap(watch -> watch.report().status().stream())
                .toList();
    }

    /// Of the bridges that an agreement lists.
    public List<BridgeReport> reports(OwnAgreement own) {
        return own.agreement().own().bridges().stream()
                .flatMap(entry -> report(entry.member()).stream())
                .toList();
    }

    private Optional<BridgeReport> report(PeerId member) {
        if (member.equals(host.id())) {
            return local.get()
                    .map(bridge -> new BridgeReport(
                            member, Optional.of(bridge.status()), "", Duration.ZERO, bridge.roundTrips()));
        }
        return Optional.ofNullable(watches.get(member)).map(BridgeWatch::report);
    }

    public Partner partner(OwnAgreement own) {
        return Partner.of(own, reports(own), home);
    }

    /// Asks a bridge now, whether an agreement lists it or not.
    public BridgeEntry entry(PeerId member) throws IOException {
        if (member.equals(host.id())) {
            return local.awaitStart().entry();
        }
        if (presence.state(member) == Presence.State.DEAD
                && host.connection(member).isEmpty()) {
            throw new IOException("it is unreachable");
        }
        try (Stream stream = MemberProtocol.status(host, member, false)) {
            return MemberProtocol.next(stream)
                    .status()
                    .orElseThrow(() -> new IOException("it sent no status"))
                    .entry();
        }
    }

    /// See [Bridges#open].
    public BridgeStream open(String network, Operation operation, byte[] payload) throws IOException {
        OwnAgreement own = agreements
                .find(network)
                .orElseThrow(() -> new RefusedException("There is no agreement with " + Names.printable(network)));
        if (!own.isActive()) {
            throw new RefusedException("The agreement with %s is %s"
                    .formatted(own.name(), own.state().text()));
        }
        var request = new StreamRequest(own.partner(), operation.text(), payload);
        List<PeerId> bridges = nearest(own);
        IOException last = null;
        for (PeerId bridge : bridges) {
            try {
                return through(bridge, request, bridge.equals(bridges.getLast()));
            } catch (RefusedException e) {
                throw e;
            } catch (IOException e) {
                if (e instanceof SocketTimeoutException) {
                    Optional.ofNullable(watches.get(bridge)).ifPresent(BridgeWatch::suspect);
                }
                last = e;
            }
        }
        if (last != null) {
            throw last;
        }
        Partner partner = partner(own);
        String problem = "%s is not connected: %s".formatted(own.name(), partner.problem());
        throw partner.state().equals(Partner.REFUSED) ? new RefusedException(problem) : new IOException(problem);
    }

    private List<PeerId> nearest(OwnAgreement own) {
        Set<PeerId> suspected = new HashSet<>(watches.keySet());
        watches.forEach((member, watch) -> {
            if (!watch.isSuspected()) {
                suspected.remove(member);
            }
        });
        return reports(own).stream()
                .filter(report -> report.isConnected(own.partner()))
                .sorted(Comparator.comparing((BridgeReport report) -> suspected.contains(report.member()))
                        .thenComparing(report -> report.roundTrip(own.partner())))
                .map(BridgeReport::member)
                .toList();
    }

    private BridgeStream through(PeerId bridge, StreamRequest request, boolean isLast) throws IOException {
        if (bridge.equals(host.id())) {
            return local.get()
                    .orElseThrow(() -> new UnavailableException("the bridge has stopped"))
                    .open(request.network(), request.known(), request.payload());
        }
        // The watch keeps the connection open. A dial could take longer than a failover may.
        Stream stream = host.connection(bridge)
                .orElseThrow(() -> new IOException("the bridge %s is unreachable".formatted(home.name(bridge))))
                .open(MemberProtocol.ID);
        try {
            stream.timeout(isLast ? timing.dead() : timing.acknowledgement());
            Delimited.write(stream, new MemberProtocol.Request(false, Optional.of(request)).toBytes());
            Reply.expect(stream.input());
            stream.timeout(timing.dead().plus(timing.acknowledgement().multipliedBy(BridgeEntry.MAX)));
            Reply.expect(stream.input());
            stream.timeout(Duration.ZERO);
            return new PlainStream(stream);
        } catch (IOException | RuntimeException e) {
            stream.reset();
            throw e;
        }
    }

    @Override
    public void close() {
        update(Agreements.NONE);
    }
}
