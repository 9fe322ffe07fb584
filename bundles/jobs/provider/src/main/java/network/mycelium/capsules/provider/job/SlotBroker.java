package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.capsules.core.job.JobSpec;
import network.mycelium.capsules.core.job.Placement;
import network.mycelium.capsules.core.job.Scheduler;
import network.mycelium.capsules.core.job.SlotShape;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;

/// Obtains the scheduler's slots from the node's inventory and from the market. One thread owns its state, so no
/// method blocks. Thread-safe.
final class SlotBroker implements AutoCloseable {
    /// Marks the market requests of this class, as an excluded provider that cannot exist. The market stores the mark
    /// with the request, so the requests that a crash left are found after the restart.
    static final PeerId MARK = PeerId.ofPublicKey("mycelium jobs".getBytes(UTF_8));

    private static final Logger LOG = System.getLogger(SlotBroker.class.getName());
    private static final int MAX_MEMBERS = 1000;

    /// Receives the answers to requests.
    interface Listener {
        void granted(long slot, PeerId provider, Optional<String> grant);

        void denied(long slot, String reason);

        void revoked(long slot);
    }

    /// @param held how many of the bytes each member stores
    record Data(long bytes, Map<PeerId, Long> held) {}

    private static final class Request {
        final long slot;
        final SlotShape shape;
        final Placement placement;
        String marketId = "";
        Reservation reservation;

        /// The ID of the market's grant, which changes with the provider.
        String grantId = "";

        Request(long slot, SlotShape shape, Placement placement) {
            this.slot = slot;
            this.shape = shape;
            this.placement = placement;
        }
    }

    private final JobMembers members;
    private final Resources resources;
    private final Supplier<Optional<Market>> currentMarket;
    private final Listener listener;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("job-slots").factory());
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final Map<SlotShape, String> reasons = new ConcurrentHashMap<>();

    /// Null while the node has no market.
    private Market market;

    private AutoCloseable listening = () -> {};

    SlotBroker(JobMembers members, Resources resources, Supplier<Optional<Market>> currentMarket, Listener listener) {
        this.members = members;
        this.resources = resources;
        this.currentMarket = currentMarket;
        this.listener = listener;
    }

    private void post(Runnable work) {
        try {
            thread.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "capacity for jobs was not updated", e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "closing has released all slots", e);
        }
    }

    void request(long slot, JobSpec job, Placement placement, Data data) {
        post(() -> {
            var request = new Request(slot, job.shape(), placement);
            requests.put(slot, request);
            if (placement instanceof Placement.Shared(Set<PeerId> runners)) {
                requestGrant(request, runners, job.priority(), data);
            } else {
                update();
            }
        });
    }

    void release(long slot) {
        post(() -> {
            Request request = requests.remove(slot);
            if (request != null) {
                release(request);
                update();
            }
        });
    }

    /// Retries waiting requests, and follows a change of the market service.
    void refresh() {
        post(this::update);
    }

    /// Why a request of this shape waited when it was last checked.
    Optional<String> reason(SlotShape shape) {
        return Optional.ofNullable(reasons.get(shape));
    }

    private void requestGrant(Request request, Set<PeerId> runners, int priority, Data data) {
        followMarket();
        if (market == null) {
            listener.revoked(request.slot);
            return;
        }
        Duration duration = request.shape.timeout().plus(Scheduler.SLOT_REUSE.multipliedBy(2));
        ResourceRequest wanted = ResourceRequest.of(Actions.amounts(request.shape), duration)
                .withAccepted(runners.stream().limit(MAX_MEMBERS).collect(Collectors.toSet()))
                .withDistrusted(Set.of(MARK))
                .withUrgency(priority == 0 ? Urgency.NORMAL : priority > 0 ? Urgency.HIGH : Urgency.LOW)
                .withInput(data.bytes(), data.held());
        try {
            request.marketId = market.request(wanted).id();
            market.retain(request.marketId);
        } catch (MarketException e) {
            listener.denied(request.slot, Texts.sentence(e));
        }
    }

    private void release(Request request) {
        if (request.reservation != null) {
            request.reservation.close();
        }
        if (!request.marketId.isEmpty() && market != null) {
            cancel(request.marketId);
        }
    }

    private void cancel(String id) {
        try {
            market.cancel(id);
        } catch (MarketException e) {
            LOG.log(Level.DEBUG, "the request " + id + " was not cancelled", e);
        }
    }

    private void followMarket() {
        Market current = currentMarket.get().orElse(null);
        if (Objects.equals(current, market)) {
            return;
        }
        stopListening();
        market = current;
        for (Request request : List.copyOf(requests.values())) {
            if (!request.marketId.isEmpty()) {
                requests.remove(request.slot);
                listener.revoked(request.slot);
            }
        }
        if (market != null) {
            listening = market.listen(_ -> refresh());
            market.requests().stream()
                    .filter(status -> status.state().isOpen()
                            && status.request().distrusted().contains(MARK))
                    .forEach(status -> cancel(status.id()));
        }
    }

    private void stopListening() {
        try {
            listening.close();
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "the market kept a listener", e);
        }
        listening = () -> {};
    }

    private void update() {
        followMarket();
        Map<SlotShape, String> waiting = new HashMap<>();
        Optional<String> shortage = Optional.empty();
        for (Request request : requests.values()) {
            Optional<String> reason = switch (request.placement) {
                case Placement.Local _ -> {
                    // Strictly in order, so that small requests cannot starve a large one.
                    shortage = shortage.or(() -> reserve(request));
                    yield request.reservation == null ? shortage : Optional.empty();
                }
                case Placement.Shared _ -> follow(request, request.marketId);
                case Placement.Granted _ ->
                    follow(request, request.shape.grant().orElseThrow());
            };
            reason.ifPresent(text -> waiting.putIfAbsent(request.shape, text));
        }
        reasons.keySet().retainAll(waiting.keySet());
        reasons.putAll(waiting);
    }

    /// @return why the request still waits
    private Optional<String> reserve(Request request) {
        if (request.reservation == null) {
            try {
                request.reservation = resources.reserve(
                        "job tasks", Actions.amounts(request.shape).resources());
            } catch (ResourcesException e) {
                return Optional.of(Texts.sentence(e));
            }
            listener.granted(request.slot, members.self(), Optional.empty());
        }
        return Optional.empty();
    }

    /// Passes on the state of a market request.
    ///
    /// @return why the request still waits
    private Optional<String> follow(Request request, String id) {
        Optional<RequestStatus> status = market == null ? Optional.empty() : market.find(id);
        Optional<Grant> grant =
                status.filter(one -> one.state() == RequestStatus.State.GRANTED).flatMap(RequestStatus::grant);
        if (!request.grantId.isEmpty()) {
            if (grant.filter(active -> active.id().equals(request.grantId)).isEmpty()) {
                listener.revoked(request.slot);
            }
        } else if (market == null) {
            return Optional.of("The component market is not loaded.");
        } else if (status.isEmpty() || !status.get().state().isOpen()) {
            String reason = status.map(one -> " is %s: %s".formatted(one.state().text(), one.reason()))
                    .orElse(" is unknown.");
            listener.denied(request.slot, "The market request " + id + reason);
        } else if (grant.isEmpty()) {
            return Optional.of("The market request %s waits. %s"
                    .formatted(id, status.get().reason())
                    .strip());
        } else if (hasRoom(grant.get(), request)) {
            request.grantId = grant.get().id();
            listener.granted(request.slot, grant.get().provider(), Optional.of(id));
        } else {
            return Optional.of("Other tasks use the grant %s.".formatted(id));
        }
        return Optional.empty();
    }

    private boolean hasRoom(Grant grant, Request request) {
        return requests.values().stream()
                .filter(other -> other.grantId.equals(grant.id()))
                .map(other -> Actions.amounts(other.shape))
                .reduce(Actions.amounts(request.shape), Amounts::plus)
                .fitsIn(grant.amounts());
    }

    @Override
    public void close() {
        post(() -> {
            stopListening();
            requests.values().forEach(this::release);
            requests.clear();
        });
        thread.close();
    }
}
