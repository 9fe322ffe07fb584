package network.mycelium.telemetry.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.command.Json;
import network.mycelium.telemetry.core.stream.LineBatches;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamMessage;
import network.mycelium.telemetry.stream.StreamReader;
import network.mycelium.telemetry.stream.Streams;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Serves `/api/v1/streams/NAME`: GET reads server-sent events, and POST publishes.
@Component(
        service = Servlet.class,
        property = {
            "osgi.http.whiteboard.servlet.pattern=/api/v1/streams/*",
            "osgi.http.whiteboard.servlet.name=streams"
        })
public final class StreamServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final Logger LOG = System.getLogger(StreamServlet.class.getName());
    /// Only a write shows that a client has gone.
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(10);
    private static final int READERS = 32;
    private static final int READERS_PER_TOKEN = 8;

    private final transient Streams streams;
    private final transient CallerSlots readers = new CallerSlots(READERS, READERS_PER_TOKEN, 0);
    /// The bytes of the request bodies in memory.
    private final Semaphore bodies = new Semaphore(4 * Streams.MAX_BATCH_BYTES, true);

    @Activate
    public StreamServlet(@Reference Streams streams) {
        this.streams = streams;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) {
        try {
            serve(request, response);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client left during a request", e);
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
    }

    private void serve(HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        String name = Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1);
        try {
            LocalStreams.checkName(name);
            switch (request.getMethod()) {
                case "GET", "HEAD" -> follow(name, request, response);
                case "POST" -> publish(name, request, response);
                default -> {
                    response.setHeader("Allow", "GET, HEAD, POST");
                    refuse(response, 405, "A stream takes the methods GET, HEAD and POST.");
                }
            }
        } catch (StreamException e) {
            int status = switch (e.kind()) {
                case INVALID -> 400;
                case DENIED -> 403;
                case NOT_FOUND -> 404;
                case LIMIT -> request.getMethod().equals("POST") ? 413 : 429;
                case OUT_OF_RANGE -> 416;
                case UNREACHABLE, CLOSED -> 503;
                case STORAGE -> 507;
            };
            refuse(response, status, e.getMessage());
        }
    }

    private static void refuse(HttpServletResponse response, int status, String reason) throws IOException {
        // The body may be unread.
        response.setHeader("Connection", "close");
        response.setStatus(status);
        reply(response, Json.error(reason));
    }

    private static void reply(HttpServletResponse response, String json) throws IOException {
        response.setContentType("application/json");
        response.getOutputStream().write(json.getBytes(UTF_8));
    }

    /// The servlet's own parameters would consume a body that curl sends as a form.
    private static Map<String, String> query(HttpServletRequest request, String... known) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair :
                Objects.requireNonNullElse(request.getQueryString(), "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty() && !List.of(known).contains(parts[0])) {
                throw new StreamException(
                        Kind.INVALID,
                        "Unknown parameter \"%.40s\": expected %s.".formatted(parts[0], String.join(" or ", known)));
            }
            try {
                parameters.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
            } catch (IllegalArgumentException e) {
                throw new StreamException(Kind.INVALID, "The parameter %s is not URL-encoded.".formatted(parts[0]), e);
            }
        }
        return parameters;
    }

    private void publish(String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        boolean lines = switch (query(request, "lines").getOrDefault("lines", "false")) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw new StreamException(Kind.INVALID, "Invalid lines: expected true or false.");
        };
        int limit = lines ? Streams.MAX_BATCH_BYTES : Streams.MAX_PAYLOAD;
        long length = request.getContentLengthLong();
        checkBody(length, limit);
        int reserved = length < 0 ? limit : (int) length;
        if (!bodies.tryAcquire(reserved, QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            response.setHeader("Retry-After", "1");
            refuse(response, 429, "Too many messages wait for the disk. Retry later.");
            return;
        }
        try {
            byte[] body = request.getInputStream().readNBytes(limit + 1);
            checkBody(body.length, limit);
            List<byte[]> payloads = lines ? lines(body) : List.of(body);
            reply(response, Json.write(StreamEvents.published(name, streams.publish(name, payloads), payloads.size())));
        } finally {
            bodies.release(reserved);
        }
    }

    private static void checkBody(long length, int limit) {
        if (length > limit) {
            throw new StreamException(Kind.LIMIT, "The body exceeds the limit of %d KiB.".formatted(limit >> 10));
        }
    }

    /// Stops once there are too many to publish.
    private static List<byte[]> lines(byte[] body) throws IOException {
        var batches = new LineBatches(new ByteArrayInputStream(body));
        List<byte[]> lines = new ArrayList<>();
        boolean more = true;
        while (more && lines.size() <= Streams.MAX_BATCH_MESSAGES) {
            more = lines.addAll(batches.next());
        }
        return lines;
    }

    private void follow(String name, HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        Map<String, String> query = query(request, "from", "node");
        long offset = Optional.ofNullable(request.getHeader("Last-Event-ID"))
                .filter(id -> !id.isEmpty())
                .map(StreamServlet::after)
                .orElse(StreamEvents.offset(query.getOrDefault("from", "first")));
        Optional<CallerSlots.Slot> slot = readers.take(request.getRemoteUser(), false);
        if (slot.isEmpty()) {
            response.setHeader("Retry-After", "10");
            throw new StreamException(
                    Kind.LIMIT,
                    "Too many stream readers: the limit is %d per token and %d in total. Close one."
                            .formatted(READERS_PER_TOKEN, READERS));
        }
        try (var _ = slot.get();
                StreamReader reader = streams.read(query.getOrDefault("node", Streams.LOCAL), name, offset)) {
            response.setContentType("text/event-stream;charset=utf-8");
            if (request.getMethod().equals("GET")) {
                send(reader, request, new BufferedWriter(new OutputStreamWriter(response.getOutputStream(), UTF_8)));
            }
        }
    }

    private static long after(String id) {
        if (!id.matches("[0-9]{1,18}")) {
            throw new StreamException(
                    Kind.INVALID, "Invalid Last-Event-ID \"%.40s\": expected an offset.".formatted(id));
        }
        return Long.parseLong(id) + 1;
    }

    private static void send(StreamReader reader, HttpServletRequest request, Writer out)
            throws IOException, InterruptedException {
        var reconnecting = new ReconnectingReader(reader, note -> LOG.log(Level.DEBUG, "{0}", note));
        var batch = new StreamBatch(reader.offset(), 0, List.of(), reader.offset());
        try {
            // A token that is revoked or expires loses its role.
            while (request.isUserInRole(Access.READ_ONLY.text())) {
                write(batch, out);
                out.flush();
                batch = reconnecting.next(HEARTBEAT);
            }
        } catch (StreamException e) {
            out.write("event: failed\ndata: " + Json.error(e.getMessage()) + "\n\n");
            out.flush();
        }
    }

    private static void write(StreamBatch batch, Writer out) throws IOException {
        if (batch.missed() > 0) {
            out.write("id: " + (batch.from() + batch.missed() - 1) + "\nevent: missed\ndata: "
                    + Json.write(StreamEvents.gap(batch)) + "\n\n");
        } else if (batch.messages().isEmpty()) {
            // Without data this is no event, but a heartbeat with the position to resume from.
            out.write("id: " + (batch.from() - 1) + "\n\n");
        }
        for (StreamMessage message : batch.messages()) {
            out.write("id: " + message.offset() + "\ndata: " + Json.write(StreamEvents.data(message)) + "\n\n");
        }
    }
}
