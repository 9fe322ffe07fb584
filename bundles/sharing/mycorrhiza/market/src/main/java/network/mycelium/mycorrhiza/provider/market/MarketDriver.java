package network.mycelium.mycorrhiza.provider.market;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.core.market.context.MarketPorts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.provider.market.host.CpuBenchmark;
import network.mycelium.mycorrhiza.provider.market.host.GrantInventory;
import network.mycelium.mycorrhiza.provider.market.host.JobRunner;
import network.mycelium.mycorrhiza.provider.market.host.MeasuredSpeed;
import network.mycelium.mycorrhiza.provider.market.host.UpdateHold;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.trust.Trust;

/// Runs the [MarketNode] on a real node: one lock orders commands, messages and timers. Thread-safe.
final class MarketDriver implements AutoCloseable {
    private static final Logger LOG = System.getLogger(MarketDriver.class.getName());
    /// The monotonic clock stops while the host sleeps, so a distant deadline is checked at this interval.
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /// A call of the node.
    interface Call<T, E extends Exception> {
        T on(MarketNode node) throws E;
    }

    /// A call of the node without a result.
    interface Change<E extends Exception> {
        void on(MarketNode node) throws E;
    }

    final MarketMetrics metrics = new MarketMetrics();
    final MeasuredSpeed speed = new MeasuredSpeed();
    final UpdateHold updates;
    final MarketStore store;
    final GrantLog history;
    final GrantInventory inventory;
    final JobRunner jobs;
    final MarketEvents events;

    private final NetworkIdentity identity;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition requestChanged = lock.newCondition();
    private final MarketTransport transport;
    private final ControlLoop timers = ControlLoop.adaptive("market-timers", Duration.ofSeconds(1), this::tick);
    private final MarketNode node;
    private AutoCloseable protocol = () -> {};
    private boolean stopped;

    MarketDriver(
            Host host,
            Envelopes envelopes,
            NetworkIdentity identity,
            Resources resources,
            Stores stores,
            Database database,
            InstantSource clock,
            Supplier<Optional<Trust>> trust) {
        this.identity = identity;
        this.clock = clock;
        updates = new UpdateHold(clock);
        String network = identity.network()
                .map(Network::id)
                .orElseThrow(() -> new IllegalStateException("This node has left its network."));
        store = new MarketStore(stores, network);
        history = new GrantLog(database, clock, network);
        inventory = new GrantInventory(resources, updates::isDraining);
        jobs = new JobRunner(inventory, speed, this::finished);
        events = new MarketEvents(clock, trust, history, inventory, jobs, metrics, requestChanged::signalAll);
        transport = new MarketTransport(host, metrics.lostMessages);
        lock.lock();
        try {
            node = new MarketNode(
                    new MarketPorts(clock, new SecureRandom(), envelopes, transport, inventory, store, events));
            node.corruptEntries()
                    .forEach(
                            entry -> LOG.log(Level.WARNING, "Removed a corrupt entry of the market state: {0}", entry));
        } finally {
            lock.unlock();
        }
    }

    void start() {
        store.start();
        history.start();
        timers.start();
        protocol = transport.serve(identity, (from, message) -> ifRunning(n -> n.receive(from, message)));
    }

    /// @throws IllegalStateException if the market has stopped
    <T, E extends Exception> T call(Call<T, E> call) throws E {
        lock.lock();
        try {
            requireRunning();
            return call.on(node);
        } finally {
            try {
                timers.wakeAfter(untilDeadline());
            } finally {
                lock.unlock();
            }
        }
    }

    <E extends Exception> void change(Change<E> change) throws E {
        call(n -> {
            change.on(n);
            return null;
        });
    }

    /// For input that can still arrive while the market stops.
    void ifRunning(Change<RuntimeException> change) {
        lock.lock();
        try {
            if (!stopped) {
                change(change);
            }
        } finally {
            lock.unlock();
        }
    }

    private void requireRunning() {
        if (stopped) {
            throw new IllegalStateException("The market has stopped on this node.");
        }
    }

    /// Waits until a request meets a condition or the timeout passes, and returns the request as it is then.
    Optional<RequestStatus> await(String id, Predicate<RequestStatus> reached, Duration timeout)
            throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (long left = TimeUnit.NANOSECONDS.convert(timeout); ; left = requestChanged.awaitNanos(left)) {
                requireRunning();
                Optional<RequestStatus> request = node.find(id);
                if (left <= 0 || request.isEmpty() || reached.test(request.orElseThrow())) {
                    return request;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private Duration tick() {
        ifRunning(MarketNode::tick);
        return ControlLoop.UNTIL_WOKEN;
    }

    private Duration untilDeadline() {
        return node.nextDeadline()
                .map(deadline -> Duration.between(clock.instant(), deadline))
                .map(wait -> wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT)
                .orElse(ControlLoop.UNTIL_WOKEN);
    }

    /// Otherwise a retained grant would outlast a revocation, which looks like silence.
    void endRevokedGrants() {
        call(MarketNode::grants).stream()
                .flatMap(grant -> Stream.of(grant.provider(), grant.requester()))
                .distinct()
                .filter(peer -> identity.member(peer).map(Member::revoked).orElse(true))
                .forEach(peer -> change(n -> n.revoke(peer)));
    }

    void benchmark() {
        speed.benchmarked(CpuBenchmark.speed(System::nanoTime));
        change(n -> n.setSpeed(speed.value()));
    }

    private void finished(Grant grant, boolean succeeded, String text) {
        ifRunning(n -> {
            n.finish(grant.id(), succeeded, text);
            n.setSpeed(speed.value());
            n.inventoryChanged();
        });
    }

    void addExecutor(GrantExecutor executor) {
        try {
            jobs.add(executor);
            ifRunning(n -> n.setJobKinds(jobs.kinds()));
        } catch (IllegalArgumentException e) {
            LOG.log(
                    Level.WARNING,
                    "Ignoring the executor {0}: {1}",
                    executor.getClass().getName(),
                    e.getMessage());
            removeExecutor(executor);
        }
    }

    /// Ends the grants of the executor's kind, so that their jobs run again elsewhere or in another executor.
    void removeExecutor(GrantExecutor executor) {
        ifRunning(n -> {
            jobs.remove(executor)
                    .ifPresent(kind -> n.setJobKinds(jobs.kinds().stream()
                            .filter(other -> !other.equals(kind))
                            .collect(Collectors.toSet())));
            n.setJobKinds(jobs.kinds());
        });
    }

    @Override
    public void close() throws Exception {
        try (history;
                store;
                events;
                jobs;
                transport;
                var _ = protocol) {
            timers.close();
            ifRunning(n -> {
                stopped = true;
                requestChanged.signalAll();
                n.stop();
            });
            timers.join();
        }
    }

    static MarketException unknown(String id) {
        return new MarketException(
                "This node has no request %s. `market requests` lists its requests.".formatted(TerminalText.line(id)));
    }
}
