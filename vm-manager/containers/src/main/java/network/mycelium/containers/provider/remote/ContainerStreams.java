package network.mycelium.containers.provider.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import network.mycelium.containers.provider.ssh.LocalContainers;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.wire.Delimited;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Serves requests of other nodes for this node's containers. Logs and status require standard access. Running a
/// program requires full access, and is recorded in the audit log.
@Component(property = ProtocolHandler.PROTOCOL + "=" + Reach.PROTOCOL)
public final class ContainerStreams implements ProtocolHandler {
    private static final Logger LOG = System.getLogger(ContainerStreams.class.getName());

    /// How often a caller is looked for.
    private static final Duration ASK = Duration.ofSeconds(3);

    private final LocalContainers containers;
    private final LocalMachines machines;
    private final NetworkIdentity identity;

    @Activate
    public ContainerStreams(
            @Reference LocalContainers containers,
            @Reference LocalMachines machines,
            @Reference NetworkIdentity identity) {
        this.containers = containers;
        this.machines = machines;
        this.identity = identity;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        InputStream in = stream.input();
        OutputStream out = stream.output();
        stream.timeout(Reach.ANSWER);
        ContainerRequest request;
        try {
            request = ContainerRequest.parse(Delimited.read(in, ContainerRequest.MAX));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        stream.timeout(Duration.ZERO);
        try {
            Frames.exit(out, run(stream, request, in, out));
        } catch (RuntimeFault | IdentityException e) {
            Frames.send(out, Frames.FAULT, e.getMessage().getBytes(StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int run(Stream stream, ContainerRequest request, InputStream in, OutputStream out)
            throws IOException, RuntimeFault, IdentityException, InterruptedException {
        Member caller = identity.member(stream.peer())
                .filter(member -> !member.revoked())
                .orElseThrow(() -> new RuntimeFault("Only members of the network may access containers"));
        Access least = request.changes() ? Access.FULL : Access.STANDARD;
        if (caller.access().compareTo(least) < 0) {
            throw new RuntimeFault("This requires %s access, and %s has %s."
                    .formatted(least.text(), caller.name(), caller.access().text()));
        }
        try (var input = new PipedInputStream(1 << 16);
                var typed = new PipedOutputStream(input)) {
            var window = new Window();
            var streams = new Streams(input, Frames.of(Frames.OUT, out), Frames.of(Frames.ERR, out), window);
            var watch = new Watch(Thread.currentThread());
            Thread.ofVirtual().name("container-caller").start(() -> watch.read(in, typed, window));
            Thread.ofVirtual().name("container-caller-there").start(() -> watch.ask(out));
            String outcome = "broke off";
            try {
                int code = LocalWork.run(containers, machines, request, streams);
                outcome = "exit " + code;
                return code;
            } finally {
                watch.end();
                if (request.changes()) {
                    identity.note(
                            new Deed(caller.name(), caller.peer().toString(), "container", request.deed(), outcome));
                }
            }
        }
    }

    /// Watches a caller, which may disconnect before its request has completed.
    private static final class Watch {
        private final Thread work;
        private boolean over;

        Watch(Thread work) {
            this.work = work;
        }

        /// Forwards the caller's input until its stream ends, and interrupts the work if that is too early.
        void read(InputStream in, OutputStream program, Window window) {
            try (program) {
                while (true) {
                    Frames.Frame frame = Frames.read(in);
                    if (frame.kind() == Frames.SIZE) {
                        window.accept(frame.screen());
                    } else if (frame.data().length == 0) {
                        program.close();
                    } else {
                        program.write(frame.data());
                        program.flush();
                    }
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the caller sends nothing more: {0}", e.getMessage());
                gone();
            }
        }

        /// No input is read while the program's input is full. So an empty frame is sent periodically, which fails once
        /// the caller has disconnected.
        void ask(OutputStream out) {
            try {
                while (!isOverSoon()) {
                    Frames.send(out, Frames.OUT, new byte[0]);
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the caller hears nothing more: {0}", e.getMessage());
                gone();
            } catch (InterruptedException e) {
                throw new IllegalStateException("Nobody interrupts this thread", e);
            }
        }

        private synchronized boolean isOverSoon() throws InterruptedException {
            long until = System.nanoTime() + ASK.toNanos();
            for (long left; !over && (left = until - System.nanoTime()) > 0; ) {
                wait(Math.max(1, left / 1_000_000));
            }
            return over;
        }

        private synchronized void gone() {
            if (!over) {
                work.interrupt();
            }
        }

        /// From now on the caller may go.
        synchronized void end() {
            over = true;
            notifyAll();
        }
    }
}
