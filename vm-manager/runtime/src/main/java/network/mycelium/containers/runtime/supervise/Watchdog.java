package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.support.rate.Backoff;

/// The process that ends containers with their fences when this one cannot. It is looked after from here: one that is
/// dead or frozen is replaced.
///
/// Should it be dead at the same time as this process, the guard in each container's own supervisor is left.
public final class Watchdog {
    private static final String WATCH = "watch";

    /// It gives a sign each second.
    private static final Duration SILENT = Duration.ofSeconds(5);

    private static final Backoff BACKOFF = new Backoff(SILENT, Duration.ofMinutes(1));

    private final ContainerHost machine;
    private Process process;
    private String beat = "";
    private long heard;
    /// Doubles with each replacement, so that a watchdog which starts slowly gets to its first heartbeat.
    private Duration timeout = SILENT;

    public Watchdog(ContainerHost machine) {
        this.machine = machine;
    }

    /// Sees to it that there is one, which gives signs.
    public synchronized void keep() throws RuntimeFault {
        String now = machine.beat();
        if (!now.equals(beat)) {
            beat = now;
            timeout = SILENT;
            heard = System.nanoTime();
        }
        boolean isSilent = process != null && System.nanoTime() - heard > timeout.toNanos();
        if (process == null || !process.isAlive() || isSilent) {
            timeout = isSilent ? BACKOFF.next(timeout) : timeout;
            List<ProcessHandle> others = all();
            try {
                process = machine.supervise(WATCH, machine.containers(), Map.of());
                heard = System.nanoTime();
            } catch (IOException e) {
                throw new RuntimeFault("Cannot start the fencing watchdog: " + e.getMessage(), e);
            }
            // After the new one has begun: at no moment is there none.
            others.forEach(ProcessHandle::destroyForcibly);
        }
    }

    public synchronized void end() {
        List<ProcessHandle> last = all();
        last.forEach(ProcessHandle::destroyForcibly);
        last.forEach(one -> one.onExit().join());
    }

    private List<ProcessHandle> all() {
        return machine.supervisors(WATCH, machine.containers());
    }
}
