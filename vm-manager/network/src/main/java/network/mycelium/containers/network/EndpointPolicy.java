package network.mycelium.containers.network;

import java.time.Duration;

/// How connections to a service find their replica.
///
/// @param selection which replicas come into question
/// @param balance which of these takes the next connection
/// @param failover what happens when it cannot
/// @param retries how often it is tried again after nobody could be reached
/// @param retryDelay how long to wait before that; a change of the replicas ends the wait
/// @param healthInterval how often replicas in use are tried
/// @param blueGreen whether only replicas of one revision serve: the newest of which there are enough
/// @param proxyProtocol whether containers are told the client's address, by the PROXY protocol, version 2
public record EndpointPolicy(
        Selection selection,
        Balance balance,
        Failover failover,
        int retries,
        Duration retryDelay,
        Duration healthInterval,
        boolean blueGreen,
        boolean proxyProtocol) {
    /// Those nearest, the least busy of them; three more tries, a second apart; health every five seconds.
    public static final EndpointPolicy DEFAULT = new EndpointPolicy(
            Selection.LATENCY_BASED,
            Balance.LEAST_CONNECTIONS,
            Failover.GRACEFUL,
            3,
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            false,
            false);

    /// Which replicas come into question.
    public enum Selection {
        /// All that serve.
        ROUND_ROBIN,
        /// Those on this node; without any, those that answer about as fast as the fastest.
        LATENCY_BASED,
        /// Those that have about the fewest connections for what their nodes have left.
        LOAD_BASED,
        /// Those that take the port's operation, such as the one that takes writes.
        OPERATION_SPECIFIC
    }

    /// Which of the selected replicas takes the next connection.
    public enum Balance {
        ROUND_ROBIN,
        WEIGHTED_ROUND_ROBIN,
        LEAST_CONNECTIONS,
        LATENCY_BASED
    }

    /// What happens when a replica cannot be reached, or is lost.
    public enum Failover {
        /// The next one is tried at once. Connections to a replica that stops serving are reset, so that clients
        /// come back and find another.
        IMMEDIATE,
        /// The next one is tried at once. Connections to a replica that stops serving may end by themselves.
        GRACEFUL,
        /// The same one is tried again first, for what has its state in one replica.
        WAIT_AND_RETRY
    }

    public EndpointPolicy {
        if (retries < 0
                || retries > 100
                || retryDelay.isNegative()
                || retryDelay.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException(
                    "Invalid retry policy: expected at most 100 retries, at most a minute apart; got %d, %s apart"
                            .formatted(retries, retryDelay));
        }
        if (healthInterval.compareTo(Duration.ofMillis(100)) < 0) {
            throw new IllegalArgumentException(
                    "The health check interval must be at least 100 ms, not " + healthInterval);
        }
    }

    public EndpointPolicy with(Selection other, Balance another) {
        return new EndpointPolicy(
                other, another, failover, retries, retryDelay, healthInterval, blueGreen, proxyProtocol);
    }

    public EndpointPolicy with(Failover other) {
        return new EndpointPolicy(
                selection, balance, other, retries, retryDelay, healthInterval, blueGreen, proxyProtocol);
    }

    public EndpointPolicy retrying(int times, Duration delay) {
        return new EndpointPolicy(selection, balance, failover, times, delay, healthInterval, blueGreen, proxyProtocol);
    }

    public EndpointPolicy blueGreen(boolean on) {
        return new EndpointPolicy(selection, balance, failover, retries, retryDelay, healthInterval, on, proxyProtocol);
    }

    public EndpointPolicy proxyProtocol(boolean on) {
        return new EndpointPolicy(selection, balance, failover, retries, retryDelay, healthInterval, blueGreen, on);
    }
}
