package network.mycelium.ipfs.gateway.rpc;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.WebServer;

/// Serves the RPC API of Kubo's command line at `/api/v0`. Every client may add, read and remove all content, so it
/// listens only on this host, accepts only POST, and refuses cross-origin requests of browsers.
///
/// Errors have Kubo's format. The JDK's server has no trailers, so an error in a stream of values is one more value,
/// and an error in a stream of bytes ends it early. Thread-safe.
public final class Rpc implements WebServer.Handler {
    private static final Set<String> HERE = Set.of("127.0.0.1", "localhost", "[::1]");

    private final RpcNode node;
    private final Map<String, Command> commands = new HashMap<>();

    public Rpc(RpcNode node, List<Endpoint> further) {
        this.node = node;
        commands.put("add", new AddCommand(node.content()));
        commands.put("refs", new RefsCommand(node.content()));
        commands.putAll(new FileCommands(node.content()).all());
        commands.putAll(new BlockCommands(node).all());
        commands.putAll(new DagCommands(node).all());
        commands.putAll(new PinCommands(node).all());
        commands.putAll(new NodeCommands(node).all());
        further.forEach(endpoint -> commands.put(endpoint.path(), endpoint.command()));
    }

    @Override
    public void handle(HttpRequest request) throws IOException {
        if (!request.method().equals("POST")) {
            if (request.method().equals("OPTIONS")) {
                request.set("Allow", "OPTIONS, POST").answer(204, 0);
                return;
            }
            throw new HttpException(405, "405 - Method Not Allowed", Map.of("Allow", "OPTIONS, POST"));
        }
        if (!isAllowed(request)) {
            throw new HttpException(403, "403 - Forbidden");
        }
        List<String> names = request.names();
        Optional<Command> command =
                names.size() > 2 && names.get(0).equals("api") && names.get(1).equals("v0")
                        ? Optional.ofNullable(commands.get(String.join("/", names.subList(2, names.size()))))
                        : Optional.empty();
        run(request, command.orElseThrow(() -> new HttpException(404, "404 page not found")));
    }

    /// A browser says for which page it asks, and only pages of this very address may. One that does not say it is not
    /// trusted (as ipfs/go-ipfs-cmds decides).
    private static boolean isAllowed(HttpRequest request) {
        Optional<String> origin = request.header("Origin");
        Optional<String> referer = request.header("Referer");
        if (origin.isEmpty() && referer.isEmpty()) {
            String agent = request.header("User-Agent").orElse("");
            return !agent.startsWith("Mozilla") || agent.contains("Electron");
        }
        int port = request.port();
        return origin.map(text -> isOurs(text, port)).orElse(true)
                && referer.map(text -> isOurs(text, port)).orElse(true);
    }

    private static boolean isOurs(String page, int port) {
        try {
            URI uri = URI.create(page);
            return ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                    && uri.getHost() != null
                    && HERE.contains(uri.getHost())
                    && uri.getPort() == port;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void run(HttpRequest request, Command command) throws IOException {
        var call = new Call(request, node.names(), node.patience());
        try {
            command.run(call);
            call.finish();
        } catch (IOException | IllegalArgumentException e) {
            boolean isClients = e instanceof HttpException refused && refused.status() == 400;
            String message = Optional.ofNullable(e.getMessage()).orElse(e.toString());
            var error = Json.of("Message", message, "Code", isClients ? 1 : 0, "Type", "error");
            if (call.hasValues()) {
                call.emit(error);
            } else if (request.isAnswered()) {
                throw new IOException(message, e);
            } else {
                request.answer(isClients ? 400 : 500, "application/json", DagJson.encode(error));
            }
            request.drain();
        }
    }
}
