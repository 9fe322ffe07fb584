package network.mycelium.containers.network.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Exposure;
import network.mycelium.containers.network.Exposure.Publication;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PublishedPortsTest {
    private static final InetAddress HOST = Lab.address("127.31.0.1");
    private static final InetAddress FIRST = Lab.address("127.31.1.1");
    private static final InetAddress SECOND = Lab.address("127.31.1.2");

    private final Lab lab = new Lab();
    private final int port = Lab.port(HOST);

    @AfterEach
    void end() throws IOException {
        lab.close();
    }

    /// No container and no process of a node may connect.
    private ServiceView web(String address, boolean here, Replica... replicas) {
        ServicePort declared = ServicePort.tcp(port, port);
        var published = new Publication(declared, port, Optional.of(HOST), here);
        return new ServiceView(
                "web",
                "default",
                Lab.address(address),
                List.of(declared),
                EndpointPolicy.DEFAULT,
                new Access(Set.of(), Set.of(), false, Set.of("nobody")),
                replicas.length,
                List.of(replicas),
                new Exposure(List.of(published), Map.of(), List.of(), List.of(), false, "", Optional.empty()));
    }

    private char answer() throws IOException {
        try (var socket = new Socket(HOST, port)) {
            return (char) socket.getInputStream().read();
        }
    }

    @Test
    void any_client_reaches_the_replicas_of_all_nodes() throws Exception {
        lab.echo("1", FIRST, port);
        lab.echo("2", SECOND, port);
        lab.node("a")
                .serve(web(
                        "127.31.2.1", true, Replica.here("web-1", "a", FIRST, 1), Replica.elsewhere("web-2", "b", 1)));
        lab.node("b").serve(web("127.31.2.2", false, Replica.here("web-2", "b", SECOND, 1)));

        // The first connection stays open, so the other replica has the fewest.
        try (var open = new Socket(HOST, port)) {
            assertThat(List.of((char) open.getInputStream().read(), answer())).containsExactlyInAnyOrder('1', '2');
        }
    }

    @Test
    void a_port_that_is_taken_is_reported_until_it_is_free() throws Exception {
        lab.echo("1", FIRST, port);
        Lab.Server other = lab.echo("x", HOST, port);
        Endpoints node = lab.node("a");
        ServiceView web = web("127.31.2.1", true, Replica.here("web-1", "a", FIRST, 1));

        node.serve(web);
        assertThat(node.unpublished().get("web.default")).startsWith("Cannot publish port %d: ".formatted(port));
        assertThat(node.problems()).isEqualTo(node.unpublished());

        other.close();
        node.serve(web);
        assertThat(node.problems()).isEmpty();
        assertThat(answer()).isEqualTo('1');
    }
}
