package network.mycelium.http.command;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.http.access.Caller;
import network.mycelium.http.access.Token;
import network.mycelium.http.command.CommandRoutes.Route;
import network.mycelium.http.json.Replies;
import network.mycelium.http.server.ClientWatch;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.Limits;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.ServiceMissingException;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands of this node under `/api/v1/SCOPE/COMMAND`: GET for those that only look, with their words and options
/// in the query; POST with a JSON body for the others. They answer what they answer in a shell with `--json`.
@Component(
        service = Servlet.class,
        property = {"osgi.http.whiteboard.servlet.pattern=/api/v1/*", "osgi.http.whiteboard.servlet.name=commands"})
public final class ApiServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    /// What a command may take that only looks, and one that does something.
    static final Limits READING = new Limits(Duration.ofSeconds(30), 4 << 20);

    static final Limits CHANGING = new Limits(Duration.ofMinutes(10), 4 << 20);
    private static final int AT_ONCE = 8;
    private static final int AT_ONCE_PER_TOKEN = 4;

    private final transient CommandRunner runner;
    private final transient CommandRoutes routes = new CommandRoutes();
    private final transient CallerSlots slots = new CallerSlots(AT_ONCE, AT_ONCE_PER_TOKEN, 0);

    @Activate
    public ApiServlet(@Reference CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = Optional.ofNullable(request.getPathInfo()).orElse("/");
        Optional<Route> found = routes.find(runner.commands(), path);
        if (found.isEmpty()) {
            Replies.error(
                    response,
                    HttpServletResponse.SC_NOT_FOUND,
                    "There is no %s here; `help` in a shell lists the commands, each under /api/v1/SCOPE/COMMAND."
                            .formatted(request.getRequestURI()));
            return;
        }
        Route route = found.get();
        String method = route.reads() ? "GET" : "POST";
        boolean head = route.reads() && request.getMethod().equals("HEAD");
        if (!route.isOffered()) {
            Replies.error(
                    response,
                    HttpServletResponse.SC_FORBIDDEN,
                    "%s can be run in the node's own shell only.".formatted(route.name()));
        } else if (!head && !request.getMethod().equals(method)) {
            response.setHeader("Allow", route.reads() ? "GET, HEAD" : method);
            Replies.error(
                    response,
                    HttpServletResponse.SC_METHOD_NOT_ALLOWED,
                    "%s requires the method %s.".formatted(route.name(), method));
        } else {
            call(route, request, response);
        }
    }

    private void call(Route route, HttpServletRequest request, HttpServletResponse response) throws IOException {
        Token token = Caller.of(request);
        if (!token.allows(route.access())) {
            Replies.error(response, HttpServletResponse.SC_FORBIDDEN, token.refusal(route.name(), route.access()));
            return;
        }
        if (route.command().usesKey() && !token.signs()) {
            Replies.error(
                    response,
                    HttpServletResponse.SC_FORBIDDEN,
                    "%s uses the key of this node: it requires a token created with --operator."
                            .formatted(route.name()));
            return;
        }
        Optional<CallerSlots.Slot> slot = slots.take(token.id(), false);
        if (slot.isEmpty()) {
            response.setHeader("Retry-After", "1");
            Replies.error(
                    response,
                    429,
                    "Too many concurrent commands: the limit is %d per token and %d in total. Retry later."
                            .formatted(AT_ONCE_PER_TOKEN, AT_ONCE));
            return;
        }
        try (var held = slot.get()) {
            List<String> words = route.reads()
                    ? CommandRoutes.fromQuery(route, request.getParameterMap())
                    : CommandRoutes.fromBody(route, Bodies.json(request, route.bodyLimit()));
            var caller =
                    new CommandRunner.Caller(token.name(), "http token " + token.id(), token.access(), token.signs());
            Answer answer;
            var client = new ClientWatch(request);
            try (client) {
                answer = runner.run(
                        CommandRoutes.scoped(words, token.namespaces()), caller, route.reads() ? READING : CHANGING);
            }
            if (client.hasSpoken()) {
                response.setHeader("Connection", "close");
            }
            answer(response, answer);
        } catch (UsageException e) {
            Replies.error(response, HttpServletResponse.SC_BAD_REQUEST, e.getMessage());
        } catch (Bodies.Refused e) {
            Replies.error(response, e.status(), e.getMessage());
        }
    }

    private static void answer(HttpServletResponse response, Answer answer) throws IOException {
        int status = switch (answer.end()) {
            case TOO_LARGE -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
            case OUT_OF_TIME -> HttpServletResponse.SC_GATEWAY_TIMEOUT;
            case BY_ITSELF ->
                switch (answer.exit()) {
                    case 0 -> HttpServletResponse.SC_OK;
                    case UsageException.EXIT -> HttpServletResponse.SC_BAD_REQUEST;
                    case ServiceMissingException.EXIT -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
                    default -> 422;
                };
        };
        if (status == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
            response.setHeader("Retry-After", "1");
        }
        // What is found to be wrong is data, too, such as that of `node health`.
        Replies.json(response, status, body(answer));
    }

    private static String body(Answer answer) {
        return json(answer.output().isEmpty() ? answer.error() : answer.output());
    }

    /// Most commands answer JSON. What prints bit by bit answers a list if each line is JSON, or else its text.
    private static String json(String output) {
        if (JsonText.isValue(output)) {
            return output;
        }
        List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
        return !lines.isEmpty() && lines.stream().allMatch(JsonText::isValue)
                ? "[" + String.join(",", lines) + "]"
                : Json.write(Map.of("text", output));
    }
}
