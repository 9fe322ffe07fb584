package network.mycelium.capsules.provider.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;

/// A market and the members' inventories. It grants each request at once on the first member that has room.
final class TestMarket {
    private final Map<PeerId, Amounts> offers = new LinkedHashMap<>();
    private final Map<String, RequestStatus> requests = new LinkedHashMap<>();
    private final Map<String, PeerId> requesters = new HashMap<>();
    private final List<Consumer<RequestStatus>> listeners = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private int grants;

    /// A reservation: in the grant of a request, or in a member's own capacity if `request` is empty.
    private record Part(PeerId member, String request, long milliCpus, Runnable onEnd) {}

    synchronized void share(PeerId member, int cpus) {
        offers.put(member, Amounts.of(cpus, 4096));
        match();
    }

    /// Ends a member's offer and grants. Their requests wait again.
    synchronized void unshare(PeerId member) {
        offers.remove(member);
        active().filter(grant -> grant.provider().equals(member))
                .toList()
                .forEach(grant -> end(grant.request(), RequestStatus.State.WAITING));
    }

    synchronized boolean isIdle() {
        return parts.isEmpty()
                && requests.values().stream().noneMatch(status -> status.state().isOpen());
    }

    synchronized List<RequestStatus> requests() {
        return List.copyOf(requests.values());
    }

    private Stream<Grant> active() {
        return requests.values().stream().flatMap(status -> status.grant().stream());
    }

    private RequestStatus set(String id, ResourceRequest request, RequestStatus.State state, Optional<Grant> grant) {
        var status =
                new RequestStatus(id, request, Optional.empty(), state, Instant.EPOCH, 0, "", grant, Optional.empty());
        requests.put(id, status);
        listeners.forEach(listener -> listener.accept(status));
        return status;
    }

    synchronized RequestStatus request(PeerId requester, ResourceRequest request) {
        String id = "r-%08d".formatted(requests.size());
        requesters.put(id, requester);
        RequestStatus status = set(id, request, RequestStatus.State.WAITING, Optional.empty());
        match();
        return status;
    }

    synchronized RequestStatus end(String id, RequestStatus.State state) {
        RequestStatus status = set(id, requests.get(id).request(), state, Optional.empty());
        parts.stream()
                .filter(part -> part.request().equals(id))
                .forEach(part -> part.onEnd().run());
        match();
        return status;
    }

    private void match() {
        for (RequestStatus status : requests()) {
            ResourceRequest wanted = status.request();
            offers.keySet().stream()
                    .filter(member -> status.state() == RequestStatus.State.WAITING && wanted.accepts(member))
                    .filter(member -> active().filter(grant -> grant.provider().equals(member))
                            .map(Grant::amounts)
                            .reduce(wanted.amounts(), Amounts::plus)
                            .fitsIn(offers.get(member)))
                    .findFirst()
                    .map(member -> new Grant(
                            "g" + grants++,
                            status.id(),
                            requesters.get(status.id()),
                            member,
                            wanted.amounts(),
                            Price.DEFAULT,
                            Grant.State.ACTIVE,
                            Instant.EPOCH,
                            Instant.MAX,
                            ""))
                    .ifPresent(grant -> set(status.id(), wanted, RequestStatus.State.GRANTED, Optional.of(grant)));
        }
    }

    private <T> T service(Class<T> type, Map<String, Fakes.Method> methods) {
        Map<String, Fakes.Method> locked = new HashMap<>();
        methods.forEach((name, method) -> locked.put(name, arguments -> {
            synchronized (this) {
                return method.call(arguments);
            }
        }));
        return Fakes.of(type, locked);
    }

    Market market(PeerId member) {
        return service(
                Market.class,
                Map.of(
                        "request",
                        a -> request(member, (ResourceRequest) a.getFirst()),
                        "cancel",
                        a -> end((String) a.getFirst(), RequestStatus.State.CANCELLED),
                        "retain",
                        _ -> null,
                        "find",
                        a -> Optional.ofNullable(requests.get((String) a.getFirst())),
                        "requests",
                        _ -> requests().stream()
                                .filter(status -> requesters.get(status.id()).equals(member))
                                .toList(),
                        "offers",
                        _ -> offers.entrySet().stream()
                                .map(offer -> new OfferStatus(
                                        offer.getKey(),
                                        OfferTerms.of(offer.getValue()),
                                        offer.getValue(),
                                        "",
                                        1,
                                        Set.of()))
                                .toList(),
                        "listen",
                        a -> listen(a.getFirst())));
    }

    @SuppressWarnings("unchecked")
    private AutoCloseable listen(Object listener) {
        listeners.add((Consumer<RequestStatus>) listener);
        return service(AutoCloseable.class, Map.of("close", _ -> listeners.removeIf(listener::equals)));
    }

    private Reservation reserve(PeerId member, String request, Object amounts, long capacity, Runnable onEnd)
            throws ResourcesException {
        long wanted = (Long) ((Map<?, ?>) amounts).get(Resource.PROCESSORS);
        long free = capacity
                - parts.stream()
                        .filter(part ->
                                part.member().equals(member) && part.request().equals(request))
                        .mapToLong(Part::milliCpus)
                        .sum();
        if (wanted > free) {
            throw new ResourcesException(Resource.PROCESSORS, wanted, free, "All CPUs are reserved.");
        }
        var part = new Part(member, request, wanted, onEnd);
        parts.add(part);
        return service(Reservation.class, Map.of("close", _ -> parts.remove(part)));
    }

    /// Each member has two CPUs and 4 GiB.
    Resources resources(PeerId member) {
        return service(
                Resources.class,
                Map.of(
                        "usage",
                                _ -> Map.of(
                                        Resource.PROCESSORS,
                                        new Resources.Usage(2000, 0),
                                        Resource.MEMORY,
                                        new Resources.Usage(4L << 30, 0)),
                        "reserve", a -> reserve(member, "", a.get(1), 2000, () -> {})));
    }

    Grants grants(PeerId member) {
        return service(
                Grants.class,
                Map.of(
                        "provided",
                                _ -> active().filter(grant -> grant.provider().equals(member))
                                        .map(grant -> new Grants.Provided(
                                                grant.request(),
                                                grant.requester().toString(),
                                                grant.amounts().resources()))
                                        .toList(),
                        "reserveIn",
                                a -> {
                                    var grant = (Grants.Provided) a.getFirst();
                                    return reserve(
                                            member,
                                            grant.id(),
                                            a.get(2),
                                            grant.amounts().get(Resource.PROCESSORS),
                                            (Runnable) a.get(3));
                                }));
    }
}
