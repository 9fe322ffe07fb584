package network.mycelium.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.shell.RemoteShell;
import network.mycelium.shell.Shell;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// One stream a command: its words, then pieces of what it writes as they come, then how it ended. At most
/// [#MAX_PER_CALLER] run here at once for one member and [#MAX_AT_ONCE] for all, the last of them for operators; at
/// the bound the next is refused. A command is cancelled when its caller goes away, and after [#MAX_RUN].
@Component(service = RemoteShell.class, immediate = true)
public final class MemberShell implements RemoteShell, ProtocolHandler {
    static final String PROTOCOL = "/mycelium/shell/1.0.0";
    private static final Logger LOG = System.getLogger(MemberShell.class.getName());
    private static final int MAX_COMMAND = 64 * 1024;
    private static final int MAX_PIECE = 32 * 1024;
    private static final int MAX_AT_ONCE = 8;
    private static final int MAX_PER_CALLER = 3;
    private static final int FOR_OPERATORS = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MAX_RUN = Duration.ofMinutes(10);

    private final Path home;
    private final Host host;
    private final NetworkIdentity identity;
    private final Presence presence;
    private final Shell shell;
    private final Duration limit;
    private final CallerSlots slots = new CallerSlots(MAX_AT_ONCE, MAX_PER_CALLER, FOR_OPERATORS);
    private final AutoCloseable offer;

    @Activate
    public MemberShell(
            BundleContext context,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference Shell shell) {
        this(Path.of(context.getProperty("mycelium.home")), host, identity, presence, shell, MAX_RUN);
    }

    /// @param limit of a command's time
    MemberShell(Path home, Host host, NetworkIdentity identity, Presence presence, Shell shell, Duration limit) {
        this.home = home;
        this.limit = limit;
        this.host = host;
        this.identity = identity;
        this.presence = presence;
        this.shell = shell;
        this.offer = host.handle(PROTOCOL, this);
    }

    @Deactivate
    void deactivate() throws Exception {
        offer.close();
    }

    @Override
    public int run(PeerId member, List<String> words, OutputStream out, OutputStream error) throws IOException {
        if (member.equals(host.id())) {
            return shell.execute(words, out, error, user(member));
        }
        if (host.connection(member).isEmpty()) {
            host.connect(member, addresses(member));
        }
        try (Stream stream = host.open(member, PROTOCOL)) {
            stream.timeout(MAX_RUN.plus(TIMEOUT));
            Delimited.write(stream, ShellMessages.command(words));
            while (true) {
                var answer = new ProtoReader(Delimited.read(stream.input(), 2 * MAX_PIECE));
                for (int field; (field = answer.next()) != 0; ) {
                    switch (field) {
                        case ShellMessages.OUT -> out.write(answer.bytes());
                        case ShellMessages.ERROR -> error.write(answer.bytes());
                        case ShellMessages.EXIT -> {
                            return (int) answer.varint();
                        }
                        default -> {}
                    }
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(member + " sent an invalid response", e);
        }
    }

    private List<Multiaddr> addresses(PeerId member) throws IOException {
        return presence.present().stream()
                .filter(present -> present.peer().equals(member))
                .findFirst()
                .map(Presence.Present::addresses)
                .orElseThrow(() -> new IOException("it is unreachable"));
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        List<String> words = ShellMessages.words(Delimited.read(stream.input(), MAX_COMMAND));
        Shell.User user = user(stream.peer());
        OutputStream error = new Pieces(stream, ShellMessages.ERROR);
        if (RemoteAccess.isRefused(home)) {
            say(error, RemoteAccess.REFUSAL);
            Delimited.write(stream, ShellMessages.exit(1));
            return;
        }
        Optional<CallerSlots.Slot> slot = slots.take(stream.peer().toString(), user.access() == Access.FULL);
        int exit = 1;
        if (slot.isPresent()) {
            try (var held = slot.get()) {
                exit = serve(stream, words, error, user);
            }
        } else {
            say(
                    error,
                    "This node runs %d commands for one member at once, and %d for all; try again later."
                            .formatted(MAX_PER_CALLER, MAX_AT_ONCE));
        }
        Delimited.write(stream, ShellMessages.exit(exit));
    }

    private int serve(Stream stream, List<String> words, OutputStream error, Shell.User user) throws IOException {
        long began = System.nanoTime();
        OutputStream out = new Pieces(stream, ShellMessages.OUT);
        Shell.Call call = shell.begin(words, InputStream.nullInputStream(), out, error, user);
        Thread.ofVirtual().name("caller " + stream.peer()).start(() -> watch(stream, call));
        int exit = call.await(limit);
        if (exit == Shell.CANCELLED && System.nanoTime() - began >= limit.toNanos()) {
            say(error, "Cancelled: a command from another node may run for %d seconds.".formatted(limit.toSeconds()));
        }
        return exit;
    }

    /// A caller keeps its half of the stream open; when it ends, or the connection, nobody waits for the command.
    private static void watch(Stream stream, Shell.Call call) {
        byte[] ignored = new byte[64];
        try {
            boolean there = true;
            while (there) {
                there = isThere(stream, ignored);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a caller disconnected: {0}", e.toString());
        }
        call.cancel("its caller went away");
    }

    private static boolean isThere(Stream stream, byte[] ignored) throws IOException {
        try {
            return stream.read(ignored, 0, ignored.length) >= 0;
        } catch (SocketTimeoutException e) {
            return true;
        }
    }

    private static void say(OutputStream error, String text) throws IOException {
        error.write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private Shell.User user(PeerId peer) throws IOException {
        Member member = identity.member(peer)
                .filter(m -> !m.revoked())
                .orElseThrow(() -> new IOException(peer + " is no member"));
        // To take part in the network is not to run the others' nodes: that is for operators.
        Access access =
                member.access() == Access.STANDARD && !peer.equals(host.id()) ? Access.LIMITED : member.access();
        return new Shell.User(
                member.name(),
                peer.toString(),
                peer.equals(host.id()) ? access : RemoteAccess.limit(home, access),
                Shell.Origin.MEMBER);
    }

    /// Sends what is written in pieces of the answer.
    private static final class Pieces extends OutputStream {
        private final Stream stream;
        private final int field;

        Pieces(Stream stream, int field) {
            this.stream = stream;
            this.field = field;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            synchronized (stream) {
                for (int at = 0; at < length; at += MAX_PIECE) {
                    int end = Math.min(length, at + MAX_PIECE);
                    byte[] piece = Arrays.copyOfRange(bytes, offset + at, offset + end);
                    Delimited.write(stream, ShellMessages.piece(field, piece));
                }
            }
        }
    }
}
