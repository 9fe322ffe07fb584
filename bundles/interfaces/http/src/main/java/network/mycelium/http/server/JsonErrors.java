package network.mycelium.http.server;

import network.mycelium.node.command.Json;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// What goes wrong before or beside a servlet, as JSON like all other errors, and without what is within the node.
final class JsonErrors implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.getHeaders().put("X-Content-Type-Options", "nosniff");
        Content.Sink.write(response, true, Json.error(message(status)), callback);
        return true;
    }

    private static String message(int status) {
        return switch (status) {
            case HttpStatus.BAD_REQUEST_400 -> "Malformed request: invalid path, query or headers.";
            case HttpStatus.NOT_FOUND_404 ->
                "There is nothing here; `help` in a shell lists the commands, each under /api/v1/SCOPE/COMMAND.";
            case HttpStatus.PAYLOAD_TOO_LARGE_413 -> "The body is too large.";
            case HttpStatus.URI_TOO_LONG_414, HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431 ->
                "The request line and headers are larger than %d bytes.".formatted(WebServer.HEADER_BYTES);
            case HttpStatus.INTERNAL_SERVER_ERROR_500 -> "Internal error. See `node log`.";
            default -> HttpStatus.getMessage(status) + ".";
        };
    }
}
