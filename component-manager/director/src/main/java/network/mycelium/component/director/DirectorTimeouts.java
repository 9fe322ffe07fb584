package network.mycelium.component.director;

import java.time.Duration;

/// The timeouts that the director's settings give, within their limits.
final class DirectorTimeouts {
    private DirectorTimeouts() {}

    static long failoverMillis(DirectorConfig config) {
        int seconds = config.failover_seconds() < 0 ? config.patience_seconds() : config.failover_seconds();
        return 1000L * Math.clamp(seconds, 0, DirectorConfig.MAX_PATIENCE);
    }

    static Duration alone(DirectorConfig config) {
        return Duration.ofSeconds(Math.clamp(config.alone_seconds(), 0, DirectorConfig.MAX_ALONE));
    }
}
