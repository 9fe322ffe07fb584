package network.mycelium.itests.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Writes to a workload all the time, and records in a ledger what was acknowledged.
final class Client implements AutoCloseable {
    final Workload workload;
    final Ledger ledger = new Ledger();

    private final Semaphore wakeUp = new Semaphore(0);
    private final Thread thread;
    /// Whether the operator has stopped the workload.
    private volatile boolean stopped;

    private volatile long begun;
    private volatile long demanded;
    private volatile String failure = "no response yet";

    Client(Workload workload) {
        this.workload = workload;
        this.thread = Thread.ofVirtual().name(workload.name()).start(this::run);
    }

    private void run() {
        try {
            for (long number = 1; ; number++) {
                write(number);
                Duration pause = ledger.latest() < demanded ? Cluster.POLL : workload.interval();
                var _ = wakeUp.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            // It was closed.
        }
    }

    private void write(long number) {
        begun = number;
        try {
            ledger.acknowledge(number, Cluster.within(Cluster.REQUEST.multipliedBy(5), () -> workload.write(number)));
        } catch (IOException e) {
            failure = e.toString();
        }
    }

    /// Asks for a new write at once, and for retries until one is acknowledged.
    void demand() {
        demanded = begun + 1;
        wakeUp.release();
    }

    /// The last failure, unless a write that began after [#demand] has been acknowledged.
    Optional<String> outstanding() {
        return ledger.latest() >= demanded ? Optional.empty() : Optional.of(failure);
    }

    boolean isStopped() {
        return stopped;
    }

    void setStopped(boolean stopped) {
        this.stopped = stopped;
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
