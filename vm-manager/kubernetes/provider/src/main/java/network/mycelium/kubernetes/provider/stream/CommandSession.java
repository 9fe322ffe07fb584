package network.mycelium.kubernetes.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.stream.WebSocket;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.support.websocket.WebSocketCodec;

/// One exec or attach over a WebSocket. The first byte of each message is its channel.
final class CommandSession {
    static final List<String> PROTOCOLS = List.of("v5.channel.k8s.io", "v4.channel.k8s.io");

    private static final Logger LOG = System.getLogger(CommandSession.class.getName());
    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int STATUS = 3;
    private static final int RESIZE = 4;
    private static final int CLOSE_CHANNEL = 255;
    private static final int MAX_RESIZE = 256;
    private static final int CHUNK = 16 << 10;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Channels wanted;
    private final WebSocket socket;
    private final InputPipe input = new InputPipe();
    private final ClientTerminal terminal = new ClientTerminal();
    private final Thread worker = Thread.currentThread();
    private boolean finished;

    /// The channels that the client requested.
    record Channels(boolean stdin, boolean stdout, boolean stderr, boolean tty) {
        static Channels of(StreamRequest request) {
            var channels = new Channels(
                    request.flag("stdin"), request.flag("stdout"), request.flag("stderr"), request.flag("tty"));
            if (!channels.stdin && !channels.stdout && !channels.stderr) {
                throw StatusException.badRequest("you must specify at least 1 of stdin, stdout, stderr");
            }
            return channels;
        }
    }

    /// What runs in the session. An interrupt ends it.
    interface Program {
        /// @return the exit code
        int run(InputStream in, OutputStream out, OutputStream error, ReplicaHandle.Terminal terminal)
                throws IOException, InterruptedException;
    }

    CommandSession(Channels wanted, WebSocket socket) {
        this.wanted = wanted;
        this.socket = socket;
    }

    /// Call it on the thread that created the session.
    ///
    /// @param outcomes receives how the program ended, before the client learns it
    void run(Program program, Consumer<String> outcomes) throws IOException, InterruptedException {
        if (!wanted.stdin()) {
            input.close();
        }
        Thread reader = Thread.ofVirtual().name("kubernetes-exec").start(this::read);
        try {
            send(STATUS, execute(program, outcomes).toBytes());
            socket.close(WebSocketCodec.NORMAL_CLOSURE);
            // Closing a connection with unread input resets it, and the client could lose the status.
            reader.join(CLOSE_TIMEOUT);
        } finally {
            reader.interrupt();
        }
    }

    private JsonObject execute(Program program, Consumer<String> outcomes) throws InterruptedException {
        String outcome = "cancelled";
        try {
            // Clients take an empty message as the sign that the session is ready.
            send(wanted.stdout() ? STDOUT : wanted.stderr() ? STDERR : STATUS, new byte[0]);
            if (wanted.tty()) {
                terminal.awaitSize();
            }
            int code = program.run(input, output(STDOUT, wanted.stdout()), output(STDERR, wanted.stderr()), terminal);
            outcome = "exit " + code;
            return exitStatus(code);
        } catch (IOException e) {
            outcome = "failed";
            return new StatusException(500, "InternalError", "Internal error occurred: " + e.getMessage()).status();
        } finally {
            finish();
            outcomes.accept(outcome);
        }
    }

    private static JsonObject exitStatus(int code) {
        JsonObject status = object("metadata", JsonObject.EMPTY, "status", code == 0 ? "Success" : "Failure");
        if (code == 0) {
            return status;
        }
        return status.with("message", "command terminated with non-zero exit code: exit code " + code)
                .with("reason", "NonZeroExitCode")
                .with("details", object("causes", List.of(object("reason", "ExitCode", "message", "" + code))));
    }

    private OutputStream output(int channel, boolean isWanted) {
        byte[] prefix = {(byte) channel};
        return isWanted
                ? new SinkStream((bytes, offset, length) -> socket.send(prefix, bytes, offset, length))
                : OutputStream.nullOutputStream();
    }

    private void send(int channel, byte[] bytes) throws IOException {
        socket.send(new byte[] {(byte) channel}, bytes, 0, bytes.length);
    }

    private void read() {
        try {
            socket.close(readMessages());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client of an exec has disconnected: {0}", e.getMessage());
        } finally {
            cancel();
        }
    }

    /// @return the code of the close frame
    private int readMessages() throws IOException {
        byte[] chunk = new byte[CHUNK];
        InputStream message = socket.message();
        try {
            while (socket.next()) {
                int channel = message.read();
                if (channel == STDIN) {
                    for (int count; (count = message.read(chunk)) > 0; ) {
                        input.feed(chunk, count, socket);
                    }
                } else if (channel == RESIZE) {
                    resize(new String(message.readNBytes(MAX_RESIZE), UTF_8));
                } else if (channel == CLOSE_CHANNEL && message.read() == STDIN) {
                    input.close();
                }
            }
            return WebSocketCodec.NORMAL_CLOSURE;
        } catch (ProtocolException e) {
            LOG.log(Level.DEBUG, "an exec ends: {0}", e.getMessage());
            return WebSocketCodec.PROTOCOL_ERROR;
        }
    }

    private void resize(String json) throws ProtocolException {
        JsonObject size;
        try {
            size = JsonObject.parse(json);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("The client sent an invalid terminal size");
        }
        // Go reads these names in any letter case, and clients differ.
        terminal.resize(
                Math.max(size.number("Width"), size.number("width")),
                Math.max(size.number("Height"), size.number("height")));
    }

    /// The input stays open until then, so that the program does not take a truncated input for the whole.
    private synchronized void cancel() {
        if (!finished) {
            worker.interrupt();
        }
    }

    private synchronized void finish() {
        finished = true;
        input.close();
    }

    /// The size of the client's terminal.
    private static final class ClientTerminal implements ReplicaHandle.Terminal {
        private static final String TYPE = "xterm";
        private static final int MAX_SIZE = 0xffff;
        private static final long FIRST_SIZE_MILLIS = 1_000;

        private Screen screen = new Screen(TYPE, 80, 24);
        private boolean reported;
        private Consumer<Screen> receiver = _ -> {};

        synchronized void resize(long columns, long rows) {
            reported = true;
            notifyAll();
            if (columns > 0 && rows > 0) {
                screen = new Screen(TYPE, Math.clamp(columns, 1, MAX_SIZE), Math.clamp(rows, 1, MAX_SIZE));
                receiver.accept(screen);
            }
        }

        /// Programs read the size when they start. A client sends it at once, or never.
        synchronized void awaitSize() throws InterruptedException {
            long deadline = System.nanoTime() + FIRST_SIZE_MILLIS * 1_000_000;
            for (long left; !reported && (left = (deadline - System.nanoTime()) / 1_000_000) > 0; ) {
                wait(left);
            }
        }

        @Override
        public synchronized Screen screen() {
            return screen;
        }

        @Override
        public synchronized void onResize(Consumer<Screen> next) {
            receiver = next;
        }
    }
}
