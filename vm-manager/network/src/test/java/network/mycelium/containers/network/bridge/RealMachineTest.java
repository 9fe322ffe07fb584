package network.mycelium.containers.network.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.mycelium.containers.machines.disk.Disk;
import network.mycelium.containers.machines.disk.DiskServer;
import network.mycelium.containers.machines.link.GuestLink;
import network.mycelium.containers.machines.link.Lease;
import network.mycelium.containers.machines.link.Overlay;
import network.mycelium.containers.machines.link.Route;
import network.mycelium.containers.machines.link.Tun;
import network.mycelium.testing.TestGuest;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Linux in QEMU, whose disk and network are a node's.
class RealMachineTest {
    private static final InetAddress ROUTER = InetAddress.ofLiteral("10.96.0.1");
    private static final Lease LEASE =
            new Lease("02:00:00:00:00:01", MachineLab.MACHINE, 16, ROUTER, ROUTER, "machine", 1500);
    private static final int DISK = 16 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void it_goes_on_while_its_node_restarts() throws Exception {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
        Path guest = TestGuest.directory();
        Files.createFile(folder.resolve("image"));
        try (var laboratory = new Laboratory(folder, 1)) {
            Host host = laboratory.host(0);
            var network = new NodeNetwork(NetworkSettings.of("node"), new Tools(host.prefix()));
            Tun tun = host.call(() -> Tun.open(network.machines()));
            network.machines(MachineLab.own(0), LEASE.mtu()).lead(Set.of(LEASE.address()));
            Process machine = null;
            try (Overlay overlay = Overlay.start(tun, MachineLab.own(0), address -> Route.LOCAL, node -> {
                throw new IOException("There is no other node");
            })) {
                Socket client;
                try (var node = new Node(overlay)) {
                    machine = start(guest);
                    client = connect(host);
                    assertThat(next(client)).isEqualTo(1);
                    awaitRounds(1);
                }
                int before = rounds();
                try (var node = new Node(overlay)) {
                    assertThat(next(client)).isEqualTo(2);
                    awaitRounds(before + 3);
                }
                assertThat(said()).doesNotContain("wrong");
            } finally {
                if (machine != null) {
                    machine.destroyForcibly().waitFor();
                }
                network.close();
            }
        }
    }

    /// What a node's process has for a machine, and takes with it when it ends.
    private final class Node implements AutoCloseable {
        private final Disk disk = Disk.open(folder.resolve("image"), folder.resolve("disk"), DISK);
        private final DiskServer server = DiskServer.start(folder.resolve("disk.socket"), disk);
        private final GuestLink link;

        Node(Overlay overlay) throws IOException {
            link = overlay.connect(folder.resolve("net.socket"), LEASE);
        }

        @Override
        public void close() throws IOException {
            link.close();
            server.close();
            disk.close();
        }
    }

    private Process start(Path guest) throws IOException {
        String command =
                "qemu-system-x86_64 -M pc -m 96 -accel tcg -cpu qemu64 -nodefaults -no-user-config -display none"
                        + " -serial file:console -kernel GUEST/kernel -initrd GUEST/initramfs"
                        + " -blockdev driver=nbd,node-name=disk,reconnect-delay=60,server.type=unix,server.path=disk.socket"
                        + " -device virtio-blk-pci,drive=disk"
                        + " -netdev stream,id=net,server=on,addr.type=unix,addr.path=net.socket"
                        + " -device virtio-net-pci,netdev=net,romfile=,mac=" + LEASE.card() + " -append";
        var words = new ArrayList<>(
                List.of(command.replace("GUEST", guest.toString()).split(" ")));
        words.add("console=ttyS0 quiet counter=1 disk=4");
        return new ProcessBuilder(words).directory(folder.toFile()).inheritIO().start();
    }

    private static Socket connect(Host host) {
        return await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> host.call(() -> {
                            var socket = new Socket();
                            socket.connect(new InetSocketAddress(LEASE.address(), 7777), 1_000);
                            return socket;
                        }),
                        Socket::isConnected);
    }

    private static int next(Socket client) throws IOException {
        client.setSoTimeout((int) PATIENCE.toMillis());
        client.getOutputStream().write('\n');
        var line = new StringBuilder();
        for (int c = client.getInputStream().read();
                c != '\n';
                c = client.getInputStream().read()) {
            line.append((char) c);
        }
        return Integer.parseInt(line.toString());
    }

    private String said() throws IOException {
        return Files.readString(folder.resolve("console"), US_ASCII);
    }

    /// How often it wrote its disk and read it back, as it says now and then.
    private int rounds() throws IOException {
        return said().split("disk: round").length - 1;
    }

    private void awaitRounds(int count) {
        await().atMost(PATIENCE).until(() -> rounds() >= count);
    }
}
