package network.mycelium.containers.network.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Laboratory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Packets between hosts, containers and a virtual machine that moves, by real TCP in namespaces.
class MachineRoutesTest {
    private static final int PORT = 7;

    @TempDir
    Path folder;

    @BeforeAll
    static void needed() {
        assumeTrue(Laboratory.missing().isEmpty(), () -> Laboratory.missing().orElse(""));
    }

    /// Sends back what it hears, each number once.
    private static void echo(Host host) throws IOException {
        ServerSocket server = host.call(() -> new ServerSocket(PORT));
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    Thread.ofVirtual().start(() -> {
                        try (client) {
                            client.getInputStream().transferTo(client.getOutputStream());
                        } catch (IOException e) {
                            // The client went.
                        }
                    });
                }
            } catch (IOException e) {
                // The test ended.
            }
        });
    }

    private static Socket connect(Host from, String to) throws IOException {
        return from.call(() -> {
            var socket = new Socket();
            socket.connect(new InetSocketAddress(to, PORT), 5_000);
            socket.setSoTimeout(20_000);
            socket.setTcpNoDelay(true);
            return socket;
        });
    }

    private static void talk(Socket socket, int from, int to) throws IOException {
        var out = new DataOutputStream(socket.getOutputStream());
        var in = new DataInputStream(socket.getInputStream());
        for (int i = from; i < to; i++) {
            out.writeInt(i);
            assertThat(in.readInt()).isEqualTo(i);
        }
    }

    @Test
    void a_connection_goes_on_when_its_machine_goes_on_elsewhere() throws Exception {
        try (var lab = new MachineLab(folder, 3, 1500)) {
            echo(lab.machine());
            String address = MachineLab.MACHINE.getHostAddress();
            try (Socket near = connect(lab.laboratory.host(0), address);
                    Socket far = connect(lab.laboratory.host(2), address)) {
                assertThat(far.getLocalAddress()).isEqualTo(MachineLab.own(2));
                for (int i = 0; i < 6; i++) {
                    talk(near, 100 * i, 100 * i + 100);
                    talk(far, 100 * i, 100 * i + 100);
                    lab.move((i + 1) % 3);
                }
            }
        }
    }

    /// By UDP, which sends nothing again. This machine is not paused, so it receives the packet on both nodes.
    @Test
    void the_packets_of_a_machines_last_pause_follow_it() throws Exception {
        try (var lab = new MachineLab(folder, 2, 1500);
                DatagramSocket server = lab.machine().call(() -> new DatagramSocket(PORT));
                DatagramSocket client = lab.laboratory.host(0).call(DatagramSocket::new)) {
            echo(lab.machine());
            server.setSoTimeout(20_000);
            try (Socket probe = connect(lab.laboratory.host(0), MachineLab.MACHINE.getHostAddress())) {
                Runnable forward = lab.record();
                client.send(new DatagramPacket(new byte[] {42}, 1, MachineLab.MACHINE, PORT));
                assertThat(receive(server)).isEqualTo(42);
                lab.move(1);
                talk(probe, 0, 1);

                forward.run();

                assertThat(receive(server)).isEqualTo(42);
            }
        }
    }

    private static int receive(DatagramSocket socket) throws IOException {
        var packet = new DatagramPacket(new byte[1], 1);
        socket.receive(packet);
        return packet.getData()[0];
    }

    /// The machine's node has a stream to there from before, and nobody tells it.
    @Test
    void a_node_that_begins_anew_reaches_a_machine_elsewhere() throws Exception {
        try (var lab = new MachineLab(folder, 2, 1500)) {
            echo(lab.machine());
            String address = MachineLab.MACHINE.getHostAddress();
            try (Socket before = connect(lab.laboratory.host(1), address)) {
                talk(before, 0, 10);
            }
            lab.renew(1);
            try (Socket after = connect(lab.laboratory.host(1), address)) {
                talk(after, 0, 10);
            }
        }
    }

    @Test
    void a_confined_machine_opens_no_private_connection_and_still_responds() throws Exception {
        try (var lab = new MachineLab(folder, 2, 1500)) {
            echo(lab.machine());
            echo(lab.laboratory.host(1));
            lab.networks.getFirst().confine(List.of(new EgressPolicy(List.of(MachineLab.MACHINE), List.of())));
            lab.overlayOf(0).forbid((_, _) -> true);

            assertThatIOException()
                    .isThrownBy(
                            () -> connect(lab.machine(), lab.laboratory.host(1).address()))
                    .withMessageContaining("No route to host");
            for (int node = 0; node < 2; node++) {
                try (Socket in = connect(lab.laboratory.host(node), MachineLab.MACHINE.getHostAddress())) {
                    talk(in, 0, 3);
                }
            }
            long dropped = lab.overlayOf(0).dropped();
            lab.machine()
                    .run(
                            "bash",
                            "-c",
                            "echo x >/dev/udp/%s/7".formatted(MachineLab.own(1).getHostAddress()));
            await().until(() -> lab.overlayOf(0).dropped() > dropped);
        }
    }

    @Test
    @Tag("slow")
    void containers_reach_a_machine_and_it_reaches_the_world() throws Exception {
        try (var lab = new MachineLab(folder, 2, 1500)) {
            echo(lab.machine());
            Attachment container = lab.networks.get(1).attach("web-1");
            String said = new Tools(lab.laboratory.host(1).prefix())
                    .run(
                            "",
                            List.of(
                                    "nsenter",
                                    "--net=" + container.namespace(),
                                    "timeout",
                                    "10",
                                    "bash",
                                    "-c",
                                    "exec 3<>/dev/tcp/%s/%d; echo hello >&3; read answer <&3; echo $answer"
                                            .formatted(MachineLab.MACHINE.getHostAddress(), PORT)));
            assertThat(said.strip()).isEqualTo("hello");

            // Host 1 has the same server at two addresses: one of the world, and one that is for answers alone.
            echo(lab.laboratory.host(1));
            try (Socket out = connect(lab.machine(), lab.laboratory.host(1).address())) {
                out.getOutputStream().write("world".getBytes(US_ASCII));
                assertThat(out.getInputStream().readNBytes(5))
                        .asString(US_ASCII)
                        .isEqualTo("world");
            }
            assertThatIOException()
                    .isThrownBy(() -> connect(lab.machine(), MachineLab.own(1).getHostAddress()))
                    .withMessageContaining("timed out");
        }
    }
}
