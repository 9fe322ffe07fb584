package network.mycelium.mycorrhiza.provider.market.host;

import java.io.IOException;
import java.time.Duration;
import network.mycelium.mycorrhiza.core.market.context.HostState;
import network.mycelium.mycorrhiza.market.OfferTerms;

/// Decides whether the owner's conditions, idle and mains power, allow sharing now. A condition that cannot be measured
/// does not allow it. Not thread-safe.
public final class OwnerConditions {
    /// The time between two samples.
    public static final Duration PERIOD = Duration.ofSeconds(2);

    /// A single busy sample, such as the start of a program, ends no grant.
    private static final int BUSY_SAMPLES = 2;

    /// @param cpus the most that other programs use on an idle host
    /// @param quiet how long they stay below that before sharing resumes
    public record IdleRule(double cpus, Duration quiet) {}

    private record Sample(long at, long cpuMillis) {}

    private final HostSensors sensors;
    private Sample last;
    private boolean idle;
    private int busySamples;
    private long quietFrom;
    private String problem = "";

    public OwnerConditions(HostSensors sensors) {
        this.sensors = sensors;
    }

    /// Takes a sample if the terms need one.
    ///
    /// @param now monotonic milliseconds
    public HostState sample(OfferTerms terms, IdleRule rule, long now, boolean maintenance) {
        problem = "";
        if (!terms.whenIdle()) {
            last = null;
        }
        try {
            return new HostState(
                    terms.whenIdle() && !isIdle(rule, now), terms.notOnBattery() && sensors.onBattery(), maintenance);
        } catch (IOException e) {
            problem = e.toString();
            return new HostState(true, true, maintenance);
        }
    }

    /// Why the last sample failed; empty if it did not.
    public String problem() {
        return problem;
    }

    private boolean isIdle(IdleRule rule, long now) throws IOException {
        if (last == null) {
            last = new Sample(now, sensors.otherCpuMillis());
            idle = false;
            busySamples = 0;
            quietFrom = now;
        } else if (now - last.at() >= PERIOD.toMillis() / 2) {
            var sample = new Sample(now, sensors.otherCpuMillis());
            boolean busy = sample.cpuMillis() - last.cpuMillis() > rule.cpus() * (now - last.at());
            last = sample;
            busySamples = busy ? busySamples + 1 : 0;
            if (busySamples >= BUSY_SAMPLES) {
                idle = false;
                quietFrom = now + rule.quiet().toMillis();
            } else if (!busy && now >= quietFrom) {
                idle = true;
            }
        }
        return idle;
    }
}
