package network.mycelium.containers.machines.link;

import static network.mycelium.containers.machines.link.SegmentTest.LEASE;
import static network.mycelium.containers.machines.link.SegmentTest.OWN;
import static network.mycelium.containers.machines.link.SegmentTest.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestLinkTest {
    @TempDir
    Path folder;

    private final List<Integer> sent = new CopyOnWriteArrayList<>();
    private Path socket;
    private ServerSocketChannel qemu;
    private GuestLink link;

    @BeforeEach
    void begin() throws IOException {
        socket = folder.resolve("net");
        link = GuestLink.start(socket, LEASE, packet -> sent.add(packet.remaining()), closed -> {});
        listen();
    }

    private void listen() throws IOException {
        Files.deleteIfExists(socket);
        qemu = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    @AfterEach
    void end() throws IOException {
        link.close();
        qemu.close();
    }

    /// A frame whose packet has this size, as QEMU sends it.
    private static ByteBuffer frame(int size) {
        ByteBuffer frame = ByteBuffer.allocate(18 + size);
        frame.putInt(14 + size).putLong(0x026d_6e6f_6465_0000L).putInt(0).putShort((short) 0x0800);
        Packet.address(frame, (byte) 6, Packet.number(OWN), Packet.number(ROUTER));
        return frame.rewind();
    }

    private static void send(SocketChannel cable, int... sizes) throws IOException {
        for (int size : sizes) {
            ByteBuffer frame = frame(size);
            while (frame.hasRemaining()) {
                cable.write(frame);
            }
        }
    }

    private void awaits(Integer... sizes) {
        await().untilAsserted(() -> assertThat(sent).containsExactly(sizes));
    }

    @Test
    void what_is_held_back_leaves_part_by_part_in_order() throws IOException {
        try (SocketChannel cable = qemu.accept()) {
            send(cable, 20);
            awaits(20);
            link.hold();
            send(cable, 21, 22);
            long first = link.mark();
            send(cable, 23);
            long second = link.mark();
            assertThat(second).isGreaterThan(first);
            send(cable, 24);
            link.release(first);
            assertThat(sent).containsExactly(20, 21, 22);
            link.release(second);
            assertThat(sent).containsExactly(20, 21, 22, 23);
            link.mark();
            link.flow();
            send(cable, 25);
            awaits(20, 21, 22, 23, 24, 25);
        }
    }

    @Test
    void at_its_bound_the_machine_waits_and_nothing_is_lost() throws Exception {
        link.hold();
        int count = 3 * OutputBuffer.MOST / 60_000;
        try (SocketChannel cable = qemu.accept()) {
            Thread machine = Thread.ofPlatform().start(() -> {
                try {
                    for (int i = 0; i < count; i++) {
                        send(cable, 60_000);
                    }
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            await().until(() -> machine.getState() == Thread.State.RUNNABLE && link.waits());
            assertThat(sent).isEmpty();
            while (machine.isAlive()) {
                link.release(link.mark());
            }
            link.flow();
            await().until(() -> sent.size() == count);
        }
        assertThat(link.dropped()).isZero();
    }

    @Test
    void it_finds_qemu_again() throws IOException {
        qemu.accept().close();
        try (SocketChannel second = qemu.accept()) {
            send(second, 30);
            awaits(30);
        }
        qemu.close();
        listen();
        try (SocketChannel third = qemu.accept()) {
            send(third, 31);
            awaits(30, 31);
        }
    }

    @Test
    void what_is_no_frame_ends_the_connection_alone() throws IOException {
        try (SocketChannel bad = qemu.accept()) {
            bad.write(
                    ByteBuffer.allocate(18).putInt(5).put(8, (byte) 1).rewind().limit(9));
            bad.write(ByteBuffer.allocate(4).putInt(-1).flip());
            assertThat(bad.read(ByteBuffer.allocate(1))).isEqualTo(-1);
        }
        assertThat(link.dropped()).isEqualTo(1);
        try (SocketChannel good = qemu.accept()) {
            send(good, 30);
            awaits(30);
        }
    }

    @Test
    void a_machine_that_takes_nothing_holds_nobody_up() throws IOException {
        try (SocketChannel cable = qemu.accept()) {
            send(cable, 20);
            awaits(20);
            ByteBuffer packet = ByteBuffer.allocate(1_000).putInt(0, 7);
            for (int i = 0; i < 10_000; i++) {
                link.deliver(packet);
            }
            assertThat(link.dropped()).isPositive();
            ByteBuffer frames = ByteBuffer.allocate((10_000 - (int) link.dropped()) * 1_018);
            while (frames.hasRemaining()) {
                cable.read(frames);
            }
            for (int at = 0; at < frames.capacity(); at += 1_018) {
                assertThat(frames.getInt(at)).isEqualTo(1_014);
                assertThat(frames.getInt(at + 18)).isEqualTo(7);
            }
        }
    }

    /// The firmware of QEMU's network cards asks for an address before anything is installed.
    @Test
    @Tag("slow")
    void a_real_machine_configures_itself() throws Exception {
        Path firmware = Path.of("/usr/lib/ipxe/qemu/pxe-virtio.rom");
        assumeTrue(Files.exists(firmware), "ipxe-qemu is missing; scripts/test-needs installs it");
        qemu.close();
        Files.delete(socket);
        Path frames = folder.resolve("frames");
        String command = "qemu-system-x86_64 -M pc -m 64 -accel tcg -nodefaults -display none -boot n"
                + " -netdev stream,id=n,server=on,addr.type=unix,addr.path=" + socket
                + " -device virtio-net-pci,netdev=n,mac=" + LEASE.card()
                + " -object filter-dump,id=f,netdev=n,file=" + frames;
        Process machine = new ProcessBuilder(command.split(" ")).inheritIO().start();
        try {
            // Once it has its address, it tells its neighbours.
            String told = "0806" + "0001080006040001" + LEASE.card().replace(":", "") + "0a600510";
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> Files.exists(frames)
                            && HexFormat.of()
                                    .formatHex(Files.readAllBytes(frames))
                                    .contains(told));
        } finally {
            machine.destroyForcibly().waitFor();
        }
    }
}
