package network.mycelium.kubernetes.provider.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import network.mycelium.https.Exchange;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;

/// The parameters, the body and the response of one request.
final class ApiRequest {
    static final String JSON = "application/json";
    private static final int MAX_BODY = 3 << 20;
    private static final int USUAL_BODY = 1024;
    /// The response headers have to fit in 8 KiB.
    private static final int MAX_WARNING_CHARACTERS = 4096;
    private static final int MAX_WARNING = 512;
    private static final String WARNING_HEADER = "Warning: 299 - \"\"  ";

    private final Exchange exchange;
    private final Set<String> warnings = new HashSet<>();
    private int warningCharacters;
    private int status;

    ApiRequest(Exchange exchange) {
        this.exchange = exchange;
    }

    Exchange exchange() {
        return exchange;
    }

    /// Empty if it is absent.
    String parameter(String name) {
        try {
            return exchange.parameters(name).stream().findFirst().orElse("");
        } catch (IllegalArgumentException e) {
            throw StatusException.badRequest(e.getMessage());
        }
    }

    /// As in Kubernetes, every value but `false` and `0` is true.
    boolean flag(String name) {
        String value = parameter(name);
        return !exchange.parameters(name).isEmpty() && !value.equals("0") && !value.equalsIgnoreCase("false");
    }

    /// 0 if it is absent.
    long number(String name) {
        String value = parameter(name);
        try {
            return value.isEmpty() ? 0 : Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw StatusException.badRequest("%s: parsing \"%s\": invalid syntax".formatted(name, value));
        }
    }

    String header(String name) {
        return String.join(",", exchange.headers(name));
    }

    /// The `Content-Type` without parameters. JSON is the default.
    String mediaType() {
        String type = header("Content-Type").split(";", -1)[0].strip().toLowerCase(Locale.ROOT);
        return type.isEmpty() ? JSON : type;
    }

    byte[] body() throws IOException {
        InputStream in = exchange.body();
        byte[] body = in.readNBytes(MAX_BODY + 1);
        if (body.length > MAX_BODY) {
            // A client reads the response only once it has sent its request.
            in.skip(4L * MAX_BODY);
            throw StatusException.tooLarge("limit is " + MAX_BODY);
        }
        return body;
    }

    /// Adds a `Warning` header, once for each text. Clients print it, so it has only printable ASCII.
    void warn(String text) {
        if (warningCharacters > MAX_WARNING_CHARACTERS || !warnings.add(text)) {
            return;
        }
        String quoted = text.substring(0, Math.min(text.length(), MAX_WARNING))
                .replaceAll("[^ -~]", "?")
                .replaceAll("[\"\\\\]", "\\\\$0");
        warningCharacters += quoted.length() + WARNING_HEADER.length();
        exchange.addHeader(
                "Warning",
                "299 - \"" + (warningCharacters > MAX_WARNING_CHARACTERS ? "further warnings are omitted" : quoted)
                        + "\"");
    }

    void send(int code, JsonObject body) throws IOException {
        var text = new StringBuilder(USUAL_BODY);
        body.appendTo(text);
        send(code, JSON, text.append('\n').toString().getBytes(UTF_8));
    }

    void send(int code, String contentType, byte[] body) throws IOException {
        status = code;
        exchange.send(code, contentType, body);
    }

    OutputStream stream() throws IOException {
        status = 200;
        return exchange.stream(status, JSON);
    }

    /// The status that was sent; 0 before that, and for the streams of pods.
    int status() {
        return status;
    }
}
