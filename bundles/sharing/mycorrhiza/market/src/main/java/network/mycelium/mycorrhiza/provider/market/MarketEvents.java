package network.mycelium.mycorrhiza.provider.market;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.provider.market.host.GrantInventory;
import network.mycelium.mycorrhiza.provider.market.host.JobRunner;
import network.mycelium.trust.Aspect;
import network.mycelium.trust.Outcome;
import network.mycelium.trust.Trust;

/// Applies the events of the [MarketNode]. The node calls it under the driver's lock, so listeners and trust reports
/// run on a thread of their own.
final class MarketEvents implements MarketPorts.Events, AutoCloseable {
    private static final Logger LOG = System.getLogger(MarketEvents.class.getName());
    private static final int MAX_QUEUED = 50_000;

    interface Observation extends AutoCloseable {
        @Override
        void close();
    }

    private final InstantSource clock;
    private final Supplier<Optional<Trust>> scores;
    private final GrantLog history;
    private final GrantInventory inventory;
    private final JobRunner jobs;
    private final MarketMetrics metrics;
    private final Runnable requestChanged;
    private final List<Consumer<RequestStatus>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<RequestStatus>> observers = new CopyOnWriteArrayList<>();
    private final ThreadPoolExecutor background = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            Thread.ofVirtual().name("market-events").factory(),
            (_, _) -> LOG.log(Level.WARNING, "Dropped a market event, because a listener does not return"));

    MarketEvents(
            InstantSource clock,
            Supplier<Optional<Trust>> scores,
            GrantLog history,
            GrantInventory inventory,
            JobRunner jobs,
            MarketMetrics metrics,
            Runnable requestChanged) {
        this.clock = clock;
        this.scores = scores;
        this.history = history;
        this.inventory = inventory;
        this.jobs = jobs;
        this.metrics = metrics;
        this.requestChanged = requestChanged;
    }

    AutoCloseable listen(Consumer<RequestStatus> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// As [#listen], but the observer runs under the driver's lock.
    Observation observe(Consumer<RequestStatus> observer) {
        observers.add(observer);
        return () -> observers.remove(observer);
    }

    @Override
    public void requestChanged(RequestStatus request) {
        metrics.requests.with(request.state().text()).add();
        if (request.state() == RequestStatus.State.GRANTED) {
            metrics.waiting.record(Duration.between(request.created(), clock.instant()));
        }
        observers.forEach(observer -> observer.accept(request));
        requestChanged.run();
        listeners.forEach(listener -> later(() -> listener.accept(request)));
    }

    @Override
    public void grantChanged(GrantEvent event) {
        Grant grant = event.grant();
        metrics.grants
                .with(
                        event.side().name().toLowerCase(Locale.ROOT),
                        grant.state().text())
                .add();
        history.add(event);
        if (event.side() == GrantEvent.Side.REQUESTER) {
            if (grant.state() == Grant.State.COMPLETED) {
                report(grant.provider(), Aspect.CONTRIBUTION, Outcome.CORRECT, "served the grant " + grant.id());
            }
        } else if (grant.state() != Grant.State.ACTIVE) {
            jobs.stop(grant.id());
        } else if (event.job().isPresent()) {
            jobs.start(grant, event.job().orElseThrow());
        } else {
            inventory.confirm(grant);
        }
    }

    @Override
    public void misconduct(PeerId member, Misconduct kind, String detail) {
        metrics.misconduct.with(kind.name().toLowerCase(Locale.ROOT)).add();
        LOG.log(Level.DEBUG, "{0} by {1}: {2}", kind, member, detail);
        switch (kind) {
            case BROKEN_GRANT, NOT_CONFIRMED, DROPPED_REQUESTS ->
                report(member, Aspect.RELIABILITY, Outcome.ABSENT, detail);
            case UNSIGNED_USE, INVALID_MESSAGE -> report(member, Aspect.COMPLIANCE, Outcome.WRONG, detail);
        }
    }

    private void report(PeerId member, Aspect aspect, Outcome outcome, String what) {
        scores.get().ifPresent(trust -> later(() -> trust.report(member, aspect, outcome, what)));
    }

    private void later(Runnable action) {
        background.execute(() -> {
            try {
                action.run();
            } catch (RuntimeException | LinkageError e) {
                LOG.log(Level.WARNING, "A receiver of a market event failed", e);
            }
        });
    }

    @Override
    public void close() throws InterruptedException {
        background.shutdown();
        if (!background.awaitTermination(1, TimeUnit.SECONDS)) {
            background.shutdownNow();
        }
    }
}
