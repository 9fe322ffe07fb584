package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.https.Exchange;
import network.mycelium.https.HttpsServers;
import network.mycelium.https.TokenGrant;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.BodyReader;
import network.mycelium.kubernetes.core.schema.OpenApi;
import network.mycelium.kubernetes.core.store.CachedStore;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;

/// Authenticates, authorizes and routes the requests of the Kubernetes API. Thread-safe.
public final class ApiServer implements HttpsServers.Handler {
    private static final Logger LOG = System.getLogger(ApiServer.class.getName());
    private static final int MAX_WATCHES = 512;
    /// Each may hold a body of 3 MiB and its tree. Further writes wait.
    private static final int MAX_WRITES = 16;
    private static final int WRITE_WAIT_SECONDS = 60;
    private static final Set<String> PROBES = Set.of("/healthz", "/livez", "/readyz");

    private final Backend backend;
    private final BodyReader bodies;
    private final InstantSource clock;
    private final Semaphore watches = new Semaphore(MAX_WATCHES);
    private final Semaphore writes = new Semaphore(MAX_WRITES, true);
    private final Labelled<Counter> requests;

    /// The parts that come and go. Each method throws the status ServiceUnavailable while its part is absent.
    public interface Backend {
        CachedStore store();

        ObjectApi api();

        PodStreams streams();

        WriteAudit audit();
    }

    public ApiServer(Backend backend, BodyReader bodies, InstantSource clock, Metrics metrics) {
        this.backend = backend;
        this.bodies = bodies;
        this.clock = clock;
        requests = metrics.counter(
                "mycelium_kubernetes_requests_total", "Requests to the Kubernetes API.", "method", "code");
        metrics.gauge("mycelium_kubernetes_watches", "Open watches.", this::watches);
    }

    /// The number of open watches.
    public int watches() {
        return MAX_WATCHES - watches.availablePermits();
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        var request = new ApiRequest(exchange);
        try {
            dispatch(request);
        } catch (StatusException e) {
            if (e.code() == 429) {
                exchange.addHeader("Retry-After", "1");
            }
            request.send(e.code(), e.status());
        } catch (RuntimeException e) {
            if (request.status() != 0) {
                throw e;
            }
            LOG.log(Level.WARNING, "a request to the Kubernetes API failed", e);
            request.send(
                    500,
                    new StatusException(500, "InternalError", "Internal error occurred: see the node's log").status());
        } finally {
            boolean known = Set.of("GET", "POST", "PUT", "PATCH", "DELETE").contains(exchange.method());
            requests.with(
                            known ? exchange.method() : "other",
                            request.status() == 0 ? "stream" : Integer.toString(request.status()))
                    .add();
        }
    }

    private void dispatch(ApiRequest request) throws IOException {
        Exchange exchange = request.exchange();
        String path = exchange.path().length() > 1 && exchange.path().endsWith("/")
                ? exchange.path().substring(0, exchange.path().length() - 1)
                : exchange.path();
        boolean isGet = exchange.method().equals("GET");
        boolean anonymous = request.header("Authorization").isEmpty();
        if (isGet && (anonymous || exchange.grant().isPresent()) && servePublic(request, path)) {
            return;
        }
        TokenGrant grant = exchange.grant().orElseThrow(() -> new StatusException(401, "Unauthorized", "Unauthorized"));
        if (isGet && serveDocument(request, path)) {
            return;
        }
        if (path.equals("/apis/" + Discovery.AUTHORIZATION + "/" + Discovery.REVIEWS)
                && exchange.method().equals("POST")) {
            request.send(
                    201,
                    Authorization.review(
                            grant,
                            bodies.read(request.mediaType(), request.body(), FieldValidation.IGNORE, request::warn)));
            return;
        }
        ResourcePath route = ResourcePath.parse(path);
        String verb = verb(request, route);
        Authorization.require(grant, verb, route);
        serve(request, verb, route);
    }

    private boolean servePublic(ApiRequest request, String path) throws IOException {
        if (path.equals("/version")) {
            request.send(200, Discovery.version());
        } else if (PROBES.contains(path)) {
            if (!path.equals("/livez")) {
                backend.api();
                backend.store().sync();
            }
            request.send(200, "text/plain; charset=utf-8", "ok".getBytes(UTF_8));
        }
        return request.status() != 0;
    }

    private static boolean serveDocument(ApiRequest request, String path) throws IOException {
        String accept = request.header("Accept");
        if (path.startsWith("/openapi/")) {
            OpenApi.Document document = OpenApi.at(path, accept).orElseThrow(StatusException::unknownResource);
            request.send(200, document.contentType(), document.content());
        } else if ((path.equals("/api") || path.equals("/apis")) && accept.contains(Discovery.AGGREGATED)) {
            request.send(
                    200,
                    Discovery.AGGREGATED,
                    Discovery.aggregated(path.equals("/api")).toBytes());
        } else if (path.equals(Discovery.CUSTOM_RESOURCES) && !request.flag("watch")) {
            request.send(200, Discovery.noCustomResources());
        } else if (path.chars().filter(c -> c == '/').count() <= 3) {
            Optional<JsonObject> document = Discovery.at(path);
            if (document.isPresent()) {
                request.send(200, document.get());
            }
        }
        return request.status() != 0;
    }

    private static String verb(ApiRequest request, ResourcePath route) {
        String method = request.exchange().method();
        boolean collection = route.name().isEmpty();
        boolean allNamespaces = route.kind().isNamespaced() && route.namespace().isEmpty();
        String verb;
        if (route.isStream()) {
            boolean isLog = route.subresource().equals("log");
            verb = method.equals("GET") && isLog
                    ? "get"
                    : !isLog && (method.equals("GET") || method.equals("POST")) ? "create" : "";
        } else if (method.equals("GET")) {
            verb = request.flag("watch") && collection ? "watch" : collection ? "list" : "get";
        } else {
            verb = switch (method) {
                case "POST" -> collection && !allNamespaces ? "create" : "";
                case "PUT" -> collection ? "" : "update";
                case "PATCH" -> collection ? "" : "patch";
                case "DELETE" ->
                    !collection
                            ? route.subresource().isEmpty() ? "delete" : ""
                            : allNamespaces || route.kind() == Kind.NAMESPACE ? "" : "deletecollection";
                default -> "";
            };
        }
        if (verb.isEmpty()) {
            throw StatusException.methodNotAllowed("the server does not allow this method on the requested resource");
        }
        return verb;
    }

    private void serve(ApiRequest request, String verb, ResourcePath route) throws IOException {
        var reads = new ReadRequests(backend.store(), clock);
        if (route.isStream()) {
            backend.streams().serve(route.subresource(), reads.require(request, route), request.exchange());
            return;
        }
        switch (verb) {
            case "get" -> reads.get(request, route);
            case "list" -> reads.list(request, route);
            case "watch" -> watch(reads, request, route);
            default -> write(new WriteRequests(backend.api(), reads, bodies, backend.audit()), request, verb, route);
        }
    }

    private void watch(ReadRequests reads, ApiRequest request, ResourcePath route) throws IOException {
        acquire(watches, 0, "watches");
        try {
            new WatchStream(reads, request, route).serve();
        } finally {
            watches.release();
        }
    }

    private void write(WriteRequests handler, ApiRequest request, String verb, ResourcePath route) throws IOException {
        acquire(writes, WRITE_WAIT_SECONDS, "writes");
        try {
            switch (verb) {
                case "create" -> handler.create(request, route);
                case "update" -> handler.update(request, route);
                case "patch" -> handler.patch(request, route);
                case "delete" -> handler.delete(request, route);
                default -> handler.deleteCollection(request, route);
            }
        } finally {
            writes.release();
        }
    }

    private static void acquire(Semaphore slots, int seconds, String what) throws InterruptedIOException {
        try {
            if (!slots.tryAcquire(seconds, TimeUnit.SECONDS)) {
                throw new StatusException(
                        429, "TooManyRequests", "too many concurrent %s; try again later".formatted(what));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The server is stopping.");
        }
    }
}
