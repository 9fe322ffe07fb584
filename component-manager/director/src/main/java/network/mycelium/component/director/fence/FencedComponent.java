package network.mycelium.component.director.fence;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;
import network.mycelium.support.rate.Backoff;

/// One component that runs once in the network: while this node lacks its fence nobody starts it here, and when the
/// fence ends it is stopped at once, whatever else this node does. Thread-safe; what is slow for one component is so
/// for that one alone.
final class FencedComponent {
    private static final Logger LOG = System.getLogger(FencedComponent.class.getName());
    private static final String WAITS = "it must run once, and waits for its fence";
    private static final String ELSEWHERE = "it must run once, and not on this node";
    private static final String STOPS = "it is stopping here, and no other node may have its fence before it has";
    private static final String STUCK =
            "it did not stop here, so no other node may have its fence before it does; restart this node";

    /// Between two questions for a fence that somebody else has, or that cannot be had: doubled each time.
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    /// So much later at most it starts here after it could.
    private static final Duration LAST_PAUSE = Duration.ofSeconds(5);

    /// Containers and virtual machines take seconds to stop.
    private static final Duration LONGEST_STOP = Duration.ofSeconds(30);

    private final String component;
    private final Fencing fencing;
    private final DirectedComponents components;
    private final Executor calls;
    private final Runnable changed;
    private final LongSupplier nanos;
    /// Guarded by this, as all that follows.
    private Fence fence;

    private boolean wanted;
    private boolean asking;
    private String problem = "";
    private String halted;
    /// Zero if it may ask at once.
    private Duration pause = Duration.ZERO;
    private long refusedNanos;
    private long stopsSinceNanos;

    /// Halted as it may be already, since the node began or by a director before.
    ///
    /// @param calls runs what may block
    /// @param changed told when the fence came or went
    /// @param nanos a clock that only grows
    FencedComponent(
            String component,
            Fencing fencing,
            DirectedComponents components,
            Executor calls,
            Runnable changed,
            LongSupplier nanos) {
        this.component = component;
        this.fencing = fencing;
        this.components = components;
        this.calls = calls;
        this.changed = changed;
        this.nanos = nanos;
        this.halted = components.halted().getOrDefault(component, "");
    }

    /// Takes over the fence that a director before could not give up, for something of the component ran on.
    void adopt() {
        Optional<Fence> left = fencing.held(Fencing.COMPONENT + component);
        synchronized (this) {
            fence = left.orElse(null);
        }
        left.ifPresent(this::watch);
    }

    private void watch(Fence held) {
        held.ended().thenRun(() -> lost(held));
    }

    /// Whether it may run here.
    synchronized boolean isHeld() {
        return fence != null && fence.isHeld() && halted.isEmpty();
    }

    /// Why it does not run though it is wanted, or still has its fence though it is not; or empty.
    synchronized String problem() {
        return problem;
    }

    /// Sees to it that this node has the fence, or has it not. Makes up for what went amiss since the last call.
    synchronized void follow(boolean isWanted) {
        if (!isWanted) {
            pause = Duration.ZERO;
        }
        wanted = isWanted;
        if (fence != null && !fence.isHeld()) {
            lost(fence);
        }
        if (!wanted) {
            giveUp(ELSEWHERE);
        } else if (fence != null) {
            resume();
        } else if (!asking && nanos.getAsLong() - refusedNanos >= pause.toNanos()) {
            if (problem.isEmpty()) {
                problem = WAITS;
                halt(problem);
            }
            // Its answer waits for this lock, so it comes after the next line.
            calls.execute(this::ask);
            asking = true;
        }
    }

    private void ask() {
        try {
            taken(fencing.acquire(Fencing.COMPONENT + component));
        } catch (FencingException | RuntimeException | Error e) {
            // Who is not there is not bothered, so it is looked for each time.
            boolean isNobody = e instanceof FencingException refusal && refusal.kind() == Kind.NO_AUTHORITY;
            refused(
                    isNobody ? unfenced(fencing.problem()) : "%s: %s".formatted(WAITS, e.getMessage()),
                    isNobody ? Duration.ZERO : LAST_PAUSE);
        } finally {
            answered();
        }
    }

    private synchronized void answered() {
        asking = false;
    }

    private void taken(Fence got) {
        synchronized (this) {
            if (!wanted) {
                got.close();
                return;
            }
            fence = got;
            pause = Duration.ZERO;
            resume();
            LOG.log(Level.INFO, "{0} has its fence here, with the token {1}", component, got.token());
        }
        watch(got);
        changed.run();
    }

    /// What did not stop when it was given up must have stopped before it starts again.
    private void resume() {
        if (!halted.isEmpty() && components.hasStopped(component)) {
            problem = "";
            allow();
        }
    }

    /// @param nobody why nobody gives fences
    static String unfenced(String nobody) {
        return "it must run once, and %s; --unfenced runs it without a fence".formatted(nobody);
    }

    private synchronized void refused(String why, Duration longest) {
        pause = new Backoff(FIRST_PAUSE, longest).next(pause);
        refusedNanos = nanos.getAsLong();
        if (wanted && !why.equals(problem)) {
            problem = why;
            halt(why);
            LOG.log(Level.INFO, "{0} does not run here: {1}", component, why);
        }
    }

    private synchronized void lost(Fence which) {
        if (fence == which) {
            fence = null;
            problem = "it must run once, and its fence ended";
            halt(problem);
            changed.run();
        }
    }

    /// It stops before anybody else may have the fence: while something of it runs, this node keeps that.
    private void giveUp(String why) {
        halt(why);
        if (fence != null && !components.hasStopped(component)) {
            stillStops();
            return;
        }
        problem = "";
        if (fence != null) {
            Fence old = fence;
            fence = null;
            old.close();
            LOG.log(Level.INFO, "{0} gave up its fence here: {1}", component, why);
        }
    }

    private void stillStops() {
        if (!problem.equals(STOPS) && !problem.equals(STUCK)) {
            problem = STOPS;
            stopsSinceNanos = nanos.getAsLong();
        } else if (problem.equals(STOPS) && nanos.getAsLong() - stopsSinceNanos >= LONGEST_STOP.toNanos()) {
            problem = STUCK;
            LOG.log(Level.WARNING, "{0}: {1}", component, STUCK);
        }
    }

    /// It need not run once any more. What runs under the fence stops first: another node may not know that yet, and
    /// take it.
    ///
    /// @return whether that is done; else it is to be asked for again
    synchronized boolean free() {
        wanted = false;
        if (fence != null) {
            giveUp("it is not directed to run once any more");
        }
        if (fence == null) {
            allow();
        }
        return fence == null;
    }

    private void halt(String why) {
        if (!why.equals(halted)) {
            halted = why;
            components.halt(component, why);
        }
    }

    private void allow() {
        components.allow(component);
        halted = "";
    }

    /// This node ends, or what directs it.
    synchronized void end() {
        wanted = false;
        giveUp("it must run once, and its fence is no longer renewed");
    }
}
