package network.mycelium.launcher.client;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.launcher.compat.AbsolutePaths;

/// Sends one command line to the running node over its control socket and copies the answer; `shell` alone opens a
/// session there for this terminal.
///
/// Protocol: the client writes the number of words (4 bytes), then each word as length (4 bytes) and UTF-8. For a
/// session it writes -1, the type of its terminal as a word, and its columns and rows (2 bytes each). Then both send
/// frames of kind (1 byte) and length (4 bytes) with that many bytes. The node: 1 output, 2 error output, 3 the exit
/// code in 4 bytes, which ends the answer, 6 that it wants the client's input: with a byte in it, each key of its
/// terminal as it is pressed. The client: 4 input, of which a frame without bytes is the end, 5 columns and rows and,
/// before such input, the terminal's type; no columns if there is none. When the client goes away its command is
/// cancelled.
///
/// Before its request the client writes -2 and its working directory as a word, and the node confirms with one byte.
/// A node of an earlier version closes the connection there; the client then connects again and leaves that out.
/// For commands that read variables, -3 and the client's environment as a request of `NAME=VALUE` follow likewise.
public final class ControlClient {
    static final int SESSION = -1;
    private static final int DIRECTORY = -2;
    private static final int ENVIRONMENT = -3;
    static final int INPUT = 4;
    static final int SIZE = 5;
    static final int MAX_FRAME = 1 << 20;
    /// The command that tells what may stand next on a line.
    private static final String COMPLETION = "words";

    /// Only these commands get the caller's environment, which may contain secrets.
    private static final Pattern READS_VARIABLES = Pattern.compile("(container:)?(un)?deploy");

    /// Bits of a file's mode.
    private static final int FILE_TYPE = 0xf000;

    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xc000;

    private ControlClient() {}

    public static int run(Path home, List<String> given) throws LaunchException, IOException {
        Optional<LockedProgram> locked = LockedProgram.of(given);
        if (locked.isPresent()) {
            return locked.get().run(home);
        }
        List<String> words = AbsolutePaths.in(given);
        Optional<ProcessHandle> stopped = StoppedNode.by(words, home);
        Answer answer = exchange(home, words);
        if (answer.lacksComponent() && agrees(System.console())) {
            return exchange(home, loading(words)).exit();
        }
        if (answer.exit() == ExitCode.OK && stopped.isPresent()) {
            StoppedNode.awaitEnd(stopped.get());
        }
        return answer.exit();
    }

    /// How a command ended.
    ///
    /// @param hasBegun whether it wrote something or asked for input: its exit code is its own then
    private record Answer(int exit, boolean hasBegun) {
        boolean lacksComponent() {
            return exit == ExitCode.NOT_LOADED && !hasBegun;
        }
    }

    /// Mycelium's own words end at the first `--`.
    private static int ownWords(List<String> words) {
        return words.contains("--") ? words.indexOf("--") : words.size();
    }

    /// The same command, for which its component may be loaded.
    static List<String> loading(List<String> words) {
        List<String> more = new ArrayList<>(words);
        more.add(ownWords(words), ExitCode.LOAD);
        return more;
    }

    /// To load what the node just named. Nobody is asked whose input or output is no terminal.
    private static boolean agrees(Console terminal) {
        String answer = terminal == null || !terminal.isTerminal() ? "" : terminal.readLine("Load it now? [y/N] ");
        return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }

    private static Answer exchange(Path home, List<String> words) throws LaunchException, IOException {
        // Tab completion does not wait for a node.
        Duration patience = words.getFirst().equals(COMPLETION) ? Duration.ZERO : NodeFinder.PATIENCE;
        // Closed last of all: whatever happens, the terminal is as it was.
        try (var keys = new Keys();
                var channel = readsVariables(words) ? openWithEnvironment(home, patience) : open(home, patience)) {
            var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
            if (words.equals(List.of("shell"))) {
                keys.terminal = AttachedTerminal.open();
                keys.terminal.send(out);
            } else {
                send(out, words);
            }
            return copyAnswer(in, out, keys);
        }
    }

    /// This terminal, while the node has it.
    private static final class Keys implements AutoCloseable {
        private AttachedTerminal terminal;

        void give(DataOutputStream out) throws LaunchException, IOException {
            if (AttachedTerminal.isThere()) {
                terminal = AttachedTerminal.open();
                terminal.sendKeys(out);
            } else {
                AttachedTerminal.sendNone(out);
                sendInput(System.in, out);
            }
        }

        @Override
        public void close() {
            if (terminal != null) {
                terminal.close();
            }
        }
    }

    /// Connects to the node and sends it the working directory, if it accepts one.
    static SocketChannel open(Path home, Duration patience) throws LaunchException, IOException {
        SocketChannel channel = NodeFinder.find(home, patience, () -> connect(home));
        try {
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
            out.writeInt(DIRECTORY);
            writeWord(out, Path.of("").toAbsolutePath().toString());
            out.flush();
            if (channel.read(ByteBuffer.allocate(1)) == 1) {
                return channel;
            }
        } catch (IOException e) {
            System.getLogger(ControlClient.class.getName()).log(Level.DEBUG, "the node refused the directory", e);
        }
        channel.close();
        return NodeFinder.find(home, patience, () -> connect(home));
    }

    static boolean readsVariables(List<String> words) {
        int name = words.size() > 1 && words.getFirst().equals("container") ? 1 : 0;
        return READS_VARIABLES.matcher(words.get(name)).matches();
    }

    private static SocketChannel openWithEnvironment(Path home, Duration patience) throws LaunchException, IOException {
        SocketChannel channel = open(home, patience);
        try {
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
            out.writeInt(ENVIRONMENT);
            send(out, System.getenv().entrySet().stream().map(String::valueOf).toList());
            if (channel.read(ByteBuffer.allocate(1)) == 1) {
                return channel;
            }
        } catch (IOException e) {
            System.getLogger(ControlClient.class.getName()).log(Level.DEBUG, "the node refused the environment", e);
        }
        channel.close();
        return open(home, patience);
    }

    private static SocketChannel connect(Path home) throws LaunchException {
        Path pointer = home.resolve("run/control");
        try {
            var address = UnixDomainSocketAddress.of(pointer.resolveSibling(Files.readSymbolicLink(pointer)));
            var channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            channel.connect(address);
            return channel;
        } catch (IOException e) {
            throw new LaunchException(
                    ExitCode.NO_NODE,
                    "No node is running in %s. Start one with `mycelium up`, or name its home with --home DIR."
                            .formatted(home),
                    e);
        }
    }

    static void send(DataOutputStream out, List<String> words) throws IOException {
        out.writeInt(words.size());
        for (String word : words) {
            writeWord(out, word);
        }
        out.flush();
    }

    private static void writeWord(DataOutputStream out, String word) throws IOException {
        byte[] encoded = word.getBytes(StandardCharsets.UTF_8);
        out.writeInt(encoded.length);
        out.write(encoded);
    }

    /// On a thread that does not keep the process.
    static void sendInput(InputStream from, DataOutputStream out) {
        Thread.ofPlatform().daemon().name("input").start(() -> {
            byte[] buffer = new byte[8192];
            try {
                for (int n; (n = from.read(buffer)) >= 0; ) {
                    sendInput(out, buffer, n);
                }
                sendInput(out, buffer, 0);
            } catch (IOException e) {
                gone(e);
            }
        });
    }

    static void sendInput(DataOutputStream out, byte[] buffer, int length) throws IOException {
        synchronized (out) {
            out.writeByte(INPUT);
            out.writeInt(length);
            out.write(buffer, 0, length);
            out.flush();
        }
    }

    /// What cannot be sent any more nobody waits for: the answer tells how it ended.
    static void gone(IOException e) {
        System.getLogger(ControlClient.class.getName()).log(Level.DEBUG, "the node takes no more input", e);
    }

    private static Answer copyAnswer(DataInputStream in, DataOutputStream out, Keys keys)
            throws LaunchException, IOException {
        boolean hasBegun = false;
        try {
            while (true) {
                int kind = in.readUnsignedByte();
                int length = in.readInt();
                if (length < 0 || length > MAX_FRAME) {
                    throw new IOException("the node sent a frame of " + length + " bytes");
                }
                byte[] data = in.readNBytes(length);
                hasBegun |= kind == 1 || kind == 6;
                switch (kind) {
                    case 1 -> write(System.out, data);
                    case 2 -> write(System.err, data);
                    case 3 -> {
                        int exit = ByteBuffer.wrap(data).getInt();
                        if (exit == ExitCode.OK) {
                            requireWrittenOutput();
                        }
                        return new Answer(exit, hasBegun);
                    }
                    case 6 -> {
                        if (length == 0) {
                            sendInput(System.in, out);
                        } else {
                            keys.give(out);
                        }
                    }
                    default -> throw new IOException("the node sent an unknown frame " + kind);
                }
            }
        } catch (EOFException e) {
            throw new IOException("the node went away before the answer was complete", e);
        }
    }

    /// A reader that closes its pipe, as `head` does, wants no more. Any other failed write has lost output.
    private static void requireWrittenOutput() throws LaunchException, IOException {
        if (System.out.checkError()) {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE;
            if (type != PIPE && type != SOCKET) {
                throw new LaunchException(
                        ExitCode.FAILED,
                        "The command succeeded, but its output could not be written. Check the free disk space.");
            }
        }
    }

    private static void write(OutputStream out, byte[] data) throws IOException {
        out.write(data);
        out.flush();
    }
}
