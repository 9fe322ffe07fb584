package network.mycelium.telemetry.series;

import java.util.List;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// Stores this node's series, and queries those of the network. A thread-safe service, with or without a network.
///
/// ```java
/// series.append(List.of(new Sample(Labels.of("__name__", "door_open"), now, 1)));
/// QueryResult open = series.query("sum(door_open)", now, QueryScope.NETWORK);
/// ```
@ProviderType
public interface TimeSeries {
    /// Stores samples, and adds the label `node` to those that lack it. They reach the disk within a minute.
    /// A sample must be newer than the last one of its series. A refused sample does not affect the others.
    AppendResult append(List<Sample> samples);

    /// As [#append], but adds no label. This suits results about the whole network, which any member may compute next.
    AppendResult record(List<Sample> samples);

    /// Waits until all stored samples are on the disk.
    ///
    /// @throws IllegalStateException if the disk is full or has failed
    void sync();

    /// Evaluates a PromQL expression at one time.
    ///
    /// @throws QueryException if the query is invalid or reaches a limit
    QueryResult query(String expression, long time, QueryScope scope);

    /// Evaluates a PromQL expression at `start`, and then every `step` milliseconds up to `end`.
    ///
    /// @throws QueryException if the query is invalid or reaches a limit
    QueryResult queryRange(String expression, long start, long end, long step, QueryScope scope);

    /// Finds the series that satisfy all matchers and have samples near a period. The result is a matrix whose series
    /// are empty.
    ///
    /// @throws QueryException if a matcher is invalid, or the selection reaches a limit
    QueryResult find(List<LabelMatcher> matchers, long start, long end, QueryScope scope);

    /// Passes each batch of stored samples to a listener, stale markers included. The calls come one at a time from the
    /// appending threads, and must neither block nor append.
    ///
    /// @return closing it removes the listener
    AutoCloseable listen(Consumer<List<Sample>> listener);
}
