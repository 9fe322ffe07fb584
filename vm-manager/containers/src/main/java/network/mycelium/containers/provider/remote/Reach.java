package network.mycelium.containers.provider.remote;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.wire.Delimited;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Asks something of a container, wherever it is. Thread-safe.
@Component(service = Reach.class)
public final class Reach {
    static final String PROTOCOL = "/mycelium/container/1";
    /// For the first word of either side.
    static final Duration ANSWER = Duration.ofSeconds(30);

    private static final Logger LOG = System.getLogger(Reach.class.getName());

    private final Host host;
    private final LocalContainers containers;
    private final LocalMachines machines;

    @Activate
    public Reach(@Reference Host host, @Reference LocalContainers containers, @Reference LocalMachines machines) {
        this.host = host;
        this.containers = containers;
        this.machines = machines;
    }

    /// Has something done with a virtual machine of a node.
    ///
    /// @param order as [ContainerRequest#machine] has it
    /// @return the answer, as [JsonText] reads it
    /// @throws RuntimeFault with what was wrong, for people
    public Object order(String node, String deployment, String... order)
            throws RuntimeFault, IOException, InterruptedException {
        var answer = new ByteArrayOutputStream();
        run(node, ContainerRequest.machine(deployment, List.of(order)), Streams.to(answer));
        return JsonText.parse(answer.toString(StandardCharsets.UTF_8));
    }

    /// Returns when it is done; an interrupt ends it.
    ///
    /// @param node the peer id of the container's node
    /// @return the program's exit code, 0 for a log
    /// @throws RuntimeFault with what was wrong, for people
    public int run(String node, ContainerRequest request, Streams caller)
            throws RuntimeFault, IOException, InterruptedException {
        PeerId peer = PeerId.parse(node);
        if (peer.equals(host.id())) {
            return LocalWork.run(containers, machines, request, caller);
        }
        Stream stream = host.open(peer, PROTOCOL);
        boolean done = false;
        Thread typing = null;
        try {
            Delimited.write(stream, request.toBytes());
            if (request.changes()) {
                typing = Thread.ofVirtual().name("exec-typing").start(() -> type(caller.in(), stream.output()));
                caller.window().follow(now -> resize(now, stream.output()));
            }
            int code = answer(stream, caller.out(), caller.error());
            done = true;
            return code;
        } catch (EOFException e) {
            throw new IOException("The node disconnected before it responded", e);
        } finally {
            if (typing != null) {
                typing.interrupt();
            }
            if (done) {
                stream.close();
            } else {
                stream.reset();
            }
        }
    }

    private static int answer(Stream stream, OutputStream out, OutputStream error) throws IOException, RuntimeFault {
        while (true) {
            Frames.Frame frame = Frames.read(stream.input());
            switch (frame.kind()) {
                case Frames.OUT -> {
                    out.write(frame.data());
                    out.flush();
                }
                case Frames.ERR -> {
                    error.write(frame.data());
                    error.flush();
                }
                case Frames.EXIT -> {
                    return frame.number();
                }
                case Frames.FAULT -> throw new RuntimeFault(new String(frame.data(), StandardCharsets.UTF_8));
                default -> throw new IOException("The node sent a frame of an unknown kind");
            }
        }
    }

    private static void resize(Screen now, OutputStream out) {
        try {
            Frames.size(out, now);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the program has ended: {0}", e.getMessage());
        }
    }

    private static void type(InputStream in, OutputStream out) {
        try {
            byte[] buffer = new byte[8192];
            for (int n; (n = in.read(buffer)) > 0; ) {
                Frames.send(out, Frames.IN, Arrays.copyOf(buffer, n));
            }
            Frames.send(out, Frames.IN, new byte[0]);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "nothing more is typed: {0}", e.getMessage());
        }
    }
}
