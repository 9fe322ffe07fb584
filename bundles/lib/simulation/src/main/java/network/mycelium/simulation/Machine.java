package network.mycelium.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// A simulated host of one node. It can crash and restart, pause as under a debugger or a long garbage collection, and
/// its clock can jump. All timers and messages of a node pass through its machine.
public final class Machine {
    /// Messages that are queued while the machine is paused; more are dropped, as by a full socket.
    public static final int MAX_WAITING = 10_000;

    private enum State {
        UP,
        PAUSED,
        DOWN
    }

    private final Simulation simulation;
    private final int number;
    private final Runnable boot;
    private final Runnable ended;
    private final List<Disk<?>> disks = new ArrayList<>();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private State state = State.DOWN;
    private long starts;
    private long ahead;

    /// A machine that is down.
    ///
    /// @param boot starts the node: with what is on its disks, and with new timers
    public Machine(Simulation simulation, int number, Runnable boot) {
        this(simulation, number, boot, () -> {});
    }

    /// A machine that is down.
    ///
    /// @param ended called when it crashes, for those who were connected to it
    public Machine(Simulation simulation, int number, Runnable boot, Runnable ended) {
        this.simulation = simulation;
        this.number = number;
        this.boot = boot;
        this.ended = ended;
    }

    public int number() {
        return number;
    }

    public boolean isUp() {
        return state == State.UP;
    }

    /// What the machine's clock shows. It never goes back, but it jumps.
    public long nowMicros() {
        return simulation.nowMicros() + ahead;
    }

    /// Sets the clock forward.
    public void jump(Duration time) {
        ahead += time.toNanos() / 1000;
    }

    /// Runs an action later. A crash before forgets it, a pause holds it back.
    public void after(long micros, Runnable action) {
        long start = starts;
        simulation.after(micros, () -> run(start, action, Integer.MAX_VALUE));
    }

    /// Runs an action again and again until the next crash, first after a random part of the period.
    public void every(Duration period, Runnable action) {
        long micros = period.toNanos() / 1000;
        after(simulation.random().nextLong(micros), new Runnable() {
            @Override
            public void run() {
                action.run();
                after(micros, this);
            }
        });
    }

    /// Takes a message: now, after the pause, or not at all if the machine is down.
    public void receive(Runnable message) {
        run(starts, message, MAX_WAITING);
    }

    private void run(long start, Runnable action, int most) {
        if (start != starts || state == State.DOWN) {
            return;
        }
        if (state == State.UP) {
            action.run();
        } else if (waiting.size() < most) {
            waiting.add(action);
        }
    }

    /// Starts the node, if the machine is down.
    public void start() {
        if (state == State.DOWN) {
            state = State.UP;
            starts++;
            boot.run();
        }
    }

    /// Ends the node at once, with all its timers; disks lose what was not synced.
    public void crash() {
        if (state != State.DOWN) {
            state = State.DOWN;
            starts++;
            waiting.clear();
            disks.forEach(Disk::lose);
            ended.run();
        }
    }

    void attach(Disk<?> disk) {
        disks.add(disk);
    }

    public List<Disk<?>> disks() {
        return List.copyOf(disks);
    }

    /// Lets nothing happen on the machine until [#resume()].
    public void pause() {
        if (state == State.UP) {
            state = State.PAUSED;
        }
    }

    /// Ends a pause; what waited happens now, in order.
    public void resume() {
        if (state != State.PAUSED) {
            return;
        }
        state = State.UP;
        while (state == State.UP && !waiting.isEmpty()) {
            waiting.poll().run();
        }
    }
}
