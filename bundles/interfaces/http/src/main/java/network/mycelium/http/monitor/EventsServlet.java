package network.mycelium.http.monitor;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.http.access.Caller;
import network.mycelium.http.access.Token;
import network.mycelium.http.access.Tokens;
import network.mycelium.http.json.ReadOnlyServlet;
import network.mycelium.http.json.Replies;
import network.mycelium.http.monitor.EventLog.Entry;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.command.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// `/api/v1/events`: what changes on this node, as server-sent events ([HTML,
/// 9.2](https://html.spec.whatwg.org/multipage/server-sent-events.html)). An id is that of this start of the component,
/// and a number; a client resumes with `Last-Event-ID`. Where events were missed, by a restart or because
/// their reader was slow, there is an event `lost` in their place.
@Component(
        service = Servlet.class,
        property = {"osgi.http.whiteboard.servlet.pattern=/api/v1/events", "osgi.http.whiteboard.servlet.name=events"})
public final class EventsServlet extends ReadOnlyServlet {
    private static final Logger LOG = System.getLogger(EventsServlet.class.getName());
    private static final long serialVersionUID = 1;
    /// More often than a connection may be idle. So soon a stream ends whose token holds no more.
    static final Duration HEARTBEAT = Duration.ofSeconds(10);

    private static final Duration HEALTH = Duration.ofSeconds(5);
    static final int READERS = 32;
    static final int READERS_PER_TOKEN = 8;

    private final transient EventLog log;
    private final transient Tokens tokens;
    private final transient CallerSlots slots = new CallerSlots(READERS, READERS_PER_TOKEN, 0);

    private final transient HealthNews health;

    @Activate
    public EventsServlet(@Reference EventLog log, @Reference Tokens tokens, @Reference Health health) {
        this(log, tokens, health, HEALTH);
    }

    EventsServlet(EventLog log, Tokens tokens, Health health, Duration period) {
        this.log = log;
        this.tokens = tokens;
        this.health = new HealthNews(health, log, () -> slots.inUse() > 0, period);
    }

    @Deactivate
    void close() {
        health.close();
    }

    @Override
    protected void doHead(HttpServletRequest request, HttpServletResponse response) {
        begin(response);
    }

    private static void begin(HttpServletResponse response) {
        response.setContentType("text/event-stream");
        response.setCharacterEncoding("UTF-8");
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        Token token = Caller.of(request);
        Optional<CallerSlots.Slot> slot = slots.take(token.id(), false);
        if (slot.isEmpty()) {
            response.setHeader("Retry-After", "10");
            Replies.error(
                    response,
                    429,
                    "Too many event streams: the limit is %d per token and %d in total. Close one."
                            .formatted(READERS_PER_TOKEN, READERS));
            return;
        }
        try (var held = slot.get()) {
            begin(response);
            send(request, response, token);
        } catch (IOException e) {
            LOG.log(Level.INFO, "closed the event stream of {0}: {1}", token.name(), e.getMessage());
        } catch (InterruptedException e) {
            // The server stops.
            Thread.currentThread().interrupt();
        }
    }

    private void send(HttpServletRequest request, HttpServletResponse response, Token token)
            throws IOException, InterruptedException {
        String[] given = request.getParameterValues("kind");
        Set<String> kinds = given == null ? Set.of() : new HashSet<>(Arrays.asList(given));
        var text = new StringBuilder();
        long at = begin(text, request.getHeader("Last-Event-ID"));
        while (true) {
            // Without data it is no event, but a keepalive with the position to resume from.
            id(text, at).append('\n');
            OutputStream out = response.getOutputStream();
            out.write(text.toString().getBytes(StandardCharsets.UTF_8));
            out.flush();
            text.setLength(0);
            List<Entry> next = log.after(at, HEARTBEAT);
            if (!tokens.holds(token)) {
                return;
            }
            if (!next.isEmpty() && next.getFirst().number() > at + 1) {
                lost(text, next.getFirst().number() - 1);
            }
            for (Entry entry : next) {
                if (kinds.isEmpty() || kinds.contains(entry.kind())) {
                    event(text, entry);
                }
                at = entry.number();
            }
        }
    }

    /// @param id the last that the reader has, or null
    /// @return number of the event after which to resume
    private long begin(StringBuilder text, String id) {
        if (id == null) {
            return log.last();
        }
        String[] parts = id.split("-", 2);
        if (parts.length == 2 && parts[0].equals(log.start()) && parts[1].matches("[0-9]{1,18}")) {
            return Math.min(Long.parseLong(parts[1]), log.last());
        }
        lost(text, 0);
        return 0;
    }

    private void lost(StringBuilder text, long number) {
        event(
                text,
                new Entry(
                        number,
                        "lost",
                        Json.error("Earlier events are no longer available. Query the current state again.")));
    }

    private void event(StringBuilder text, Entry entry) {
        id(text, entry.number())
                .append("event: ")
                .append(entry.kind())
                .append("\ndata: ")
                .append(entry.json())
                .append("\n\n");
    }

    private StringBuilder id(StringBuilder text, long number) {
        return text.append("id: ")
                .append(log.start())
                .append('-')
                .append(number)
                .append('\n');
    }
}
