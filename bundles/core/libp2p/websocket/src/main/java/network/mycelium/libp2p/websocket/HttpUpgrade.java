package network.mycelium.libp2p.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import network.mycelium.support.websocket.WebSocketCodec;

/// The opening handshake of RFC 6455, section 4. It negotiates no extension and no subprotocol.
final class HttpUpgrade {
    static final int MAX_HEAD = 8192;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");
    private static final String UPGRADE = "Upgrade: websocket\r\nConnection: Upgrade\r\n";
    private static final int END_OF_HEAD = 0x0d0a0d0a;

    /// @param headers by lowercase name; repeated ones are joined with commas
    record Head(String firstLine, Map<String, String> headers) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        private boolean lists(String name, String token) {
            return Arrays.stream(header(name).split(",")).map(String::strip).anyMatch(token::equalsIgnoreCase);
        }

        private boolean upgrades() {
            return lists("upgrade", "websocket") && lists("connection", "upgrade");
        }
    }

    private HttpUpgrade() {}

    /// The client's side.
    static void request(InputStream in, OutputStream out, String authority, Random random) throws IOException {
        byte[] nonce = new byte[16];
        random.nextBytes(nonce);
        String key = Base64.getEncoder().encodeToString(nonce);
        send(
                out,
                "GET / HTTP/1.1\r\nHost: " + authority + "\r\n" + UPGRADE + "Sec-WebSocket-Key: " + key
                        + "\r\nSec-WebSocket-Version: 13\r\n\r\n");
        Head response = read(in);
        if (!(response.firstLine() + " ").startsWith("HTTP/1.1 101 ")) {
            String status = response.firstLine().replaceAll("[^ -~]", "?");
            throw new ProtocolException(("the server responded \"%.80s\" instead of switching to WebSocket; check that"
                            + " the node runs, and that the proxy forwards the headers Upgrade and Connection")
                    .formatted(status));
        }
        if (!response.upgrades()
                || !response.header("sec-websocket-accept").equals(WebSocketCodec.acceptance(key))
                || !response.header("sec-websocket-extensions").isEmpty()) {
            throw new ProtocolException("the server's WebSocket handshake is invalid");
        }
    }

    /// The server's side. It accepts any path, so that a proxy need not rewrite it.
    ///
    /// @return the request
    static Head respond(InputStream in, OutputStream out) throws IOException {
        Head request = read(in);
        String key = request.header("sec-websocket-key");
        if (!request.firstLine().startsWith("GET ")
                || !request.firstLine().endsWith(" HTTP/1.1")
                || !request.upgrades()
                || !request.header("sec-websocket-version").equals("13")
                || !KEY.matcher(key).matches()) {
            String body = "This port accepts only WebSocket connections of libp2p peers.\n";
            send(
                    out,
                    "HTTP/1.1 426 Upgrade Required\r\nUpgrade: websocket\r\nConnection: Upgrade, close\r\n"
                            + "Sec-WebSocket-Version: 13\r\nContent-Type: text/plain\r\nContent-Length: "
                            + body.length() + "\r\n\r\n" + body);
            throw new ProtocolException("the request is not a WebSocket handshake");
        }
        send(
                out,
                "HTTP/1.1 101 Switching Protocols\r\n" + UPGRADE + "Sec-WebSocket-Accept: "
                        + WebSocketCodec.acceptance(key) + "\r\n\r\n");
        return request;
    }

    private static void send(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Reads no byte beyond the head.
    private static Head read(InputStream in) throws IOException {
        var text = new StringBuilder();
        for (int last = 0; last != END_OF_HEAD; ) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection ended during the WebSocket handshake");
            }
            if (text.isEmpty() && (next < 'A' || next > 'Z')) {
                throw new ProtocolException("the other side does not speak plain HTTP");
            }
            if (text.length() == MAX_HEAD) {
                throw new ProtocolException("the HTTP headers exceed " + MAX_HEAD + " bytes");
            }
            text.append((char) next);
            last = last << 8 | next;
        }
        String[] lines = text.toString().split("\r\n");
        Map<String, String> headers = new HashMap<>();
        for (int i = 1; i < lines.length; i++) {
            String[] field = lines[i].split(":", 2);
            if (field.length == 2) {
                headers.merge(field[0].toLowerCase(Locale.ROOT), field[1].strip(), (one, more) -> one + "," + more);
            }
        }
        return new Head(lines[0], headers);
    }
}
