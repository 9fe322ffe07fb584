package network.mycelium.containers.provider.volume.network;

import java.time.Duration;

/// How long a volume is left alone between two times that it is saved. For one thread.
final class SaveInterval {
    /// A tenth of the time goes into it at most, however large the volume is.
    private static final int SHARE = 10;

    private static final Duration LONGEST = Duration.ofDays(1);

    private Duration least = Duration.ZERO;
    /// How long the last save took; null before the first.
    private Duration last;

    /// @param usual if saving takes no time
    Duration next(Duration usual) {
        return usual.compareTo(least) > 0 ? usual : least;
    }

    void saved(Duration took) {
        // A single slow save may have been a pause of this process.
        least = (last != null && last.compareTo(took) < 0 ? last : took).multipliedBy(SHARE);
        last = took;
    }

    /// It took too long, and its programs waited for nothing. They should not do so again and again, so each time it
    /// rests for twice as long: perhaps it shrinks, or only the machine was busy.
    void inVain(Duration took) {
        Duration twice = least.multipliedBy(2);
        Duration next = took.multipliedBy(SHARE);
        least = twice.compareTo(next) > 0 ? twice : next;
        least = least.compareTo(LONGEST) > 0 ? LONGEST : least;
    }
}
