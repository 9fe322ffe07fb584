package network.mycelium.kubernetes.provider.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.node.Fakes;
import network.mycelium.node.login.LoginPlace.Screen;

/// A replica whose programs are processes in a directory of the test, and whose ports are those of the test.
final class LocalReplica {
    final List<LogOptions> logRequests = new CopyOnWriteArrayList<>();
    final BlockingQueue<String> newLines = new LinkedBlockingQueue<>();
    final List<Process> processes = new CopyOnWriteArrayList<>();
    final List<Screen> screens = new CopyOnWriteArrayList<>();
    /// The ports of the test's servers, by the ports of the replica.
    volatile Map<Integer, Integer> ports = Map.of();

    private final Path directory;

    LocalReplica(Path directory) {
        this.directory = directory;
    }

    ReplicaHandle handle(String selector) {
        return Fakes.of(
                ReplicaHandle.class,
                Map.of(
                        "name", _ -> selector,
                        "logs", given -> logs(selector, (LogOptions) given.get(0), (OutputStream) given.get(1)),
                        "exec",
                                given -> exec(
                                        (List<?>) given.get(0),
                                        (InputStream) given.get(1),
                                        (OutputStream) given.get(2),
                                        given.get(3)),
                        "attach",
                                given -> exec(
                                        List.of("head", "-n", "1"),
                                        (InputStream) given.get(0),
                                        (OutputStream) given.get(1),
                                        given.get(1)),
                        "forward",
                                given -> forward((Integer) given.get(0), (InputStream) given.get(1), (OutputStream)
                                        given.get(2))));
    }

    private Object logs(String selector, LogOptions options, OutputStream out) throws Exception {
        logRequests.add(options);
        out.write(("log of " + selector + "\n").getBytes(UTF_8));
        while (options.follow()) {
            out.write(newLines.take().getBytes(UTF_8));
        }
        return null;
    }

    private int exec(List<?> command, InputStream in, OutputStream out, Object last) throws Exception {
        if (last instanceof ReplicaHandle.Terminal terminal) {
            terminal.onResize(screens::add);
            screens.add(terminal.screen());
        }
        Process process = new ProcessBuilder(
                        command.stream().map(String::valueOf).toList())
                .directory(directory.toFile())
                .start();
        processes.add(process);
        Thread input = copy(in, process.getOutputStream(), process.getOutputStream());
        try {
            Thread output = copy(process.getInputStream(), out, () -> {});
            Thread errors = copy(process.getErrorStream(), last instanceof OutputStream error ? error : out, () -> {});
            int code = process.waitFor();
            output.join();
            errors.join();
            return code;
        } finally {
            process.destroyForcibly();
            input.interrupt();
        }
    }

    private Object forward(int port, InputStream in, OutputStream out) throws IOException {
        if (!ports.containsKey(port)) {
            throw new IOException("Connection refused");
        }
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(port))) {
            Thread input = copy(in, socket.getOutputStream(), socket::shutdownOutput);
            try {
                return socket.getInputStream().transferTo(out);
            } finally {
                input.interrupt();
            }
        }
    }

    private static Thread copy(InputStream in, OutputStream out, AutoCloseable atEnd) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                byte[] buffer = new byte[8192];
                for (int count; (count = in.read(buffer)) >= 0; ) {
                    out.write(buffer, 0, count);
                    out.flush();
                }
                atEnd.close();
            } catch (Exception e) {
                // One side has ended, which the test sees in the outcome.
            }
        });
    }
}
