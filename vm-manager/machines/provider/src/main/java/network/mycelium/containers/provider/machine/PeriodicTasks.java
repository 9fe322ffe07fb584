package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.support.loop.ControlLoop;

/// Runs the tasks of one VM twice a second, and remembers the last failure. Thread-safe.
final class PeriodicTasks implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PeriodicTasks.class.getName());
    private static final Duration INTERVAL = Duration.ofMillis(500);

    interface Task {
        void run() throws IOException;
    }

    private final String machine;
    private final List<ControlLoop> loops = new CopyOnWriteArrayList<>();
    private volatile boolean closed;
    private volatile String problem = "";

    PeriodicTasks(String machine) {
        this.machine = machine;
    }

    /// On a platform thread, because virtual threads wait while the CPUs are busy, and a lease would end meanwhile.
    void start(String name, Task task) {
        var loop = ControlLoop.every(name + " of " + machine, INTERVAL, () -> run(task))
                .on(Thread.ofPlatform().daemon());
        loops.add(loop);
        if (!closed) {
            loop.start();
        }
    }

    private void run(Task task) {
        try {
            task.run();
        } catch (IOException | RuntimeException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    private void failed(String why) {
        if (!closed && !why.equals(problem)) {
            LOG.log(Level.WARNING, "{0}: {1}", machine, why);
            problem = why;
        }
    }

    /// The last failure; empty if there was none since [#recovered].
    String problem() {
        return problem;
    }

    void recovered() {
        problem = "";
    }

    /// A task that calls this is not interrupted, and finishes its run.
    @Override
    public void close() {
        closed = true;
        loops.forEach(ControlLoop::cancel);
    }
}
