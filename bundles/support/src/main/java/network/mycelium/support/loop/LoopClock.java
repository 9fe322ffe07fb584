package network.mycelium.support.loop;

import java.util.concurrent.locks.LockSupport;

/// The time source of a [ControlLoop]. A test supplies its own to run a loop without waiting.
public interface LoopClock {
    /// The clock of the JVM.
    LoopClock SYSTEM = new LoopClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void park(long nanos) {
            LockSupport.parkNanos(nanos);
        }
    };

    /// Monotonic nanoseconds since any origin. Called from any thread.
    long nanos();

    /// Blocks the loop's thread for at most this long. It must return when the thread is unparked, and may return
    /// early.
    void park(long nanos);
}
