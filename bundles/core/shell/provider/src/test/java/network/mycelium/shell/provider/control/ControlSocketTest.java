package network.mycelium.shell.provider.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.shell.provider.TestGroup;
import network.mycelium.shell.provider.TestShell;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ControlSocketTest {
    @TempDir
    Path home;

    private TestShell test;
    private ControlSocket socket;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @BeforeEach
    void open() throws IOException {
        Files.createDirectories(home.resolve("run"));
        test = new TestShell(home);
        new TestGroup(
                        "test",
                        (name, a, out) -> switch (name) {
                            case "echo" -> String.join(",", a.words());
                            case "read" -> "got " + a.firstLineOf("-");
                            case "variables" -> a.environment();
                            case "interrupted" -> interrupted(out);
                            case "take" -> take(a);
                            default -> waits();
                        },
                        List.of(
                                Command.of("echo", "", "", 0, 100),
                                Command.of("read", "", "", 0, 0),
                                Command.of("variables", "", "", 0, 0),
                                Command.of("interrupted", "", "", 0, 0),
                                Command.of("take", "", "", 0, 2),
                                Command.of("wait", "", "", 0, 0)))
                .allow(Access.READ_ONLY, "echo")
                .register(test);
        socket = new ControlSocket(test.context, test.shell);
    }

    /// As a program on the caller's terminal would.
    private static Object take(Arguments a) throws Exception {
        var sizes = new LinkedBlockingQueue<Screen>();
        CallerStreams streams = (CallerStreams) a.input();
        Optional<Screen> screen = streams.takeTerminal(sizes::add);
        streams.out().write(new byte[] {27, (byte) 0xff});
        int key = a.input().read();
        String now = screen.isEmpty() ? "none" : screen.get() + " then " + sizes.take();
        throw new CommandException(7, "%d%n%s%s".formatted(key, now, a.words()));
    }

    private static Object interrupted(PrintStream out) {
        Thread.currentThread().interrupt();
        out.println("written");
        return Thread.interrupted() ? "still interrupted" : "the interrupt was lost";
    }

    private Object waits() throws InterruptedException {
        begun.countDown();
        try {
            new CountDownLatch(1).await();
        } finally {
            ended.countDown();
        }
        return null;
    }

    @AfterEach
    void close() throws IOException {
        socket.deactivate();
    }

    /// One connection.
    private final class Client implements AutoCloseable {
        private final SocketChannel channel;
        private final DataInputStream in;
        private final DataOutputStream out;
        private final StringBuilder shown = new StringBuilder();

        Client() throws IOException {
            Path run = home.resolve("run");
            channel = SocketChannel.open(
                    UnixDomainSocketAddress.of(run.resolve(Files.readSymbolicLink(run.resolve("control")))));
            in = new DataInputStream(Channels.newInputStream(channel));
            out = new DataOutputStream(Channels.newOutputStream(channel));
        }

        Client say(String... words) throws IOException {
            out.writeInt(words.length);
            for (String word : words) {
                word(word);
            }
            return this;
        }

        Client session(int columns, int rows) throws IOException {
            out.writeInt(-1);
            word("xterm");
            out.writeShort(columns);
            out.writeShort(rows);
            return this;
        }

        private void word(String word) throws IOException {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }

        void send(int kind, byte[] bytes) throws IOException {
            out.writeByte(kind);
            out.writeInt(bytes.length);
            out.write(bytes);
        }

        void type(String keys) throws IOException {
            send(4, keys.getBytes(StandardCharsets.UTF_8));
        }

        /// @return its kind
        int frame() throws IOException {
            int kind = in.readUnsignedByte();
            byte[] bytes = in.readNBytes(in.readInt());
            shown.append(kind == 3 ? "exit " + bytes[3] : new String(bytes, StandardCharsets.UTF_8));
            return kind;
        }

        String until(String text) throws IOException {
            while (shown.indexOf(text) < 0) {
                frame();
            }
            String all = shown.toString();
            shown.setLength(0);
            return all;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @Test
    void a_command_that_writes_while_it_is_interrupted_keeps_its_connection() throws Exception {
        try (var client = new Client()) {
            assertThat(client.say("test", "interrupted").until("exit 0")).contains("written", "still interrupted");
        }
    }

    @Test
    void only_the_owner_of_the_home_reaches_it() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("run/node.sock"))))
                .isEqualTo("rw-------");
    }

    @Test
    void a_command_is_answered_with_its_words_as_they_are() throws Exception {
        try (var client = new Client().say("test", "echo", "it's", "'; felix:lb #", "$(x)")) {
            assertThat(client.until("exit 0")).isEqualTo("it's,'; felix:lb #,$(x)\nexit 0");
        }
        try (var client = new Client().say("nothing")) {
            assertThat(client.until("exit 64")).contains("There is no command nothing");
        }
    }

    @Test
    void a_command_sees_the_variables_of_its_caller_and_never_those_of_the_node() throws Exception {
        try (var client = new Client()) {
            client.out.writeInt(-3);
            client.say("TAG=a=b");
            assertThat(client.in.read()).isZero();
            assertThat(client.say("test", "variables").until("exit 0")).isEqualTo("{TAG=a=b}\nexit 0");
        }
        try (var client = new Client().say("test", "variables")) {
            assertThat(client.until("exit 0")).isEqualTo("{}\nexit 0");
        }
    }

    @Test
    void a_word_may_be_as_long_as_linux_lets_it_be() throws Exception {
        String longest = "x".repeat((128 << 10) - 1);
        try (var client = new Client().say("test", "echo", longest)) {
            assertThat(client.until("exit 0")).startsWith(longest);
        }
    }

    @Test
    void a_command_whose_client_goes_away_is_cancelled() throws Exception {
        try (var client = new Client().say("test", "wait")) {
            begun.await();
            assertThat(client.channel.isOpen()).isTrue();
        }
        ended.await();
        await().until(() -> test.record.size() == 1);
        assertThat(test.record.getFirst()).contains("cancelled: its caller went away");
    }

    @Test
    void the_client_is_asked_for_its_input_by_who_reads_it_and_not_before() throws Exception {
        try (var client = new Client().say("test", "read")) {
            assertThat(client.frame()).isEqualTo(6);
            client.type("mycelium1-tic");
            client.type("ket\nmore");
            assertThat(client.until("exit 0")).isEqualTo("got mycelium1-ticket\nexit 0");
        }
        try (var client = new Client().say("test", "echo", "x")) {
            assertThat(client.frame()).isEqualTo(1);
        }
        try (var client = new Client().say("test", "read")) {
            assertThat(client.frame()).isEqualTo(6);
            client.type("");
            assertThat(client.until("exit 0")).isEqualTo("got \nexit 0");
        }
    }

    @Test
    void a_program_gets_the_terminal_of_its_caller_with_each_key_and_size() throws Exception {
        try (var client = new Client().say("test", "take")) {
            assertThat(client.in.readNBytes(6)).as("asks for a terminal").containsExactly(6, 0, 0, 0, 1, 1);
            client.send(5, "\0\120\0\30xterm".getBytes(StandardCharsets.ISO_8859_1));
            client.send(5, "\0\50\0\24xterm".getBytes(StandardCharsets.ISO_8859_1));
            client.type("\u0003");
            assertThat(client.in.readNBytes(7)).as("bytes as they are").containsExactly(1, 0, 0, 0, 2, 27, 0xff);
            assertThat(client.until("exit 7"))
                    .contains("3\r\n")
                    .contains("Screen[type=xterm, columns=80, rows=24] then Screen[type=xterm, columns=40, rows=20]");
        }
        try (var client = new Client().say("test", "take", "--", "--json", "--help")) {
            client.in.readNBytes(6);
            client.send(5, new byte[4]);
            client.type("x");
            client.in.readNBytes(7);
            assertThat(client.until("exit 7"))
                    .as("what follows -- is the program's")
                    .startsWith("120\nnone[--json, --help]");
        }
    }

    @Test
    void what_is_no_request_ends_the_connection_and_nothing_else() throws Exception {
        try (var client = new Client()) {
            client.out.writeInt(Integer.MAX_VALUE);
            assertThat(client.in.read()).isEqualTo(-1);
        }
        try (var client = new Client()) {
            client.out.writeInt(1);
            client.out.writeInt(-5);
            assertThat(client.in.read()).isEqualTo(-1);
        }
        try (var client = new Client().say("test", "wait")) {
            begun.await();
            client.send(77, new byte[0]);
            ended.await();
        }
        try (var client = new Client().say("test", "echo", "x")) {
            assertThat(client.until("exit 0")).isEqualTo("x\nexit 0");
        }
    }

    @Test
    void a_session_has_prompt_ctrl_c_sizes_and_an_end() throws Exception {
        try (var client = new Client().session(100, 30)) {
            assertThat(client.frame()).isIn(1, 6);
            client.until("mycelium> ");
            client.type("test echo dropped\u0003");
            client.until("mycelium> ");
            client.type("test echo kept\r");
            assertThat(client.until("kept\r\n")).doesNotContain("dropped\r\n");
            client.until("mycelium> ");
            client.send(5, new byte[] {0, 40, 0, 20});
            client.type("test wait\r");
            begun.await();
            client.type("\u0003");
            client.until("Cancelled.");
            ended.await();
            client.until("mycelium> ");
            client.type("x = 5; test:echo $x\r");
            client.until("5\r\n");
            client.until("mycelium> ");
            client.type("\u0004");
            client.until("exit 0");
        }
        assertThat(Files.readString(home.resolve(
                        "data/history/local-" + System.getProperty("user.name").replaceAll("[^A-Za-z0-9_-]", "."))))
                .contains("test echo kept")
                .doesNotContain("dropped");
    }

    @Test
    void a_session_whose_client_goes_away_ends_with_what_it_runs() throws Exception {
        try (var client = new Client().session(80, 24)) {
            client.until("mycelium> ");
            client.type("test wait\r");
            begun.await();
        }
        ended.await();
    }
}
