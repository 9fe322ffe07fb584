package network.mycelium.kubernetes.provider.server;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import network.mycelium.https.Exchange;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.stream.WebSocket;
import network.mycelium.support.websocket.WebSocketCodec;

/// The WebSocket of a watch, which some client libraries prefer to the plain stream. Each event is one text message.
final class WatchSocket implements Closeable {
    private static final Logger LOG = System.getLogger(WatchSocket.class.getName());

    private final WebSocket socket;
    private final Thread watcher = Thread.currentThread();
    private boolean closed;

    /// Upgrades the connection. The calling thread is interrupted when the client closes it.
    WatchSocket(ApiRequest request) throws IOException {
        String key = request.header("Sec-WebSocket-Key");
        if (!request.header("Upgrade").equalsIgnoreCase("websocket") || key.isEmpty()) {
            throw StatusException.badRequest("a watch can be upgraded only to a WebSocket");
        }
        Exchange exchange = request.exchange();
        exchange.addHeader("Connection", "Upgrade");
        exchange.addHeader("Upgrade", "websocket");
        exchange.addHeader("Sec-WebSocket-Accept", WebSocketCodec.acceptance(key));
        Exchange.Upgraded upgraded = exchange.upgrade();
        socket = new WebSocket(upgraded.in(), upgraded.out());
        // It ends with the connection, which the listener closes after the request.
        Thread.ofVirtual().name("kubernetes watch socket").start(this::answerPings);
    }

    private void answerPings() {
        try {
            while (socket.next()) {
                LOG.log(Level.DEBUG, "ignored a message from a watcher");
            }
            socket.close(WebSocketCodec.NORMAL_CLOSURE);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a watcher has gone: {0}", e.toString());
        }
        synchronized (this) {
            if (!closed) {
                watcher.interrupt();
            }
        }
    }

    void send(String event) throws IOException {
        socket.sendText(event);
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            closed = true;
        }
        socket.close(WebSocketCodec.NORMAL_CLOSURE);
    }
}
