package network.mycelium.telemetry.provider.stream;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamInfo;
import network.mycelium.telemetry.stream.StreamOptions;
import network.mycelium.telemetry.stream.StreamReader;
import network.mycelium.telemetry.stream.Streams;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Implements [Streams], and offers their protocol.
@Component(immediate = true)
public final class StreamService implements Streams, MetricSource, HealthCheck {
    final LocalStreams local;

    private final Host host;
    private final NetworkIdentity identity;
    private final StreamMetrics metrics = new StreamMetrics();
    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();
    private final AutoCloseable offer;
    private volatile boolean stopped;

    @Activate
    public StreamService(@Reference Host host, @Reference NetworkIdentity identity, @Reference Stores stores) {
        this(host, identity, stores, InstantSource.system());
    }

    StreamService(Host host, NetworkIdentity identity, Stores stores, InstantSource clock) {
        this.host = host;
        this.identity = identity;
        local = new LocalStreams(stores, clock);
        var server = new StreamServer(local, identity, metrics);
        metrics.all.gauge(
                "mycelium_stream_readers",
                "Open stream readers of this node, and those of members that read from it.",
                () -> readers.size() + server.readers());
        offer = host.handle(StreamProtocol.ID, server);
    }

    @Deactivate
    void deactivate() throws Exception {
        stopped = true;
        try (offer) {
            readers.forEach(Reader::close);
            local.close();
        }
    }

    @Override
    public void configure(String name, StreamOptions options) {
        local.configure(name, options);
    }

    @Override
    public long publish(String name, List<byte[]> payloads) {
        long bytes = checkedSize(payloads);
        try {
            long offset = local.getOrCreate(name).publish(payloads);
            metrics.published.add(payloads.size());
            metrics.publishedBytes.add(bytes);
            return offset;
        } catch (StreamException e) {
            metrics.failures.add(e.kind() == Kind.STORAGE ? payloads.size() : 0);
            throw e;
        }
    }

    private static long checkedSize(List<byte[]> payloads) {
        if (payloads.isEmpty()) {
            throw new StreamException(Kind.INVALID, "There is no message to publish.");
        }
        long bytes = 0;
        for (byte[] payload : payloads) {
            if (payload.length > MAX_PAYLOAD) {
                throw new StreamException(
                        Kind.LIMIT, "A message exceeds the limit of %d KiB.".formatted(MAX_PAYLOAD >> 10));
            }
            bytes += payload.length;
        }
        if (bytes > MAX_BATCH_BYTES || payloads.size() > MAX_BATCH_MESSAGES) {
            throw new StreamException(
                    Kind.LIMIT,
                    "The batch exceeds the limit of %d messages or %d KiB. Split it."
                            .formatted(MAX_BATCH_MESSAGES, MAX_BATCH_BYTES >> 10));
        }
        return bytes;
    }

    @Override
    public StreamReader read(String node, String name, long offset) {
        LocalStreams.checkName(name);
        StreamSource source = source(node);
        try {
            var reader = new Reader(source, name, source.seek(name, offset));
            readers.add(reader);
            return reader;
        } catch (StreamException e) {
            source.close();
            throw e;
        }
    }

    @Override
    public List<StreamInfo> list(String node) {
        try (StreamSource source = source(node)) {
            return source.list();
        }
    }

    private StreamSource source(String node) {
        if (!node.equals(LOCAL)) {
            Member member = member(node);
            if (!member.peer().equals(host.id())) {
                return new StreamClient(host, member.peer(), member.name());
            }
        }
        return new StreamSource.Local(local, metrics);
    }

    private Member member(String node) {
        try {
            return identity.named(node);
        } catch (IllegalArgumentException e) {
            throw new StreamException(Kind.NOT_FOUND, e.getMessage(), e);
        }
    }

    @Override
    public void remove(String name) {
        local.remove(name);
    }

    @Override
    public List<Metric> read() {
        return metrics.all.read();
    }

    @Override
    public String name() {
        return "streams";
    }

    @Override
    public Finding look() {
        List<Problem> problems = new ArrayList<>();
        if (!local.catalogProblem().isEmpty()) {
            problems.add(new Problem(
                    "Streams are unavailable, because " + local.catalogProblem(),
                    "Check the disk. If the store is damaged, remove it with `storage remove`, and run `stream set`"
                            + " with each stream's options. The messages remain."));
        }
        for (StreamLog stream : local.known()) {
            if (!stream.problem().isEmpty()) {
                problems.add(new Problem(
                        "The storage of the stream %s failed. %s".formatted(stream.name, stream.problem()),
                        "Free disk space and publish again, or run `stream remove %s`.".formatted(stream.name)));
            }
        }
        return new Finding(local.known().size() + " in use", problems);
    }

    private final class Reader implements StreamReader {
        private final StreamSource source;
        private final String name;
        private long offset;
        private volatile boolean closed;

        Reader(StreamSource source, String name, long offset) {
            this.source = source;
            this.name = name;
            this.offset = offset;
        }

        @Override
        public long offset() {
            return offset;
        }

        @Override
        public StreamBatch next(Duration timeout) throws InterruptedException {
            checkUsable();
            try {
                StreamBatch batch = source.read(name, offset, StreamProtocol.limited(timeout));
                offset = batch.next();
                return batch;
            } catch (StreamException e) {
                // Closing and interrupting look like a broken connection.
                checkUsable();
                throw e;
            }
        }

        private void checkUsable() throws InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (stopped || closed) {
                throw new StreamException(
                        Kind.CLOSED, stopped ? "The component telemetry has stopped." : "The reader is closed.");
            }
        }

        @Override
        public void close() {
            closed = true;
            readers.remove(this);
            source.close();
        }
    }
}
