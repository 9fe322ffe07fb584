package network.mycelium.containers.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.mycelium.containers.runtime.Container.Condition;
import network.mycelium.containers.runtime.Container.State;
import network.mycelium.containers.runtime.health.HealthProbe;
import network.mycelium.containers.runtime.health.ProbeRunner;
import network.mycelium.containers.runtime.health.ProbeThreads;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.supervise.ContainerHost;
import network.mycelium.containers.runtime.supervise.ContainerPaths;
import network.mycelium.containers.runtime.supervise.Supervised;
import network.mycelium.support.thread.Uninterruptible;

/// The runs of a container's program, one after the other: a thread waits for the end of each, and begins the next if
/// there should be one.
final class Lifecycle {
    /// A marker file in the directory of a container that is being stopped, so that no later process restarts it.
    private static final String STOPPED = "stopped";

    private static final String RESTARTS = "restarts";

    /// What is known now.
    ///
    /// @param exitCode of the last run; -1 if there was none, or nobody saw its end
    /// @param outOfMemory programs of the present run that the kernel killed
    record Now(State state, Condition condition, int exitCode, String fault, int restarts, long outOfMemory) {
        Now in(State next) {
            return new Now(next, condition, exitCode, fault, restarts, outOfMemory);
        }

        Now in(Condition next) {
            return new Now(state, next, exitCode, fault, restarts, outOfMemory);
        }

        Now with(String why) {
            return new Now(state, condition, exitCode, why, restarts, outOfMemory);
        }

        Now killed(long count) {
            return new Now(state, condition, exitCode, fault, restarts, count);
        }
    }

    private final ContainerHost machine;
    private final ContainerPaths place;
    private final ContainerSpec spec;
    private final HealthProbe.Commands commands;
    private final Consumer<Event> events;
    private final ProbeThreads probes = new ProbeThreads();

    /// This object guards what follows, and is notified when it changes.
    private Now now = new Now(State.ENDED, Condition.UNHEALTHY, -1, "", 0, 0);

    private Supervised run;
    /// The failed check for which the present run is being stopped; empty if there is none.
    private String fatal = "";

    private boolean hasStarted;
    private Thread follower;
    private boolean wanted = true;
    private boolean left;

    Lifecycle(ContainerHost machine, ContainerSpec spec, HealthProbe.Commands commands, Consumer<Event> events) {
        this.machine = machine;
        this.place = machine.place(spec.id());
        this.spec = spec;
        this.commands = commands;
        this.events = events;
    }

    synchronized Now now() {
        return now;
    }

    synchronized boolean hasStarted() {
        return hasStarted && now.state() == State.RUNNING;
    }

    /// @throws RuntimeFault if the program does not run; nothing is left then but its log
    void start() throws RuntimeFault {
        try {
            place.prepare(spec, machine);
            Supervised first = Supervised.start(machine, place, spec);
            begun(first, 0);
            follow(first);
        } catch (IOException e) {
            removeRemains();
            throw new RuntimeFault(spec.id() + " cannot be started: " + e, e);
        } catch (RuntimeFault e) {
            removeRemains();
            throw e;
        }
    }

    /// Takes over what an earlier process of this node began, whether it runs or not.
    void adopt() throws RuntimeFault {
        String count = place.read(RESTARTS);
        int restarts = count.isEmpty() ? 0 : Integer.parseInt(count);
        Supervised there = Supervised.find(machine, place, spec);
        synchronized (this) {
            wanted = !place.has(STOPPED);
            now = new Now(State.WAITING, Condition.UNHEALTHY, -1, "", restarts, 0);
        }
        if (there == null) {
            Supervised.clear(machine, place, spec.id());
        } else {
            begun(there, restarts);
        }
        follow(there);
    }

    /// @param first null if it has ended
    private void follow(Supervised first) {
        Thread thread = Thread.ofVirtual().name("container " + spec.id()).unstarted(() -> {
            Supervised next = first;
            int tries = 0;
            while (true) {
                long began = System.nanoTime();
                boolean failed = ended(next);
                tries = System.nanoTime() - began < spec.restart().steady().toNanos() ? tries : 0;
                do {
                    if (!waits(failed, spec.restart().delay(tries++))) {
                        return;
                    }
                    next = again();
                    failed = true;
                } while (next == null);
            }
        });
        synchronized (this) {
            follower = thread;
            if (!left) {
                thread.start();
            }
        }
    }

    private synchronized void begun(Supervised next, int restarts) {
        run = next;
        fatal = "";
        hasStarted = spec.probes().startup().isEmpty();
        Condition condition = ProbeRunner.isAwaited(spec) ? Condition.STARTING : Condition.HEALTHY;
        change(new Now(State.RUNNING, condition, now.exitCode(), now.fault(), restarts, 0));
        probes.start(new ProbeRunner(spec, commands, new ProbeResults(next)));
    }

    /// Applies the results of checks while their run is the present one.
    private final class ProbeResults implements ProbeRunner.Listener {
        private final Supervised checked;
        /// Whether the fault is that of a check. Guarded by the lifecycle.
        private boolean isFailing;

        ProbeResults(Supervised checked) {
            this.checked = checked;
        }

        @Override
        public void started() {
            synchronized (Lifecycle.this) {
                hasStarted |= run == checked;
            }
        }

        @Override
        public void ready() {
            apply("", false);
        }

        @Override
        public void unready(String why) {
            apply(why, false);
        }

        @Override
        public void dead(String why) {
            if (apply(why, true)) {
                end(checked);
            }
        }

        private boolean apply(String failure, boolean isFatal) {
            boolean healthy = failure.isEmpty();
            synchronized (Lifecycle.this) {
                if (run != checked || !fatal.isEmpty() || !wanted) {
                    return false;
                }
                fatal = isFatal ? failure : "";
                String fault = healthy && !isFailing ? now.fault() : failure;
                isFailing = !healthy;
                change(now.in(healthy ? Condition.HEALTHY : Condition.UNHEALTHY).with(fault));
            }
            tell(healthy ? Event.Kind.HEALTHY : Event.Kind.UNHEALTHY, failure);
            return true;
        }
    }

    private void end(Supervised started) {
        try {
            GracefulStop.run(started, commands);
        } catch (RuntimeFault e) {
            synchronized (this) {
                if (run == started) {
                    change(now.with(e.getMessage()));
                }
            }
        }
    }

    /// Waits for the end of a run.
    ///
    /// @return whether it ended otherwise than by itself with 0
    private boolean ended(Supervised last) {
        ContainerPaths.End end;
        String unseen = "its exit was not observed";
        try {
            end = last == null ? place.end() : last.await();
        } catch (RuntimeFault e) {
            end = null;
            unseen = e.getMessage();
        }
        boolean fenced = place.has("fenced");
        String why = fenced ? "its fence ended" : end == null ? unseen : end.reason() + place.hint(end);
        boolean sick;
        synchronized (this) {
            if (left) {
                return false;
            }
            sick = !fatal.isEmpty();
            why = sick && !fenced ? fatal : why;
            run = null;
            int code = end == null ? -1 : end.code();
            change(new Now(now.state(), Condition.UNHEALTHY, code, why, now.restarts(), now.outOfMemory()));
            probes.interrupt();
        }
        killed(end == null ? 0 : end.killed());
        tell(fenced ? Event.Kind.FENCED : Event.Kind.ENDED, why);
        return sick || end == null || end.code() != 0;
    }

    /// The kernel has killed that many programs of this run for their memory.
    void killed(long count) {
        synchronized (this) {
            if (count <= now.outOfMemory()) {
                return;
            }
            change(now.killed(count));
        }
        tell(Event.Kind.OUT_OF_MEMORY, "the limit is " + spec.limits().memoryBytes() + " bytes");
    }

    /// @return whether it is to be started now
    private synchronized boolean waits(boolean failed, Duration delay) {
        boolean again = spec.restart().again(failed);
        if (again && wanted) {
            change(now.in(State.WAITING));
        }
        long until = System.nanoTime() + delay.toNanos();
        try {
            long rest = delay.toMillis();
            while (again && wanted && !left && rest > 0) {
                wait(rest);
                rest = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            }
        } catch (InterruptedException e) {
            // Left to the next process.
            return false;
        }
        if (!left && !(again && wanted)) {
            change(now.in(State.ENDED));
        }
        return !left && again && wanted;
    }

    /// @return null if it could not be started
    private Supervised again() {
        try {
            Supervised next = Supervised.start(machine, place, spec);
            int restarts = now().restarts() + 1;
            begun(next, restarts);
            place.mark(RESTARTS, Integer.toString(restarts));
            tell(Event.Kind.RESTARTED, "");
            if (isUnwanted()) {
                end(next);
            }
            return next;
        } catch (RuntimeFault e) {
            synchronized (this) {
                change(now.with(e.getMessage()));
            }
            return null;
        }
    }

    /// Whether somebody stopped it while it was being started.
    private synchronized boolean isUnwanted() {
        return !wanted;
    }

    private synchronized void change(Now next) {
        now = now.state() == State.REMOVED ? now : next;
        notifyAll();
    }

    private void tell(Event.Kind kind, String detail) {
        events.accept(new Event(spec.id(), kind, detail));
    }

    /// Lets go of the container, which runs on.
    synchronized void leave() {
        left = true;
        if (follower != null) {
            follower.interrupt();
        }
        probes.interrupt();
        notifyAll();
    }

    synchronized void await() throws RuntimeFault {
        try {
            while (now.state() == State.RUNNING || now.state() == State.WAITING) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFault("Interrupted while waiting for the end of " + spec.id(), e);
        }
    }

    synchronized void forbidRestarts() {
        wanted = false;
        notifyAll();
    }

    void stop() throws RuntimeFault {
        Supervised last;
        synchronized (this) {
            if (now.state() == State.REMOVED || now.state() == State.ENDED) {
                return;
            }
            wanted = false;
            last = run;
            notifyAll();
        }
        place.mark(STOPPED, "");
        if (last != null) {
            GracefulStop.run(last, commands);
        }
        await();
    }

    void remove() throws RuntimeFault {
        uninterruptibly(() -> {
            stop();
            synchronized (this) {
                change(now.in(State.REMOVED));
            }
            // The runc of a check that is still under way would create its state directory again.
            probes.await();
            Supervised.remove(machine, place, spec.id());
        });
    }

    private void removeRemains() throws RuntimeFault {
        uninterruptibly(() -> Supervised.remove(machine, place, spec.id()));
    }

    /// A container that is half removed keeps its name, so that no other can start under it.
    private static void uninterruptibly(Uninterruptible.Cleanup<RuntimeFault> removal) throws RuntimeFault {
        try {
            Uninterruptible.run("container-removal", removal::run);
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof RuntimeFault fault) {
                throw fault;
            }
            throw e;
        }
    }
}
