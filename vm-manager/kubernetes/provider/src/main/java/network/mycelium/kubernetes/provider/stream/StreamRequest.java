package network.mycelium.kubernetes.provider.stream;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import network.mycelium.https.Exchange;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.stream.WebSocket;
import network.mycelium.support.websocket.WebSocketCodec;

/// The query and the WebSocket handshake of a request. An invalid one is refused with BadRequest.
record StreamRequest(Exchange exchange) {
    /// Empty if it is absent.
    String text(String parameter) {
        return exchange.parameters(parameter).stream().findFirst().orElse("");
    }

    /// As in Kubernetes, every value but `false` and `0` is true.
    boolean flag(String parameter) {
        return !exchange.parameters(parameter).isEmpty()
                && !List.of("false", "0").contains(text(parameter).toLowerCase(Locale.ROOT));
    }

    OptionalLong number(String parameter, int least) {
        String text = text(parameter);
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < least) {
            throw StatusException.badRequest(
                    "invalid %s \"%s\": expected an integer of at least %d".formatted(parameter, text, least));
        }
        return OptionalLong.of(Long.parseLong(text));
    }

    /// Completes the handshake, with the first of the client's subprotocols that the server has.
    WebSocket upgrade(List<String> protocols) throws IOException {
        List<String> keys = exchange.headers("Sec-WebSocket-Key");
        if (!exchange.method().equals("GET")
                || tokens("Upgrade").stream().noneMatch("websocket"::equalsIgnoreCase)
                || !tokens("Sec-WebSocket-Version").contains("13")
                || keys.size() != 1) {
            throw StatusException.badRequest("this request requires a WebSocket: use kubectl 1.31 or newer");
        }
        Optional<String> protocol = tokens("Sec-WebSocket-Protocol").stream()
                .filter(protocols::contains)
                .findFirst();
        if (protocol.isEmpty()) {
            throw StatusException.badRequest("unsupported WebSocket subprotocol: expected one of " + protocols);
        }
        exchange.addHeader("Upgrade", "websocket");
        exchange.addHeader("Connection", "Upgrade");
        exchange.addHeader("Sec-WebSocket-Accept", WebSocketCodec.acceptance(keys.getFirst()));
        exchange.addHeader("Sec-WebSocket-Protocol", protocol.get());
        Exchange.Upgraded connection = exchange.upgrade();
        return new WebSocket(connection.in(), connection.out());
    }

    private List<String> tokens(String header) {
        return exchange.headers(header).stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .map(String::strip)
                .toList();
    }
}
