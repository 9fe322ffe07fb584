package network.mycelium.containers.machines.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import network.mycelium.ram.GuestDisk.Changes;
import network.mycelium.ram.GuestDisk.Range;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskServerTest {
    private static final int BYTES = 8 << 20;
    private static final long OPTION = 0x49484156454F5054L;
    private static final int REQUEST = 0x25609513;

    @TempDir
    Path folder;

    private Path socket;
    private Disk disk;
    private DiskServer server;

    @BeforeEach
    void serve() throws IOException {
        Path image = Files.write(folder.resolve("image"), "the image".getBytes(UTF_8));
        socket = folder.resolve("disk.socket");
        disk = Disk.open(image, folder.resolve("disk"), BYTES);
        server = DiskServer.start(socket, disk);
    }

    @AfterEach
    void end() throws IOException {
        server.close();
        disk.close();
        assertThat(socket).doesNotExist();
    }

    /// Runs one of QEMU's own tools on the disk.
    private String tool(String... words) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/qemu-io")), "qemu-utils is missing; scripts/test-needs installs it");
        List<String> command = new ArrayList<>(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    private String url() {
        return "nbd+unix:///?socket=" + socket;
    }

    private String io(String... commands) throws Exception {
        List<String> words = new ArrayList<>(List.of("qemu-io", "-f", "raw"));
        for (String command : commands) {
            words.addAll(List.of("-c", command));
        }
        words.add(url());
        return tool(words.toArray(String[]::new));
    }

    @Test
    void qemu_reads_and_writes() throws Exception {
        assertThat(tool("qemu-img", "info", url())).contains("8 MiB");
        assertThat(tool("qemu-nbd", "--list", "-k", socket.toString()))
                .contains("exports available: 1")
                .contains("flush")
                .contains("trim");
        String said = io(
                "write -P 7 100 5000000",
                "aio_write -P 8 6M 64k",
                "aio_write -P 9 7M 512",
                "aio_flush",
                "write -f -P 10 7200000 1",
                "write -z 1M 1M",
                "discard 3M 1M",
                "read -P 7 100 1048476",
                "read -P 0 1M 1M",
                "read -P 7 2M 1M",
                "read -P 0 3M 1M",
                "read -P 8 6M 64k",
                "read -P 10 7200000 1");
        assertThat(said).doesNotContainIgnoringCase("fail").doesNotContainIgnoringCase("error");
        ByteBuffer begin = ByteBuffer.allocate(101);
        disk.read(0, begin);
        assertThat(begin.array()).startsWith("the image".getBytes(UTF_8)).endsWith(0, 7);
    }

    @Test
    void qemu_copies_a_whole_disk_in_and_out() throws Exception {
        byte[] content = new byte[BYTES];
        new Random(1).nextBytes(content);
        Path in = Files.write(folder.resolve("in"), content);
        tool("qemu-img", "convert", "-n", "-f", "raw", "-O", "raw", in.toString(), url());
        Path out = folder.resolve("out");
        tool("qemu-img", "convert", "-f", "raw", "-O", "raw", url(), out.toString());
        assertThat(out).hasSameBinaryContentAs(in);
    }

    /// A client that does just what a test says.
    private final class Client implements AutoCloseable {
        private final SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        private final Wire wire = Wire.of(channel, 1 << 16);

        Client() throws IOException {
            wire.await(18).position(18);
        }

        Client ready() throws IOException {
            wire.send(ByteBuffer.allocate(20)
                    .putInt(3)
                    .putLong(OPTION)
                    .putInt(1)
                    .putInt(0)
                    .flip());
            assertThat(wire.await(10).getLong()).isEqualTo(BYTES);
            wire.in().getShort();
            return this;
        }

        void ask(int type, long handle, long offset, int length) throws IOException {
            wire.send(ByteBuffer.allocate(28)
                    .putInt(REQUEST)
                    .putShort((short) 0)
                    .putShort((short) type)
                    .putLong(handle)
                    .putLong(offset)
                    .putInt(length)
                    .flip());
        }

        /// @return the handle, or the error as a negative number
        long answer() throws IOException {
            ByteBuffer head = wire.await(16);
            head.getInt();
            int error = head.getInt();
            long handle = head.getLong();
            return error == 0 ? handle : -error;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    @Test
    void what_is_not_on_the_disk_is_refused() throws Exception {
        try (Client client = new Client().ready()) {
            client.ask(0, 1, BYTES - 1, 2);
            assertThat(client.answer()).isEqualTo(-22);
            client.ask(0, 2, -1, 1);
            assertThat(client.answer()).isEqualTo(-22);
            client.ask(0, 3, 0, -1);
            assertThat(client.answer()).isEqualTo(-22);
            client.ask(99, 4, 0, 1);
            assertThat(client.answer()).isEqualTo(-22);
            client.ask(1, 5, BYTES, 5);
            client.wire.send(ByteBuffer.allocate(5));
            assertThat(client.answer()).isEqualTo(-28);
            client.ask(0, 6, 4, 5);
            assertThat(client.answer()).isEqualTo(6);
            client.ask(1, 7, 0, -1);
            assertThat(client.wire.await(5).slice(client.wire.in().position(), 5))
                    .isEqualTo(UTF_8.encode("image"));
            client.wire.in().position(client.wire.in().position() + 5);
            assertThatIOException().isThrownBy(client::answer).isInstanceOf(EOFException.class);
        }
        assertThat(disk.changed()).isEmpty();
    }

    /// Reads go on while a write waits for whoever hears of it.
    @Test
    void a_client_waits_for_what_it_asked_alone() throws Exception {
        var heard = new CountDownLatch(1);
        var free = new CountDownLatch(1);
        disk.tell(new Changes() {
            @Override
            public void written(long offset, ByteBuffer data) {
                throw new AssertionError("Nothing is written here");
            }

            @Override
            public void zeroed(Range range) throws IOException {
                heard.countDown();
                try {
                    free.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        });
        try (Client client = new Client().ready()) {
            client.ask(6, 1, 0, 4096);
            heard.await();
            client.ask(0, 2, 8192, 0);
            assertThat(client.answer()).isEqualTo(2);
            free.countDown();
            assertThat(client.answer()).isEqualTo(1);
        }
    }

    @Test
    void clients_that_send_anything_hurt_nobody() throws Exception {
        var random = new Random(Seeds.first());
        try (Client good = new Client().ready()) {
            for (int i = 0; i < 300; i++) {
                byte[] junk = new byte[random.nextInt(1, 2000)];
                random.nextBytes(junk);
                try (Client bad = random.nextBoolean() ? new Client() : new Client().ready()) {
                    if (random.nextBoolean()) {
                        // What looks right at first goes further in.
                        bad.ask(random.nextInt(8), i, random.nextInt(BYTES), random.nextInt(1 << random.nextInt(31)));
                    }
                    bad.wire.send(ByteBuffer.wrap(junk));
                } catch (IOException e) {
                    assertThat(e).as("the server hung up").hasMessageNotContaining("refused");
                }
                good.ask(0, i, 0, 0);
                assertThat(good.answer()).isEqualTo(i);
            }
        }
    }

    @Test
    void a_client_finds_the_next_server_at_the_same_place() throws Exception {
        try (Client client = new Client().ready()) {
            client.ask(1, 1, 0, 3);
            client.wire.send(UTF_8.encode("new"));
            assertThat(client.answer()).isEqualTo(1);
            server.close();
            assertThatIOException().isThrownBy(client::answer);
        }
        server = DiskServer.start(socket, disk);
        try (Client client = new Client().ready()) {
            client.ask(0, 2, 0, 9);
            assertThat(client.answer()).isEqualTo(2);
            assertThat(UTF_8.decode(client.wire.await(9)).toString()).isEqualTo("new image");
        }
    }
}
