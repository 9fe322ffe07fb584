package network.mycelium.component.provider;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.readiness.Verdict.Kind;

/// Tracks the downloads of bundles that loaded components lack, to tell a slow download from a failed one. Thread-safe.
final class BundleDownloads {
    /// A node that has just started reaches no member yet, so its first attempts fail.
    static final Duration GRACE = Duration.ofSeconds(30);

    /// @param sinceMillis when the first of the consecutive attempts failed
    private record Failure(String reason, long sinceMillis) {}

    private final LongSupplier clock;
    /// By digest, from the first attempt until the installation. Null while no attempt has failed.
    private final Map<String, Failure> downloads = new HashMap<>();

    BundleDownloads(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void begin(String digest) {
        downloads.putIfAbsent(digest, null);
    }

    synchronized void failed(String digest, String reason) {
        Failure before = downloads.get(digest);
        downloads.put(digest, new Failure(reason, before == null ? clock.getAsLong() : before.sinceMillis()));
    }

    /// The bundle was installed, or the framework refused it.
    synchronized void end(String digest) {
        downloads.remove(digest);
    }

    /// The state of a bundle that is not installed.
    synchronized Verdict verdict(String digest, String id, boolean isCached) {
        if (isCached) {
            return downloads.containsKey(digest)
                    ? new Verdict(Kind.DOWNLOADED, id + " was downloaded and is about to be installed")
                    : new Verdict(Kind.FAILED, id + " is not installed");
        }
        Failure failure = downloads.get(digest);
        if (failure == null) {
            return new Verdict(Kind.DOWNLOADING, id + " is being downloaded");
        }
        return clock.getAsLong() - failure.sinceMillis() < GRACE.toMillis()
                ? new Verdict(
                        Kind.DOWNLOADING,
                        "%s is being downloaded; the last attempt failed: %s".formatted(id, failure.reason()))
                : new Verdict(Kind.FAILED, "%s cannot be downloaded: %s".formatted(id, failure.reason()));
    }
}
