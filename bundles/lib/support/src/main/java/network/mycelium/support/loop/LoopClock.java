package network.mycelium.support.loop;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
            // A timer costs a virtual thread two more wake-ups.
            if (nanos > ControlLoop.UNTIL_WOKEN.toNanos() / 2) {
                LockSupport.park();
            } else {
                LockSupport.parkNanos(nanos);
            }
        }

        @Override
        public long epochNanos() {
            return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
        }
    };

    /// Monotonic nanoseconds since any origin. Called from any thread.
    long nanos();

    /// Nanoseconds of the wall clock. Only their phase is used, so they may jump.
    default long epochNanos() {
        return nanos();
    }

    /// Blocks the loop's thread for at most this long. It must return when the thread is unparked, and may return
    /// early.
    void park(long nanos);
}
