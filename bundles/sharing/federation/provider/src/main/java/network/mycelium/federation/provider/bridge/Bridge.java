package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.agreement.Agreements;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.agreement.PartnerStore;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.PeerId;

/// This node as a bridge. One thread calls [#update] and [#close]; the other methods are thread-safe.
public final class Bridge implements AutoCloseable {
    /// What a proof or a listing was computed from.
    private record ProofKey(Agreement agreement, String charter) {}

    private record ListingKey(Optional<Grant> grant, long version) {}

    private final HomeNetwork home;
    private final PeerId self;
    private final Statements statements;
    private final Presence presence;
    private final InstantSource clock;
    private final PartnerStore store;
    private final Map<Operation, OperationHandler> handlers;
    private final BridgeMetrics metrics;
    private final Timing timing;
    private final Runnable changed;
    private final BridgeHost host;
    private final ServiceSource services;
    private final Map<String, PartnerLink> links = new ConcurrentHashMap<>();
    private final Map<PartnerLink, ProofKey> proved = new HashMap<>();
    private final Map<PartnerLink, ListingKey> listed = new HashMap<>();
    private final Strangers strangers;
    private final PartnerDialer dialer;
    private final BridgeStreams streams;
    private final NetworkContact contact;
    private volatile Optional<Isolation> permissive = Optional.empty();
    private volatile BridgeStatus status;
    private boolean busy;

    /// @param changed requests another [#update]
    public Bridge(
            HomeNetwork home,
            PeerId self,
            Statements statements,
            Presence presence,
            InstantSource clock,
            PartnerStore store,
            Map<Operation, OperationHandler> handlers,
            BridgeMetrics metrics,
            Timing timing,
            Runnable changed,
            BridgeHost host,
            ServiceSource services) {
        this.home = home;
        this.self = self;
        this.statements = statements;
        this.presence = presence;
        this.clock = clock;
        this.store = store;
        this.handlers = handlers;
        this.metrics = metrics;
        this.timing = timing;
        this.changed = changed;
        this.host = host;
        this.services = services;
        this.strangers = new Strangers(host.host(), metrics, timing, links.values());
        this.streams = new BridgeStreams(handlers, metrics, timing, links);
        this.contact = new NetworkContact(timing);
        var handshake = new Handshake(home, host.host(), metrics, timing, links, strangers);
        this.dialer = new PartnerDialer(handshake, timing);
        this.status = new BridgeStatus(entry(), List.of());
        // These registrations end with the host.
        host.gate(strangers);
        host.host().handle(Handshake.PROTOCOL, handshake::answer);
        host.host().handle(BridgeStreams.PROTOCOL, streams::serve);
        host.host().handle(Discovery.PROTOCOL, stream -> Discovery.answer(stream, strangers, discoverable()));
        host.host().listen(new ConnectionListener() {
            @Override
            public void connected(Connection connection) {
                changed.run();
            }
        });
    }

    private BridgeEntry entry() {
        return new BridgeEntry(self, host.host().id(), host.addresses());
    }

    private Optional<List<ServiceListing>> discoverable() {
        return permissive.map(isolation -> listing("", isolation::reveals));
    }

    private List<ServiceListing> listing(String network, Predicate<String> exported) {
        return ServiceListing.bounded(services.services(network).stream()
                .filter(listing -> exported.test(listing.service()))
                .toList());
    }

    /// Applies the agreements, and ends what they no longer allow.
    ///
    /// @param others the reports of this network's other bridges
    public void update(Agreements agreements, Collection<BridgeStatus> others) {
        boolean inContact = hasContact();
        permissive = Optional.of(agreements.isolation())
                .filter(isolation -> inContact && isolation.mode() == Isolation.Mode.PERMISSIVE);
        for (PartnerLink link : List.copyOf(links.values())) {
            OwnAgreement own = agreements.approved().get(link.network);
            if (own == null || !own.agreement().nonce().equals(link.own().nonce())) {
                remove(link, new Reply(Reply.Code.REFUSED, Handshake.UNKNOWN));
            }
        }
        List<LinkStatus> reports = new ArrayList<>();
        for (OwnAgreement own : agreements.approved().values()) {
            PartnerLink link = links.computeIfAbsent(
                    own.partner(),
                    _ -> new PartnerLink(home, clock, store, handlers, metrics, timing, changed, own.agreement()));
            update(link, own, inContact);
            others.stream()
                    .filter(other -> own.agreement().own().bridges().stream()
                            .anyMatch(listedBridge ->
                                    listedBridge.member().equals(other.entry().member())))
                    .flatMap(other -> other.link(link.network).flatMap(LinkStatus::proven).stream())
                    .forEach(link::learn);
            export(link);
            LinkStatus report = link.status();
            if (!own.agreement().revoked() && reports.size() < 2 * Agreement.MAX) {
                reports.add(report);
            }
        }
        dialer.update(links.values());
        busy = strangers.sweep() || !reports.isEmpty() || agreements.isolation().mode() == Isolation.Mode.PERMISSIVE;
        status = new BridgeStatus(entry(), reports);
    }

    private boolean hasContact() {

        Set<PeerId> alive = new HashSet<>(Set.of(self));
        presence.present().stream().filter(NetworkContact::isHeard).forEach(member -> alive.add(member.peer()));
        int members = (int) home.identity().members().stream()
                .filter(member -> !member.revoked())
                .count();
        return contact.update(self, alive, members, home.operators(), System.nanoTime());
    }

    private void update(PartnerLink link, OwnAgreement own, boolean inContact) {
        Optional<Reply> stop = Optional.empty();
        byte[] proof = link.news().proof();
        if (!own.isActive()) {
            stop = Optional.of(new Reply(
                    Reply.Code.REFUSED,
                    switch (own.state()) {
                        case ISOLATED -> "the isolation mode is strict";
                        case DUPLICATE -> "another agreement has the same name";
                        default -> "the agreement is " + own.state().text();
                    }));
        } else if (!own.agreement().own().hasBridge(host.host().id())) {
            stop = unavailable("the agreement does not list the bridge");
        } else if (!inContact) {
            stop = unavailable("the bridge is cut off from its network");
        } else {
            var key = new ProofKey(own.agreement(), home.charters().present().hash());
            try {
                if (!key.equals(proved.get(link))) {
                    proof = prove(own);
                    proved.put(link, key);
                }
            } catch (IdentityException e) {
                stop = unavailable(e.getMessage());
            }
        }
        link.update(own.agreement(), stop, proof);
    }

    private byte[] prove(OwnAgreement own) throws IdentityException {
        byte[] proof = statements.prove(Agreement.KIND, own.partner());
        if (proof.length > Handshake.MAX_PROOF) {
            throw new IdentityException(
                    IdentityException.Kind.INVALID,
                    "the proof has %d bytes; the limit is %d".formatted(proof.length, Handshake.MAX_PROOF));
        }
        return proof;
    }

    private static Optional<Reply> unavailable(String reason) {
        return Optional.of(new Reply(Reply.Code.UNAVAILABLE, reason));
    }

    private void export(PartnerLink link) {
        var key = new ListingKey(link.grant(), services.version());
        if (!key.equals(listed.put(link, key))) {
            link.export(key.grant()
                    .map(grant -> listing(grant.name(), grant::exportsService))
                    .orElse(List.of()));
        }
    }

    private void remove(PartnerLink link, Reply reason) {
        links.remove(link.network);
        proved.remove(link);
        listed.remove(link);
        link.update(link.own(), Optional.of(reason), new byte[0]);
        link.status();
    }

    /// Whether [#update] is due again after a heartbeat, even if nothing changes.
    public boolean isBusy() {
        return busy;
    }

    public BridgeStatus status() {
        return status;
    }

    public Optional<String> problem() {
        return host.problem();
    }

    /// The time to the nearest bridge of each connected partner, by its ID.
    public Map<String, Duration> roundTrips() {
        Map<String, Duration> times = new TreeMap<>();
        links.forEach((network, link) -> link.sessions().stream()
                .findFirst()
                .filter(Session::isHealthy)
                .ifPresent(session -> times.put(network, Duration.ofNanos(session.roundTrip()))));
        return times;
    }

    public int openStreams() {
        return links.values().stream().mapToInt(link -> link.guard.open()).sum();
    }

    /// Resets the streams whose handler was removed or refuses them now.
    public void recheck() {
        links.values().forEach(link -> link.guard.recheck());
    }

    /// @param network the partner's ID
    public BridgeStream open(String network, Operation operation, byte[] request) throws IOException {
        return streams.open(network, operation, request);
    }

    @Override
    public void close() {
        List.copyOf(links.values())
                .forEach(link -> remove(link, new Reply(Reply.Code.UNAVAILABLE, "the bridge has stopped")));
        host.close();
        dialer.close();
    }
}
