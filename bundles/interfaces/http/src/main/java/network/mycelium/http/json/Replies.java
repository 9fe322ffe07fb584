package network.mycelium.http.json;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import network.mycelium.node.command.Json;

/// What is answered: JSON, and an error as a shell writes it with `--json`.
public final class Replies {
    private static final Logger LOG = System.getLogger(Replies.class.getName());

    private Replies() {}

    public static void json(HttpServletResponse response, int status, String json) {
        write(response, status, "application/json", json);
    }

    public static void error(HttpServletResponse response, int status, String message) {
        // The body of the request may be unread, so the connection ends; who is not told uses it again.
        response.setHeader("Connection", "close");
        json(response, status, Json.error(message));
    }

    /// Who has gone gets no answer.
    public static void write(HttpServletResponse response, int status, String type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        response.setStatus(status);
        response.setContentType(type);
        response.setContentLength(bytes.length);
        try {
            response.getOutputStream().write(bytes);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client did not read the response", e);
        }
    }
}
