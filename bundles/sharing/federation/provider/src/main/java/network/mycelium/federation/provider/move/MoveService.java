package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.component.Lease;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.federation.provider.move.MoveJournal.Entry;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.Bridges;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Sealing;
import network.mycelium.node.command.NodeControl;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Moves this node, and continues an interrupted move. It requires no service of a member, because it outlasts the
/// membership. Thread-safe.
@Component(
        immediate = true,
        service = {MoveService.class, HealthCheck.class, MetricSource.class})
public final class MoveService implements HealthCheck, MetricSource {
    private static final Logger LOG = System.getLogger(MoveService.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration STARTING = Duration.ofMillis(200);

    /// @param network this network's name for the new one
    /// @param data where the former network's data will be
    record Moved(String network, Path data) {}

    private final Bundle framework;
    private final LocalNode node;
    private final FederatedDestination destination;
    private final MoveSteps steps;
    private final ReentrantLock moving = new ReentrantLock();
    private final Metrics metrics = new Metrics();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Bridges bridges;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<DrainParticipant> participants = List.of();

    /// Exists only while a move continues in the background.
    private volatile ControlLoop loop;

    /// Keeps this component loaded when the network's directives end. Guarded by this.
    private CompletableFuture<Lease> lease;

    private volatile boolean closed;
    private volatile Optional<Problem> problem = Optional.empty();

    @Activate
    public MoveService(
            BundleContext context,
            @Reference Host host,
            @Reference HostFactory hosts,
            @Reference Envelopes envelopes,
            @Reference Sealing sealing,
            @Reference NetworkIdentity identity,
            @Reference ComponentManager manager,
            @Reference NodeControl control) {
        Path home = Path.of(context.getProperty("mycelium.home"));
        this.framework = context.getBundle(0);
        this.node = new LocalNode(
                home, host, identity, manager, control, () -> Optional.ofNullable(director), () -> participants);
        this.destination = new FederatedDestination(
                identity,
                () -> Optional.ofNullable(bridges),
                hosts,
                new TicketRedemption(host, envelopes, sealing, identity));
        this.steps = new MoveSteps(
                host.id(),
                new MoveJournal(home.resolve("state/move")),
                new FormerData(home),
                node,
                destination,
                InstantSource.system(),
                Thread::sleep);
        metrics.gauge(
                "mycelium_federation_moving", "1 while this node moves to another network.", () -> isMoving() ? 1 : 0);
    }

    @Activate
    void activate() {
        if (isMoving()) {
            retain();
            continueLater();
        }
    }

    private boolean isMoving() {
        return Files.exists(steps.journal().file());
    }

    private synchronized void retain() {
        lease = node.manager().acquireLater(LocalNode.COMPONENT, LocalNode.HOLDER);
    }

    private synchronized void release() {
        if (lease != null && !lease.cancel(false) && lease.state() == Future.State.SUCCESS) {
            lease.resultNow().close();
        }
        lease = null;
    }

    /// Returns when the node has left and is about to restart.
    ///
    /// @param network the ID of the present network
    Moved move(Request request, String network, Consumer<String> progress) throws IOException, InterruptedException {
        if (!moving.tryLock()) {
            throw underWay();
        }
        try {
            if (steps.interrupted().isPresent()) {
                throw underWay();
            }
            problem = Optional.empty();
            String name = destination.name(request.ticket());
            Entry entry = steps.begin(request, network);
            retain();
            try {
                steps.finish(entry, progress, this::isStopping);
            } catch (MoveSteps.CancelledException e) {
                release();
                throw e;
            } catch (IOException | InterruptedException | RuntimeException e) {
                continueLater();
                throw new IOException(e.getMessage() + "\nThe move continues; see `node health`.", e);
            }
            return new Moved(name, steps.data().directory(entry.archive()));
        } finally {
            moving.unlock();
        }
    }

    private static IOException underWay() {
        return new IOException("This node is already moving; see `node health`.");
    }

    private boolean isStopping() {
        return closed || framework.getState() == Bundle.STOPPING;
    }

    private synchronized void continueLater() {
        if (!closed) {
            loop = ControlLoop.adaptive("network move", RETRY, this::resume);
            loop.start();
        }
    }

    private Duration resume() throws IOException, InterruptedException {
        if (node.isMember() && director == null) {
            return STARTING;
        }
        moving.lockInterruptibly();
        try {
            Optional<Entry> entry = steps.interrupted();
            if (entry.isPresent()) {
                steps.finish(entry.get(), line -> LOG.log(Level.INFO, line), this::isStopping);
            } else {
                release();
            }
        } catch (MoveSteps.CancelledException e) {
            release();
            LOG.log(Level.WARNING, "the move to another network has ended: {0}", e.getMessage());
            problem = Optional.of(new Problem(
                    "the move to another network has ended: " + e.getMessage(), "run `network move` again"));
        } catch (IOException e) {
            problem = Optional.of(new Problem(
                    "the move to another network cannot continue: " + e.getMessage(),
                    "fix the cause; the node retries every %d s".formatted(RETRY.toSeconds())));
            throw e;
        } finally {
            moving.unlock();
        }
        loop.close();
        return ControlLoop.UNTIL_WOKEN;
    }

    @Override
    public String name() {
        return "move";
    }

    @Override
    public Finding look() throws IOException {
        String detail = steps.interrupted()
                .map(entry -> entry.admitted() ? "leaving for another network" : "draining for another network")
                .orElse("not moving");
        return new Finding(detail, problem.stream().toList());
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        synchronized (this) {
            closed = true;
        }
        if (loop != null) {
            loop.cancel();
            loop.join(RETRY);
        }
        release();
    }
}
