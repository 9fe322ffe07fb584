package network.mycelium.containers.provider.run;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;
import network.mycelium.component.state.StateUnavailableException;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.provider.driver.Specs;
import network.mycelium.containers.provider.driver.TaskLauncher;
import network.mycelium.containers.runtime.Container;
import network.mycelium.support.rate.Backoff;

/// Reconciles one replica on this node, on its own thread. During an update it runs two containers.
final class DeploymentReconciler {
    private static final Logger LOG = System.getLogger(DeploymentReconciler.class.getName());
    /// Others hear within that time that a container is not to be used any more.
    private static final Duration DRAIN = Duration.ofSeconds(3);
    /// The drain time once a successor is ready. It is longer, so that a node that is notified late loses no request.
    private static final Duration REPLACED = Duration.ofSeconds(10);
    /// How often it is looked at when nobody tells anything; what happens to containers is told.
    private static final Duration LOOK = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofMillis(250);
    private static final Duration STAND_BY = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));

    private final String instance;
    private final TaskLauncher launcher;
    private final PeerReplicas replicas;
    private final Siblings siblings;
    private final Runnable changed;
    private final Thread thread;
    private final List<Running> running = new CopyOnWriteArrayList<>();
    private final ContainerDrain drain;

    /// The document that should run; null for none. Guarded by this, as all below.
    private String wanted;
    private boolean ending;
    private boolean news = true;
    private boolean stale;
    private boolean ended;
    private Thread waiting;

    private final SlowStart slowStart = new SlowStart(System::nanoTime);
    private volatile boolean held;
    private volatile Health health;
    /// When it was last seen without a reason to wait, by [System#nanoTime].
    private volatile long progressed = System.nanoTime();
    private int failures;
    private long retry = System.nanoTime();

    /// @param before the one that ends first; null if there is none
    /// @param changed called after each change to what others see
    DeploymentReconciler(
            String instance,
            String document,
            DeploymentReconciler before,
            TaskLauncher launcher,
            PeerReplicas replicas,
            Siblings siblings,
            Runnable changed) {
        this.instance = instance;
        this.wanted = document;
        this.launcher = launcher;
        this.replicas = replicas;
        this.siblings = siblings;
        this.changed = changed;
        this.drain = new ContainerDrain(running, changed);
        this.health = new Health(State.STARTING, "", document);
        this.thread = Thread.ofVirtual().name("container-" + instance).unstarted(() -> run(before));
    }

    void start() {
        thread.start();
    }

    /// @param document null if it should not run here any more
    /// @return false if it has ended: then another one is needed
    synchronized boolean want(String document) {
        if (ending) {
            return false;
        }
        if (document == null ? wanted != null : !document.equals(wanted)) {
            wanted = document;
            if (document != null) {
                health = new Health(State.STARTING, "", document);
            }
            if (waiting != null) {
                waiting.interrupt();
            }
        }
        look();
        return true;
    }

    /// Something happened to one of its containers, or to those of others.
    synchronized void look() {
        news = true;
        notifyAll();
    }

    /// Restarts the container, or stops it until the next call.
    synchronized void restart(boolean stopped) {
        stale = true;
        held = stopped;
        look();
    }

    /// Ends all of it now, and waits for that.
    void close() throws InterruptedException {
        synchronized (this) {
            ending = true;
            if (waiting != null) {
                waiting.interrupt();
            }
            look();
        }
        thread.join();
    }

    Health health() {
        return slowStart.explain(health);
    }

    /// What it waits for, if it has been waiting to start for that long.
    Optional<String> stalled(Duration limit) {
        Health now = health;
        return SlowStart.isWaiting(now) && System.nanoTime() - progressed >= limit.toNanos()
                ? Optional.of(now.problem())
                : Optional.empty();
    }

    List<Running> running() {
        return running;
    }

    /// Whether it does something still.
    synchronized boolean isThere() {
        return !ended;
    }

    private void run(DeploymentReconciler before) {
        try {
            if (before != null) {
                before.thread.join();
            }
            adopt();
            while (true) {
                String document = next();
                boolean waited = SlowStart.isWaiting(health);
                Duration pause = step(document);
                if (!waited || !SlowStart.isWaiting(health)) {
                    progressed = System.nanoTime();
                }
                changed.run();
                if (!pause(pause)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "{0} ends", instance);
        } finally {
            synchronized (this) {
                ending = true;
            }
            running.forEach(Running::close);
            running.clear();
            launcher.left(instance);
            synchronized (this) {
                ended = true;
            }
            changed.run();
        }
    }

    private synchronized String next() {
        news = false;
        return wanted;
    }

    /// @return false if nothing is left to do
    private synchronized boolean pause(Duration limit) throws InterruptedException {
        if (!ending && wanted == null && running.isEmpty()) {
            ending = true;
        }
        long until = System.nanoTime() + limit.toNanos();
        for (long left; !ending && !news && (left = until - System.nanoTime()) > 0; ) {
            wait(Math.max(1, left / 1_000_000));
        }
        return !ending;
    }

    /// Adopts the containers that ran before this process started.
    private void adopt() throws InterruptedException {
        try {
            siblings.adoptable(this, during(() -> launcher.found(instance))).forEach(this::adopt);
        } catch (InterruptedException e) {
            throwIfEnding(e);
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "No containers to adopt", e);
        }
    }

    private synchronized void throwIfEnding(InterruptedException e) throws InterruptedException {
        if (ending) {
            throw e;
        }
    }

    private void adopt(Container container) {
        String document = container.labels().getOrDefault(Specs.DOCUMENT, "");
        try {
            Deployment deployment = Document.parse(document).deployment();
            running.add(new Running(launcher.adopt(container, deployment, this::restartTask)));
            LOG.log(Level.INFO, "Adopted the container {1} of {0}", instance, container.id());
        } catch (Exception e) {
            LOG.log(Level.WARNING, "Restarting {0}: {1}", instance, e.getMessage());
        }
    }

    /// @return how long nothing need be done
    private Duration step(String document) throws InterruptedException {
        if (isStale()) {
            drain.withdraw(running, Duration.ZERO);
        }
        drain.clear();
        if (document == null) {
            drain.withdraw(running, DRAIN);
            return running.isEmpty() ? Duration.ZERO : SOON;
        }
        Deployment deployment;
        try {
            deployment = Document.parse(document).deployment();
        } catch (IllegalArgumentException e) {
            return failed(State.FAILED, e, document);
        }
        Running current = running.stream()
                .filter(each -> !each.isWithdrawn()
                        && each.deployment().container().equals(deployment.container())
                        && !replicas.isDoubled(deployment, each.number()))
                .findFirst()
                .orElse(null);
        if (current == null) {
            if (held) {
                health = new Health(State.FAILED, "stopped by an operator; `container restart` starts it", document);
                return LOOK;
            }
            return begin(deployment, document);
        }
        current.deployment(deployment);
        return observe(current, document);
    }

    private synchronized boolean isStale() {
        boolean is = stale;
        stale = false;
        return is;
    }

    private Duration begin(Deployment deployment, String document) throws InterruptedException {
        long left = retry - System.nanoTime();
        if (left > 0 && document.equals(health.runs()) && failures > 0) {
            return Duration.ofNanos(left);
        }
        try {
            if (!PeerReplicas.isBeside(deployment)) {
                drain.withdraw(running, Duration.ZERO);
            }
            Running started = slowStart.run(() -> start(deployment, document));
            running.add(started);
            LOG.log(Level.INFO, "{0} runs in {1}", instance, started.container().id());
            return observe(started, document);
        } catch (InterruptedException e) {
            // Something else is wanted.
            throwIfEnding(e);
            return Duration.ZERO;
        } catch (WaitingException e) {
            health = e.health(document);
            return STAND_BY;
        } catch (StateUnavailableException e) {
            health = new Health(State.STARTING, e.getMessage(), document);
            return STAND_BY;
        } catch (UnfitException e) {
            return failed(State.UNFIT, e, document);
        } catch (LinkageError e) {
            // Else nobody would ever hear why it does not start.
            return failed(
                    State.FAILED, new IllegalStateException("A class is missing on this node: " + e, e), document);
        } catch (Exception | StackOverflowError e) {
            return failed(State.FAILED, e, document);
        }
    }

    private Running start(Deployment deployment, String document) throws Exception {
        // One that was to end in a moment has the name that the new one gets.
        drain.endWithdrawn(each -> each.deployment().container().equals(deployment.container()));
        var context = new ReplicaContext(deployment, document, siblings.claim(this, deployment, replicas), this);
        try {
            return new Running(launcher.start(deployment, context));
        } catch (UnfitException e) {
            if (siblings.makeRoom(this, DRAIN)) {
                throw new WaitingException(
                        State.STARTING, "waits until an old container has stopped: " + e.getMessage());
            }
            if (running.isEmpty()) {
                throw e;
            }
            // There is room for one alone: the old one makes place.
            drain.withdraw(running, Duration.ZERO);
            return new Running(launcher.start(deployment, context));
        }
    }

    /// Runs work that is interrupted if the deployment changes or ends.
    <T> T during(Callable<T> work) throws Exception {
        synchronized (this) {
            if (ending) {
                throw new InterruptedException();
            }
            waiting = Thread.currentThread();
        }
        try {
            return work.call();
        } catch (Exception e) {
            // Channels and processes report an interrupt as a failure of their own.
            throw Thread.interrupted() ? (Exception) new InterruptedException().initCause(e) : e;
        } finally {
            synchronized (this) {
                waiting = null;
                // It was meant for this work alone.
                Thread.interrupted();
            }
        }
    }

    /// Restarts the task at its driver's request, as after a change of its secrets or the end of its grant.
    void restartTask() {
        LOG.log(Level.INFO, "Restarting {0}, because its configuration, a volume or its grant changed", instance);
        restart(false);
    }

    private Duration failed(State state, Throwable e, String document) {
        LOG.log(Level.DEBUG, "The start failed", e);
        return failed(state, e.getMessage() == null ? e.toString() : e.getMessage(), document);
    }

    private Duration failed(State state, String problem, String document) {
        Duration delay = BACKOFF.delay(failures++);
        retry = System.nanoTime() + delay.toNanos();
        if (!problem.equals(health.problem())) {
            LOG.log(Level.WARNING, "{0} cannot start on this node: {1}", instance, problem);
        }
        health = new Health(state, problem, document);
        return delay;
    }

    private Duration observe(Running current, String document) {
        Health found = Verdict.of(current, document);
        current.serve(Verdict.isReady(current), replicas.directory());
        if (Verdict.isOver(current)) {
            // Its lease expired, its task exited, or the host's operator stopped it. It must run, so it restarts.
            drain.withdraw(List.of(current), Duration.ZERO);
            return failed(State.FAILED, found.problem(), document);
        }
        health = found;
        if (found.state() != State.HEALTHY) {
            return SOON;
        }
        failures = 0;
        retire(current);
        return running.size() > 1 ? SOON : LOOK;
    }

    /// The new one serves: the old one goes, or waits until all others of the new revision serve, too.
    private void retire(Running current) {
        List<Running> others = running.stream()
                .filter(each -> each != current && !each.isWithdrawn())
                .toList();
        boolean ready =
                current.deployment().update().strategy() == Strategy.ROLLING || replicas.allServe(current.deployment());
        if (!others.isEmpty() && ready) {
            drain.withdraw(others, REPLACED);
        }
    }
}
