package network.mycelium.ipfs.provider.mount;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.libp2p.multiformats.Cid;

/// The times of entries that have none of their own: when this mount first saw that content at that path. Programs
/// such as rsync take a file with the same size and time for unchanged. Thread-safe.
final class FileTimes {
    private static final int MAX_ENTRIES = 20_000;

    private record Version(String path, Cid content) {}

    private final InstantSource clock;
    private final Map<Version, Instant> seen = new LinkedHashMap<>(16, 0.75f, true);
    /// The latest time in `seen` for each path.
    private final Map<String, Instant> latest = new LinkedHashMap<>(16, 0.75f, true);

    FileTimes(InstantSource clock) {
        this.clock = clock;
    }

    /// @param path `CID/NAME/...`; the CID changes with each write to any file below it, and so does not count
    synchronized Instant of(String path, Cid content) {
        var version = new Version(path.substring(path.indexOf('/') + 1), content);
        Instant time = seen.get(version);
        if (time == null) {
            // Many programs compare whole seconds.
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            time = latest.merge(version.path(), now, (last, _) -> now.isAfter(last) ? now : last.plusSeconds(1));
            seen.put(version, time);
            trim(seen);
            trim(latest);
        }
        return time;
    }

    /// A forgotten entry gets a new time, which at worst has it copied again.
    private static void trim(Map<?, Instant> times) {
        if (times.size() > MAX_ENTRIES) {
            times.remove(times.keySet().iterator().next());
        }
    }
}
