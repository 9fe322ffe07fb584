package network.mycelium.telemetry.provider.series;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.core.promql.QueryEngine;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.AppendResult;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;

/// Connects the stores, the protocol and the query engine of a node. It starts no thread.
final class SeriesNode implements TimeSeries, AutoCloseable {
    /// Each query can hold tens of megabytes.
    private static final int PARALLEL_QUERIES = 4;

    final Metrics metrics = new Metrics();
    final LocalSeries local;
    final Replication replication;

    private final Members members;
    private final MemberRights rights;
    private final SeriesProtocol protocol;
    private final QueryLimits limits;
    private final QueryEngine engine;
    private final Runnable full;
    private final AutoCloseable handler;
    private final Labelled<Counter> queries;
    /// Rules over this node's own series do not wait behind queries that wait for the network.
    private final Map<QueryScope, Semaphore> slots = Map.of(
            QueryScope.NODE, new Semaphore(PARALLEL_QUERIES, true),
            QueryScope.NETWORK, new Semaphore(PARALLEL_QUERIES, true));

    record Settings(SeriesStore.Limits store, QueryLimits queries) {}

    /// @param full called when [#flush] should run soon
    SeriesNode(
            Host host,
            NetworkIdentity identity,
            Members members,
            Stores stores,
            Settings settings,
            InstantSource clock,
            Runnable full) {
        this.members = members;
        this.full = full;
        limits = settings.queries;
        engine = new QueryEngine(limits);
        rights = new MemberRights(identity);
        protocol = new SeriesProtocol(host);
        local = new LocalSeries(
                stores, settings.store, clock, ThreadLocalRandom.current().nextLong(), metrics);
        replication = new Replication(members, rights, protocol, local, clock, metrics);
        queries = metrics.counter("mycelium_telemetry_queries_total", "Queries that this node has run.", "outcome");
        metrics.gauge(
                "mycelium_telemetry_series",
                "Active series of this node.",
                () -> local.own.usage().series());
        metrics.gauge(
                "mycelium_telemetry_storage_bytes",
                "Disk space of this node's series and of the replicas.",
                () -> local.own.usage().bytes() + local.replicas.usage().bytes());
        handler = host.handle(Members.PROTOCOL, protocol.server(local, rights::mayRead));
    }

    @Override
    public AppendResult append(List<Sample> samples) {
        String node = members.self().name();
        return record(samples.stream()
                .map(sample -> sample.labels().get(Labels.NODE).isEmpty()
                        ? new Sample(sample.labels().with(Labels.NODE, node), sample.time(), sample.value())
                        : sample)
                .toList());
    }

    @Override
    public AppendResult record(List<Sample> samples) {
        AppendResult result = local.append(samples);
        if (local.own.isFull() && local.own.failure().isEmpty()) {
            full.run();
        }
        return result;
    }

    @Override
    public void sync() {
        try {
            local.own.sync();
        } catch (StorageException e) {
            throw new IllegalStateException("The samples cannot be written: " + e.getMessage(), e);
        }
    }

    /// Writes the own samples and the replicas to the disk.
    void flush() {
        try {
            local.own.sync();
        } finally {
            local.replicas.sync();
        }
    }

    @Override
    public QueryResult query(String expression, long time, QueryScope scope) {
        return run(scope, false, (source, expired) -> engine.instant(source, expression, time, expired));
    }

    @Override
    public QueryResult queryRange(String expression, long start, long end, long step, QueryScope scope) {
        return run(scope, false, (source, expired) -> engine.range(source, expression, start, end, step, expired));
    }

    @Override
    public QueryResult find(List<LabelMatcher> matchers, long start, long end, QueryScope scope) {
        return run(scope, true, (source, _) -> {
            List<Series> found = source.select(matchers, start, end).stream()
                    .map(SeriesSource.Selected::read)
                    .toList();
            return new QueryResult(QueryResult.Type.MATRIX, found, "", List.of(), List.of());
        });
    }

    private QueryResult run(
            QueryScope scope, boolean labelsOnly, BiFunction<SeriesSource, BooleanSupplier, QueryResult> query) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limits.timeoutMillis());
        String outcome = "error";
        try {
            acquire(slots.get(scope));
            try {
                List<Members.Peer> others = scope == QueryScope.NODE ? List.of() : members.all();
                var source = new NetworkSource(local, protocol, rights, members.self(), others, labelsOnly);
                QueryResult result = source.complete(query.apply(source, () -> System.nanoTime() - deadline > 0));
                outcome = result.missing().isEmpty() ? "complete" : "partial";
                return result;
            } finally {
                slots.get(scope).release();
            }
        } finally {
            queries.with(outcome).add(1);
        }
    }

    private void acquire(Semaphore slot) {
        try {
            if (!slot.tryAcquire(limits.timeoutMillis(), TimeUnit.MILLISECONDS)) {
                throw new QueryException(
                        QueryException.Kind.TIMEOUT,
                        "The node runs its limit of %d queries at once, and none ended in time. Retry later."
                                .formatted(PARALLEL_QUERIES));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new QueryException(QueryException.Kind.TIMEOUT, "The query was interrupted.", e);
        }
    }

    @Override
    public AutoCloseable listen(Consumer<List<Sample>> listener) {
        return local.listen(listener);
    }

    @Override
    public void close() throws Exception {
        handler.close();
        flush();
    }
}
