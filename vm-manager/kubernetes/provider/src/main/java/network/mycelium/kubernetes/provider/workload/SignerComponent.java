package network.mycelium.kubernetes.provider.workload;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.Director;
import network.mycelium.containers.ContainerSecrets;
import network.mycelium.containers.Deployments;
import network.mycelium.containers.Replicas;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.core.workload.control.WorkloadController;
import network.mycelium.kubernetes.core.workload.sign.Signer;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Runs the [WorkloadController] while this node is the elected operator.
@Component(immediate = true, service = HealthCheck.class)
public final class SignerComponent implements HealthCheck {
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration SPACING = Duration.ofMillis(100);
    /// ConfigMaps and Secrets come in bursts, and few of them change a workload.
    private static final Duration DATA_SPACING = Duration.ofSeconds(1);
    /// Native state is polled: often for a while after each change, and rarely if nothing is deployed.
    private static final Duration BUSY = Duration.ofMillis(300);

    private static final Duration BUSY_TIME = Duration.ofSeconds(15);
    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final Duration EMPTY = Duration.ofSeconds(5);
    private static final int PULLS = 4;
    private static final int MOST_PROBLEMS = 20;

    private final ObjectStore store;
    private final ControllerWrites writes;
    private final ContainerView.Services services;
    private final ContainerWrites signing;
    private final Election election;
    private final ControlLoop loop = ControlLoop.adaptive("kubernetes workloads", RETRY, this::pass);
    private final Runnable stopListening;

    /// Null unless this node is elected.
    private volatile Term term;

    private volatile long changed = System.nanoTime();
    private volatile List<String> problems = List.of();

    /// What exists while this node is elected. Its end interrupts the operations that are still running.
    private final class Term {
        final ExecutorService quick = Executors.newSingleThreadExecutor(
                Thread.ofVirtual().name("kubernetes signer").factory());
        final ExecutorService pulling = Executors.newFixedThreadPool(
                PULLS, Thread.ofVirtual().name("kubernetes pull").factory());
        final ExecutorService requests = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("kubernetes replica").factory());
        final WorkloadController controller = new WorkloadController(
                store,
                writes,
                new ContainerView(services, requests, SignerComponent.this::wake),
                new Signer(signing, quick, pulling, Clock.systemUTC(), SignerComponent.this::wake),
                Clock.systemUTC());

        void end() throws InterruptedException {
            List<ExecutorService> all = List.of(quick, pulling, requests);
            all.forEach(ExecutorService::shutdownNow);
            for (ExecutorService each : all) {
                each.awaitTermination(RETRY.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    @Activate
    public SignerComponent(
            @Reference ObjectStore store,
            @Reference ControllerWrites writes,
            @Reference Coordination coordination,
            @Reference Deployments deployments,
            @Reference Replicas replicas,
            @Reference ContainerSecrets secrets,
            @Reference Director director,
            @Reference Statements statements,
            @Reference NetworkIdentity identity,
            @Reference Host host) {
        this.store = store;
        this.writes = writes;
        this.services = new ContainerView.Services(deployments, replicas, director, identity, host);
        this.signing = new ContainerWrites(deployments, secrets, statements);
        this.election = new Election(coordination, "workloads", host.id().toString());
        this.stopListening = store.listen(change -> {
            if (term != null && WorkloadController.isRelevant(change)) {
                Kind kind = change.key().kind();
                wake(kind == Kind.CONFIG_MAP || kind == Kind.SECRET ? DATA_SPACING : SPACING);
            }
        });
        loop.start();
    }

    private void wake() {
        wake(SPACING);
    }

    private void wake(Duration spacing) {
        changed = System.nanoTime();
        loop.wakeSpaced(spacing);
    }

    private Duration pass() throws InterruptedException {
        if (!election.isWon() || !store.isWritable()) {
            resign();
        }
        if (!store.isWritable()) {
            election.close();
            return EMPTY;
        }
        try {
            if (term == null) {
                // A node that has just started would take replicas that it has not heard of for missing ones.
                if (services.director().stage() != Director.Stage.SETTLED || !election.campaign()) {
                    return BUSY;
                }
                term = new Term();
            }
            WorkloadController.Report report = term.controller.pass();
            problems = report.problems();
            if (report.isEmpty()) {
                return EMPTY;
            }
            return System.nanoTime() - changed < BUSY_TIME.toNanos() ? BUSY : QUIET;
        } catch (CoordinationException | StatusException e) {
            problems = List.of("no change is signed, and workloads keep running: " + e.getMessage());
            return RETRY;
        }
    }

    private void resign() throws InterruptedException {
        Term ended = term;
        term = null;
        problems = List.of();
        if (ended != null) {
            ended.end();
        }
    }

    @Override
    public String name() {
        return "kubernetes workloads";
    }

    @Override
    public Finding look() {
        return new Finding(
                term == null ? "this node does not sign" : "this node signs",
                problems.stream()
                        .limit(MOST_PROBLEMS)
                        .map(problem -> new Problem(problem, "see `kubectl get events -A`"))
                        .toList());
    }

    @Deactivate
    void close() throws InterruptedException {
        stopListening.run();
        loop.cancel();
        loop.join();
        election.close();
        resign();
    }
}
