package network.mycelium.telemetry.core.series;

import java.time.Duration;
import java.util.List;
import network.mycelium.telemetry.core.wire.SegmentSummary;

/// Decides which segments have expired.
public final class Retention {
    /// The most time that one segment accounts for. A longer one spans a pause, or a jump of the clock.
    private static final long MAX_SPAN = Duration.ofHours(3).toMillis();

    private Retention() {}

    /// A segment expires when it is older than the retention, and the newer segments also cover that much time. The
    /// second condition keeps the history when the clock jumps ahead.
    ///
    /// @param segments in the order in which they were written
    /// @return how many of the first segments have expired
    public static int expired(List<SegmentSummary> segments, long now, long retention) {
        int replaced = segments.size();
        long earliest = Long.MAX_VALUE;
        for (long covered = 0; replaced > 0 && covered < retention; ) {
            SegmentSummary segment = segments.get(--replaced);
            covered += Math.clamp(Math.min(earliest, segment.getLastTime()) - segment.getFirstTime(), 0, MAX_SPAN);
            earliest = Math.min(earliest, segment.getFirstTime());
        }
        int expired = 0;
        // A segment from the future would otherwise hold back all later ones.
        while (expired < replaced
                && (segments.get(expired).getLastTime() < now - retention
                        || segments.get(expired).getLastTime() > now + SampleCheck.MAX_AHEAD)) {
            expired++;
        }
        return expired;
    }
}
