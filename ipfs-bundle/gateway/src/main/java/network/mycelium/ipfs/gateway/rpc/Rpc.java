package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.WebServer;

/// Serves Kubo's RPC API at `/api/v0`. Every client that [RpcAccess] admits may add, read and remove all content.
///
/// Errors have Kubo's format. The JDK's server has no trailers, so an error after the status cuts the connection, which
/// every client notices. A stream of values first gets the error as its last value. Thread-safe.
public final class Rpc implements WebServer.Handler {
    private final RpcNode node;
    private final RpcAccess access;
    private final Map<String, Endpoint> endpoints = new TreeMap<>();

    /// Serves the built-in commands and the further ones, which replace those of the same path.
    public Rpc(RpcNode node, RpcAccess access, MfsTarget files, List<Endpoint> further) {
        this.node = node;
        this.access = access;
        Stream.of(
                        List.of(new AddCommand(node.content(), files).endpoint()),
                        new RefsCommands(node).all(),
                        new FileRpc(node.content()).all(),
                        new BlockCommands(node).all(),
                        new DagCommands(node).all(),
                        new PinCommands(node).all(),
                        new NodeCommands(node).all(),
                        further)
                .flatMap(List::stream)
                .forEach(endpoint -> endpoints.put(endpoint.path(), endpoint));
    }

    Collection<Endpoint> endpoints() {
        return endpoints.values();
    }

    @Override
    public void handle(HttpRequest request) throws IOException {
        access.share(request);
        if (request.method().equals("OPTIONS")) {
            request.set("Allow", "OPTIONS, POST").answer(204, 0);
            return;
        }
        if (!request.method().equals("POST")) {
            throw new HttpException(405, "405 - Method Not Allowed", Map.of("Allow", "OPTIONS, POST"));
        }
        access.checkOrigin(request);
        String path = String.join("/", request.names());
        // Kubo's command line asks for the version without its token.
        if (!path.equals("api/v0/version")) {
            access.checkToken(request);
        }
        Endpoint endpoint = path.startsWith("api/v0/") ? endpoints.get(path.substring("api/v0/".length())) : null;
        if (endpoint == null) {
            throw new HttpException(404, "404 page not found");
        }
        run(request, endpoint);
    }

    private void run(HttpRequest request, Endpoint endpoint) throws IOException {
        Call call = null;
        try {
            call = new Call(
                    request, Options.of(endpoint, request.rawQuery().orElse("")), node.names(), node.patience());
            endpoint.command().run(call);
            call.finish();
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
            boolean isClients = cause instanceof HttpException refused && refused.status() == 400;
            String message = Optional.ofNullable(cause.getMessage()).orElse(cause.toString());
            var error = Json.of("Message", message, "Code", isClients ? 1 : 0, "Type", "error");
            boolean isLate = request.isAnswered();
            if (!isLate) {
                request.answer(isClients ? 400 : 500, "application/json", DagJson.encode(error));
            } else if (call != null && call.hasValues()) {
                call.emit(error);
            }
            request.drain();
            if (isLate) {
                throw new IOException(message, e);
            }
        }
    }
}
