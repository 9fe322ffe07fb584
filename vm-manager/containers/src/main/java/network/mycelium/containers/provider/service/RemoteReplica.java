package network.mycelium.containers.provider.service;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.LogOptions;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.provider.driver.TaskReport;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.provider.remote.Window;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.node.login.LoginPlace.Screen;

/// A replica on any node, this one included.
///
/// @param container the name by which that node finds it
record RemoteReplica(String name, String node, String container, Reach reach) implements ReplicaHandle {
    private static final int MAX_REPORT = 64 << 10;

    /// Limits what another node can make this one buffer.
    private static final class ReportBuffer extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(int b) throws IOException {
            if (bytes.size() == MAX_REPORT) {
                throw new IOException("The replica's node sent a status of more than %d bytes".formatted(MAX_REPORT));
            }
            bytes.write(b);
        }
    }

    @Override
    public TaskStatus status() throws IOException, InterruptedException {
        return report().status();
    }

    @Override
    public ResourceUsage usage() throws IOException, InterruptedException {
        return report().usage();
    }

    private TaskReport report() throws IOException, InterruptedException {
        var response = new ReportBuffer();
        run(ContainerRequest.status(container), Streams.to(response));
        return TaskReport.parse(response.bytes.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void logs(LogOptions options, OutputStream out) throws IOException, InterruptedException {
        run(ContainerRequest.logs(container, options.tail(), options.since(), options.follow()), Streams.to(out));
    }

    @Override
    public int exec(List<String> command, InputStream in, OutputStream out, OutputStream error)
            throws IOException, InterruptedException {
        return run(exec(command, Optional.empty()), new Streams(in, out, error, new Window()));
    }

    @Override
    public int exec(List<String> command, InputStream in, OutputStream out, Terminal terminal)
            throws IOException, InterruptedException {
        var window = new Window();
        terminal.onResize(window);
        return run(exec(command, Optional.of(terminal.screen())), new Streams(in, out, out, window));
    }

    @Override
    public void restart() throws IOException, InterruptedException {
        run(ContainerRequest.restart(container), Streams.to(OutputStream.nullOutputStream()));
    }

    private ContainerRequest exec(List<String> command, Optional<Screen> screen) {
        // A request without a command asks for the log.
        if (command.isEmpty()) {
            throw new IllegalArgumentException("The command is empty.");
        }
        return ContainerRequest.exec(container, List.copyOf(command), screen);
    }

    @Override
    public void attach(InputStream in, OutputStream out) throws IOException, InterruptedException {
        run(ContainerRequest.attach(container), new Streams(in, out, out, new Window()));
    }

    @Override
    public void forward(int port, InputStream in, OutputStream out) throws IOException, InterruptedException {
        if (run(ContainerRequest.forward(container, port), new Streams(in, out, out, new Window()))
                != ContainerRequest.FORWARDED) {
            throw new IOException("The node of %s cannot forward ports. Upgrade it".formatted(name));
        }
    }

    private int run(ContainerRequest request, Streams streams) throws IOException, InterruptedException {
        try {
            return reach.run(node, request, streams);
        } catch (RuntimeFault e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
