package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.kubernetes.core.object.StatusException;

/// Serves one request for the log of a container.
final class LogStream {
    private final StreamRequest request;
    private final LogOptions options;
    private long remaining;
    private OutputStream response;

    /// @throws StatusException if the query is invalid
    LogStream(StreamRequest request, PodContainer container, Instant now) {
        this.request = request;
        if (request.flag("timestamps")) {
            throw StatusException.badRequest(
                    "timestamps are not supported: Mycelium does not record the time of each line");
        }
        // The runs of a restarted container share one log.
        boolean previous = request.flag("previous");
        if (previous && container.status().number("restartCount") == 0) {
            throw StatusException.badRequest("previous terminated %s not found".formatted(container));
        }
        remaining = request.number("limitBytes", 1).orElse(Long.MAX_VALUE);
        options = new LogOptions(
                Math.clamp(request.number("tailLines", 0).orElse(-1), -1, Integer.MAX_VALUE),
                since(request, now),
                request.flag("follow") && !previous);
    }

    private static Optional<Instant> since(StreamRequest request, Instant now) {
        OptionalLong seconds = request.number("sinceSeconds", 1);
        String time = request.text("sinceTime");
        if (seconds.isPresent()) {
            if (!time.isEmpty()) {
                throw StatusException.badRequest("at most one of sinceTime or sinceSeconds may be specified");
            }
            return Optional.of(now.minusSeconds(Math.min(seconds.getAsLong(), now.getEpochSecond())));
        }
        try {
            return time.isEmpty()
                    ? Optional.empty()
                    : Optional.of(OffsetDateTime.parse(time).toInstant());
        } catch (DateTimeParseException e) {
            throw StatusException.badRequest("invalid sinceTime \"%s\": expected an RFC 3339 time".formatted(time));
        }
    }

    void serve(ReplicaHandle replica) throws IOException, InterruptedException {
        if (options.follow()) {
            // The server notices that a client has left only once the response has started.
            start();
        }
        try {
            replica.logs(options, new SinkStream(this::write));
        } catch (IOException e) {
            if (response == null) {
                throw StatusException.unavailable(
                        "cannot read the log of %s: %s".formatted(replica.name(), e.getMessage()));
            }
            if (remaining > 0) {
                throw e;
            }
        }
        start();
    }

    private OutputStream start() throws IOException {
        if (response == null) {
            response = request.exchange().stream(200, "text/plain");
        }
        return response;
    }

    private void write(byte[] bytes, int offset, int length) throws IOException {
        int count = (int) Math.min(length, remaining);
        start().write(bytes, offset, count);
        remaining -= count;
        if (remaining == 0) {
            throw new IOException("The client has all the bytes that it requested");
        }
    }
}
