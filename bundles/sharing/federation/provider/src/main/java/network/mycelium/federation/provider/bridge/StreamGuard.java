package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.UnavailableException;

/// Admits the streams of one agreement, and resets those that it no longer allows. Thread-safe.
final class StreamGuard {
    final Bandwidth in;
    final Bandwidth out;

    private final Map<Operation, OperationHandler> handlers;
    private final BridgeMetrics metrics;
    private final String name;
    private final Set<GuardedStream> inbound = new HashSet<>();
    private final Set<GuardedStream> outbound = new HashSet<>();
    private Optional<Grant> grant = Optional.empty();

    StreamGuard(Map<Operation, OperationHandler> handlers, BridgeMetrics metrics, String name) {
        this.handlers = handlers;
        this.metrics = metrics;
        this.name = name;
        this.in = new Bandwidth(metrics.bytes.with(name, "in"));
        this.out = new Bandwidth(metrics.bytes.with(name, "out"));
    }

    /// Counts the stream until it is closed or reset.
    ///
    /// @return the grant that allows it
    synchronized Grant admit(GuardedStream stream) throws IOException {
        if (grant.isEmpty() || stream.session.isEnded()) {
            throw new UnavailableException("the bridges have no session");
        }
        Optional<String> refusal = refusal(stream);
        if (refusal.isPresent()) {
            metrics.refusals.with("stream").add();
            throw new RefusedException(refusal.get());
        }
        Optional<String> obstacle = Optional.ofNullable(handlers.get(stream.operation))
                .filter(_ -> stream.inbound)
                .flatMap(OperationHandler::obstacle);
        if (obstacle.isPresent()) {
            throw new UnavailableException(obstacle.get());
        }
        Set<GuardedStream> open = stream.inbound ? inbound : outbound;
        int limit = grant.get().own().limits().streams();
        if (open.size() >= limit) {
            metrics.refusals.with("limit").add();
            throw new UnavailableException("the agreement's limit of %d streams is reached".formatted(limit));
        }
        open.add(stream);
        metrics.streams.with(name, stream.inbound ? "in" : "out").add();
        return grant.get();
    }

    private Optional<String> refusal(GuardedStream stream) {
        if (grant.isEmpty()) {
            return Optional.of("the agreement has stopped");
        }
        Operation operation = stream.operation;
        if (!grant.get().allows(operation)) {
            return Optional.of("the operation %s requires the level %s, and the agreement has %s"
                    .formatted(
                            operation.text(),
                            operation.level().text(),
                            grant.get().level().text()));
        }
        if (!stream.inbound) {
            return Optional.empty();
        }
        OperationHandler handler = handlers.get(operation);
        try {
            return handler == null
                    ? Optional.of("the bridge does not serve the operation " + operation.text())
                    : handler.refusal(grant.get(), stream.request);
        } catch (IllegalArgumentException e) {
            return Optional.of("invalid request: " + e.getMessage());
        }
    }

    synchronized void release(GuardedStream stream) {
        (stream.inbound ? inbound : outbound).remove(stream);
    }

    synchronized int open() {
        return inbound.size() + outbound.size();
    }

    /// @param next empty while the agreement allows nothing
    void apply(Optional<Grant> next) {
        synchronized (this) {
            if (next.equals(grant)) {
                return;
            }
            grant = next;
            next.map(now -> now.own().limits().bytesPerSecond()).ifPresent(limit -> {
                in.limit(limit);
                out.limit(limit);
            });
        }
        recheck();
    }

    void recheck() {
        reset(stream -> stream.session.isEnded() || refusal(stream).isPresent());
    }

    private void reset(Predicate<GuardedStream> which) {
        List<GuardedStream> doomed = new ArrayList<>();
        synchronized (this) {
            inbound.stream().filter(which).forEach(doomed::add);
            outbound.stream().filter(which).forEach(doomed::add);
        }
        doomed.forEach(GuardedStream::reset);
    }
}
