package network.mycelium.containers.provider.driver;

import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.session.Attached;
import network.mycelium.containers.runtime.session.Exec;
import network.mycelium.containers.runtime.session.ExecSpec;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// The containers of one replica, seen as its main container. A thread runs the init containers in order, then starts
/// the sidecars and the main container. It stops the sidecars when the main container has exited for good. Thread-safe.
public final class PodContainer implements Container {
    /// The label with the ID of a companion's main container.
    static final String POD = "mycelium.pod";
    /// The labels with the name of a companion.
    static final String INIT = "mycelium.init";

    static final String SIDECAR = "mycelium.sidecar";

    private static final Logger LOG = System.getLogger(PodContainer.class.getName());
    private static final long POLL = Duration.ofMillis(20).toNanos();

    interface Starter {
        Container start(ContainerSpec spec) throws RuntimeFault;
    }

    private final ContainerSpec spec;
    /// In the order of their starts. Init containers stay after their exit, for their logs.
    private final List<Container> companions = new CopyOnWriteArrayList<>();
    /// Opens when the main container has started, or never will.
    private final CountDownLatch settled = new CountDownLatch(1);
    /// Guarded by this, which each start holds.
    private boolean isStopping;

    private volatile Optional<Container> main = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();
    private volatile int failureCode = -1;

    private PodContainer(ContainerSpec spec) {
        this.spec = spec;
    }

    /// Returns at once.
    ///
    /// @param companions the init containers, then the sidecars
    static PodContainer start(Starter starter, List<ContainerSpec> companions, ContainerSpec main) {
        var pod = new PodContainer(main);
        Thread.ofVirtual().name("pod " + main.id()).start(() -> {
            pod.launch(starter, companions);
            pod.outlive();
        });
        return pod;
    }

    /// Adopts containers that an earlier process of this node started.
    static PodContainer adopt(List<Container> companions, Container main) {
        var pod = new PodContainer(main.spec());
        pod.companions.addAll(companions);
        pod.main = Optional.of(main);
        pod.settled.countDown();
        Thread.ofVirtual().name("pod " + main.id()).start(pod::outlive);
        return pod;
    }

    /// The init container or sidecar of that name, once it has started.
    public Optional<Container> companion(String name) {
        return companions.stream()
                .filter(each -> name.equals(each.labels().get(isInit(each.spec()) ? INIT : SIDECAR)))
                .findFirst();
    }

    private void launch(Starter starter, List<ContainerSpec> specs) {
        ContainerSpec next = spec;
        try {
            for (ContainerSpec each : specs) {
                next = each;
                awaitTurn(startUnlessStopping(starter, each));
            }
            next = spec;
            startUnlessStopping(starter, spec);
        } catch (RuntimeFault | RuntimeException e) {
            failure = Optional.of(prefix(next) + e.getMessage());
        } finally {
            settled.countDown();
        }
    }

    private synchronized Container startUnlessStopping(Starter starter, ContainerSpec next) throws RuntimeFault {
        if (isStopping) {
            throw new RuntimeFault("it was stopped before its start");
        }
        Container started = starter.start(next);
        if (next.equals(spec)) {
            main = Optional.of(started);
        } else {
            companions.add(started);
        }
        return started;
    }

    /// Waits until the next container may start.
    private void awaitTurn(Container companion) throws RuntimeFault {
        if (isInit(companion.spec())) {
            companion.await();
            if (companion.exitCode() != 0) {
                failureCode = companion.exitCode();
                throw new RuntimeFault(companion.fault());
            }
            return;
        }
        while (!companion.hasStarted() && (companion.state() == State.RUNNING || companion.state() == State.WAITING)) {
            LockSupport.parkNanos(POLL);
        }
    }

    private void outlive() {
        try {
            await();
            stop();
        } catch (RuntimeFault e) {
            LOG.log(Level.WARNING, "The sidecars of {0} were not stopped: {1}", id(), e.getMessage());
        }
    }

    private static boolean isInit(ContainerSpec companion) {
        return companion.labels().containsKey(INIT);
    }

    /// Begins a message about one container.
    private static String prefix(ContainerSpec one) {
        if (isInit(one)) {
            return "init container %s: ".formatted(one.labels().get(INIT));
        }
        return one.labels().containsKey(SIDECAR)
                ? "sidecar %s: ".formatted(one.labels().get(SIDECAR))
                : "";
    }

    private Stream<Container> all() {
        return Stream.concat(main.stream(), List.copyOf(companions).reversed().stream());
    }

    /// The companion that keeps the pod from being ready.
    private Optional<Container> obstacle() {
        Optional<Container> started = main;
        if (started.isEmpty()) {
            return companions.isEmpty() ? Optional.empty() : Optional.of(companions.getLast());
        }
        return companions.stream()
                .filter(each -> started.get().condition() == Condition.HEALTHY && !isInit(each.spec()))
                .filter(each -> each.condition() != Condition.HEALTHY)
                .findFirst();
    }

    private <T> T ofMain(Function<Container, T> value, T beforeStart) {
        return main.map(value).orElse(beforeStart);
    }

    private Container started() throws RuntimeFault {
        return main.orElseThrow(() -> new RuntimeFault(
                "%s has not started: %s. Append +NAME to the deployment to reach an init container or a sidecar"
                        .formatted(id(), fault())));
    }

    @Override
    public String id() {
        return spec.id();
    }

    @Override
    public State state() {
        return ofMain(Container::state, failure.isEmpty() ? State.RUNNING : State.ENDED);
    }

    @Override
    public Condition condition() {
        if (main.isEmpty()) {
            return failure.isEmpty() ? Condition.STARTING : Condition.UNHEALTHY;
        }
        // A sidecar that waits for its restart has not failed yet.
        return obstacle()
                .map(sidecar -> sidecar.state() == State.WAITING ? Condition.STARTING : sidecar.condition())
                .orElseGet(() -> main.orElseThrow().condition());
    }

    @Override
    public boolean hasStarted() {
        return ofMain(Container::hasStarted, false);
    }

    @Override
    public int exitCode() {
        return ofMain(Container::exitCode, failure.isEmpty() ? -1 : failureCode);
    }

    @Override
    public String fault() {
        if (failure.isPresent()) {
            return failure.get();
        }
        return obstacle()
                .map(each -> prefix(each.spec()) + (each.fault().isEmpty() ? waiting(each) : each.fault()))
                .orElseGet(() -> ofMain(Container::fault, ""));
    }

    private static String waiting(Container companion) {
        return isInit(companion.spec()) ? "it is still running" : "it is not ready yet";
    }

    @Override
    public int restarts() {
        return obstacle().map(Container::restarts).orElseGet(() -> ofMain(Container::restarts, 0));
    }

    @Override
    public long pid() {
        return ofMain(Container::pid, 0L);
    }

    @Override
    public Map<String, String> labels() {
        return spec.labels();
    }

    @Override
    public ContainerSpec spec() {
        return ofMain(Container::spec, spec);
    }

    @Override
    public Exec exec(ExecSpec what) throws RuntimeFault {
        return started().exec(what);
    }

    @Override
    public Attached attach() throws RuntimeFault {
        return started().attach();
    }

    /// A follower waits for the start of the main container.
    @Override
    public InputStream logs(LogQuery query) throws RuntimeFault {
        if (query.follow() && main.isEmpty()) {
            awaitSettled();
            return main.isEmpty() ? InputStream.nullInputStream() : started().logs(LogQuery.ALL.following());
        }
        return started().logs(query);
    }

    @Override
    public void copyIn(Path source, String target) throws RuntimeFault {
        started().copyIn(source, target);
    }

    @Override
    public void copyOut(String source, Path target) throws RuntimeFault {
        started().copyOut(source, target);
    }

    /// Of all its containers.
    @Override
    public Usage usage() {
        return all().map(Container::usage).reduce(Usage.NONE, Usage::plus);
    }

    /// Does nothing before the start, because the program then reads its files anyway.
    @Override
    public void signal(String name) throws RuntimeFault {
        if (main.isPresent()) {
            started().signal(name);
        }
    }

    @Override
    public void await() throws RuntimeFault {
        awaitSettled();
        if (main.isPresent()) {
            started().await();
        }
    }

    private void awaitSettled() throws RuntimeFault {
        try {
            settled.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFault("Interrupted while waiting for the start of " + id(), e);
        }
    }

    @Override
    public void stop() throws RuntimeFault {
        end(Container::stop);
    }

    @Override
    public void kill() {
        all().forEach(Container::kill);
    }

    @Override
    public void remove() throws RuntimeFault {
        end(Container::remove);
    }

    private interface Ending {
        void apply(Container container) throws RuntimeFault;
    }

    /// In reverse order, so that a sidecar serves the main container to its end. One at a time, so that no container
    /// gets its stop signal twice.
    private synchronized void end(Ending ending) throws RuntimeFault {
        isStopping = true;
        List<RuntimeFault> faults = new ArrayList<>();
        for (Container each : all().toList()) {
            try {
                ending.apply(each);
            } catch (RuntimeFault e) {
                faults.add(e);
            }
        }
        if (!faults.isEmpty()) {
            faults.stream().skip(1).forEach(faults.getFirst()::addSuppressed);
            throw faults.getFirst();
        }
    }
}
