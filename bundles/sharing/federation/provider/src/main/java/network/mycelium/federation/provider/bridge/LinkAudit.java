package network.mycelium.federation.provider.bridge;

import java.lang.System.Logger;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.identity.IdentityException;
import network.mycelium.support.rate.TokenBucket;

/// Writes what happens to one agreement on a bridge to the audit log. The partner can cause entries, so their rate is
/// limited, and the next entry counts those that were left out. Thread-safe.
final class LinkAudit {
    private static final Logger LOG = System.getLogger(LinkAudit.class.getName());

    private final HomeNetwork home;
    private final String subject;
    private final Map<String, String> last = new HashMap<>();
    private final Map<String, TokenBucket> rates = new HashMap<>();
    private int skipped;

    LinkAudit(HomeNetwork home, Agreement own) {
        this.home = home;
        this.subject = "%s (%s)".formatted(own.name(), own.partner());
    }

    /// Records an event, unless it repeats the last one of its step.
    synchronized void record(String step, String event) {
        if (event.equals(last.put(step, event))) {
            return;
        }
        long now = System.nanoTime();
        if (!rates.computeIfAbsent(step, _ -> new TokenBucket(1 / 60.0, 30, TimeUnit.NANOSECONDS, now))
                .tryTake(now)) {
            skipped++;
            return;
        }
        String details = subject + ": " + event + (skipped == 0 ? "" : " (%d events left out)".formatted(skipped));
        skipped = 0;
        LOG.log(Logger.Level.INFO, "Federation with {0}", details);
        try {
            home.audit(step, details);
        } catch (IdentityException e) {
            LOG.log(Logger.Level.WARNING, "The audit log has no entry for this event: {0}", e.getMessage());
        }
    }
}
