package network.mycelium.telemetry.provider.series;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.core.series.Selection;
import network.mycelium.telemetry.core.series.SeriesSource;
import network.mycelium.telemetry.core.wire.SeriesResponse;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;

/// The data of one query. It asks all living members at once, and takes the series of the others from replicas.
final class NetworkSource implements SeriesSource {
    private static final Logger LOG = System.getLogger(NetworkSource.class.getName());
    private static final int PARALLEL_REQUESTS = 32;

    private final LocalSeries local;
    private final SeriesProtocol protocol;
    private final MemberRights rights;
    private final Members.Peer self;
    private final boolean labelsOnly;
    private final List<Members.Peer> living = new ArrayList<>();
    /// Names by peer ID. A member that has failed once is not asked again in this query.
    private final Map<String, String> down = new TreeMap<>();

    private final Set<String> warnings = new TreeSet<>();
    private final Set<String> missing = new TreeSet<>();

    /// @param members whose series the query reads besides this node's
    NetworkSource(
            LocalSeries local,
            SeriesProtocol protocol,
            MemberRights rights,
            Members.Peer self,
            List<Members.Peer> members,
            boolean labelsOnly) {
        this.local = local;
        this.protocol = protocol;
        this.rights = rights;
        this.self = self;
        this.labelsOnly = labelsOnly;
        for (Members.Peer member : members) {
            if (!member.alive()) {
                down.put(member.id().toString(), member.name());
            } else if (!member.id().equals(self.id())) {
                living.add(member);
            }
        }
    }

    @Override
    public List<Selected> select(List<LabelMatcher> matchers, long from, long to) {
        // A member that fails during a round is down in the next, in which a replica can answer for it.
        while (true) {
            var selection = new Selection(from, to, labelsOnly);
            Consumer<String> warn = warning -> warn(self, warning);
            local.select(matchers, selection, warn);
            Set<String> absent = Set.copyOf(down.keySet());
            Set<String> replicated = new HashSet<>();
            if (!living.isEmpty() || !down.isEmpty()) {
                replicated.addAll(local.selectReplicas(matchers, selection, absent, warn));
            }
            askAll(matchers, selection, absent, replicated);
            if (down.size() == absent.size()) {
                down.forEach((id, name) -> {
                    if (replicated.contains(id)) {
                        warnings.add(name + " does not answer. Its series come from a replica.");
                    } else {
                        missing.add(name);
                    }
                });
                return selection.series();
            }
        }
    }

    private void askAll(List<LabelMatcher> matchers, Selection selection, Set<String> absent, Set<String> replicated) {
        List<Members.Peer> asked = List.copyOf(living);
        if (asked.isEmpty()) {
            return;
        }
        List<Callable<Void>> requests = new ArrayList<>();
        for (Members.Peer member : asked) {
            requests.add(() -> {
                try {
                    SeriesResponse response = protocol.select(member.id(), matchers, selection, absent);
                    take(member, response, new LabelFilter(matchers), selection, replicated);
                } catch (IOException e) {
                    failed(member, e);
                }
                return null;
            });
        }
        var threads = Thread.ofVirtual().name("telemetry-select").factory();
        try (ExecutorService executor = Executors.newFixedThreadPool(PARALLEL_REQUESTS, threads)) {
            for (Future<Void> request : executor.invokeAll(requests)) {
                request.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new QueryException(QueryException.Kind.TIMEOUT, "The query was interrupted.", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof QueryException refusal ? refusal : new IllegalStateException(e.getCause());
        }
    }

    private synchronized void take(
            Members.Peer member,
            SeriesResponse response,
            LabelFilter filter,
            Selection selection,
            Set<String> replicated)
            throws IOException {
        // A member with low access cannot fail the queries of others.
        boolean trusted = rights.isTrusted(member.id());
        if (response.getLimit() && trusted) {
            throw new QueryException(QueryException.Kind.LIMIT, "On " + member.name() + ": " + response.getError());
        }
        if (!response.getError().isEmpty()) {
            throw new IOException(response.getError());
        }
        for (ByteString segment : response.getSegmentsList()) {
            rights.chunks(member, segment).stream()
                    .filter(chunk -> filter.test(chunk.labels()))
                    .forEach(selection::add);
        }
        response.getWarningsList().stream().limit(10).forEach(warning -> warn(member, warning));
        if (trusted) {
            replicated.addAll(response.getReplicasOfList());
        }
    }

    private synchronized void failed(Members.Peer member, IOException cause) {
        LOG.log(Level.DEBUG, "{0} did not answer a query: {1}", member.name(), cause.toString());
        living.remove(member);
        down.put(member.id().toString(), member.name());
    }

    private void warn(Members.Peer member, String warning) {
        warnings.add("On %s, %s.".formatted(member.name(), warning));
    }

    /// Adds what this source knows about gaps in the data.
    QueryResult complete(QueryResult result) {
        List<String> all =
                Stream.concat(result.warnings().stream(), warnings.stream()).toList();
        return new QueryResult(result.type(), result.series(), result.text(), all, List.copyOf(missing));
    }
}
