package network.mycelium.libp2p.provider.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.channel.Multistream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class AddressCheckTest {
    private static Multiaddr address(ServerSocket server) {
        return Multiaddr.parse("/ip4/127.0.0.1/tcp/" + server.getLocalPort());
    }

    private static void answer(ServerSocket server, byte[] answer) {
        Thread.startVirtualThread(() -> {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(answer);
                socket.getInputStream().readAllBytes();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void it_tells_a_node_from_another_server_and_from_none() throws Exception {
        final Multiaddr closed;
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            closed = address(server);
            answer(server, Multistream.proposal("/noise"));
            assertThat(new AddressCheck(Duration.ofSeconds(30)).millis(closed)).isBetween(0L, 30_000L);
            answer(server, "SSH-2.0-OpenSSH\n".repeat(99).getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            assertThatThrownBy(() -> new AddressCheck(Duration.ofSeconds(30)).millis(closed))
                    .hasMessageStartingWith("Something listens at " + closed + ", but it is not a node: ");
            answer(server, new byte[0]);
            assertThatThrownBy(() -> new AddressCheck(Duration.ofMillis(50)).millis(closed))
                    .as("one that says nothing")
                    .hasMessageStartingWith("Something listens at " + closed);
        }
        assertThatThrownBy(() -> new AddressCheck(Duration.ofSeconds(30)).millis(closed))
                .hasMessageStartingWith(closed + " refuses connections");
        assertThatThrownBy(() -> new AddressCheck(Duration.ofSeconds(1)).millis(Multiaddr.parse("/ip4/1.2.3.4/udp/1")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
