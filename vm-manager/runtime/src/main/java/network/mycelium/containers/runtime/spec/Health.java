package network.mycelium.containers.runtime.spec;

import java.time.Duration;
import java.util.List;

/// The health check of a container.
///
/// @param startPeriod failures do not count that long after a start, unless a check has succeeded before
/// @param interval from the end of a check to the next; in the start period at most a tenth of it, or 100 ms
/// @param timeout a check that takes longer has failed
/// @param failures that many in a row make it unhealthy; it is then restarted, if its [Restart] says so
/// @param successes that many in a row make it healthy
/// @param sparesStart whether a program that has never been healthy keeps running
public record Health(
        Check check,
        Duration startPeriod,
        Duration interval,
        Duration timeout,
        int failures,
        int successes,
        boolean sparesStart) {
    /// What is tried.
    public sealed interface Check {}

    /// Healthy: the command ends with 0 within the container.
    public record Command(List<String> command) implements Check {
        public Command {
            command = List.copyOf(command);
        }
    }

    /// Healthy: the port takes a connection.
    ///
    /// @param host the container's address, as this process reaches it
    public record Tcp(String host, int port) implements Check {}

    /// Healthy: any of the ports takes a connection.
    public record AnyTcp(String host, List<Integer> ports) implements Check {
        public AnyTcp {
            ports = List.copyOf(ports);
        }
    }

    /// Healthy: a GET is answered with a status of 200 to 399.
    public record Http(String host, int port, String path) implements Check {}

    public Health {
        if (interval.isNegative() || interval.isZero() || timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("A health check requires an interval and a timeout above 0");
        }
        if (startPeriod.isNegative() || failures < 1 || successes < 1) {
            throw new IllegalArgumentException(
                    "A health check requires thresholds of at least 1 and a start period that is not negative");
        }
    }

    public Health(Check check, Duration startPeriod, Duration interval, Duration timeout, int failures, int successes) {
        this(check, startPeriod, interval, timeout, failures, successes, false);
    }

    /// Each 5 s, 2 s to answer in, three failures, one success, 30 s to start in.
    public static Health of(Check check) {
        return new Health(check, Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofSeconds(2), 3, 1);
    }
}
