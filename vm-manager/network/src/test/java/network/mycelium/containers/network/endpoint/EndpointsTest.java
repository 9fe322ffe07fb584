package network.mycelium.containers.network.endpoint;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.EndpointPolicy.Balance;
import network.mycelium.containers.network.EndpointPolicy.Failover;
import network.mycelium.containers.network.EndpointPolicy.Selection;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EndpointsTest {
    private static final InetAddress SERVICE = Lab.address("127.96.0.1");
    private static final InetAddress FIRST = Lab.address("127.97.0.1");
    private static final InetAddress SECOND = Lab.address("127.97.0.2");

    private final Lab lab = new Lab();
    private final int port = Lab.port(SERVICE);
    private final int target = Lab.port(FIRST);

    @AfterEach
    void end() throws IOException {
        lab.close();
    }

    private ServiceView service(EndpointPolicy policy, Replica... replicas) {
        return Lab.service(SERVICE, port, target, policy, replicas);
    }

    /// Who answers a new connection.
    private String answer() throws IOException {
        try (var socket = new Socket(SERVICE, port)) {
            return new String(socket.getInputStream().readNBytes(1), US_ASCII);
        }
    }

    @Test
    void a_service_answers_at_its_address() throws Exception {
        lab.echo("1", FIRST, target);
        Endpoints endpoints = lab.node("a");
        endpoints.serve(service(EndpointPolicy.DEFAULT, Replica.here("web-1", "a", FIRST, 1)));
        byte[] much = new byte[3 << 20];
        new Random(1).nextBytes(much);
        try (var socket = new Socket(SERVICE, port)) {
            assertThat(socket.getInputStream().read()).isEqualTo('1');
            Thread.ofVirtual().start(() -> {
                try {
                    socket.getOutputStream().write(much);
                    socket.shutdownOutput();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            assertThat(socket.getInputStream().readAllBytes()).isEqualTo(much);
        }
        await().until(() -> endpoints.usage().get("web.default").connections() == 0);
        endpoints.drop("web.default");
        assertThat(endpoints.usage()).isEmpty();
        // Who was let in at the last moment hears nothing.
        await().untilAsserted(() -> assertThatIOException().isThrownBy(() -> new Socket(SERVICE, port).close()));
    }

    @Test
    void a_replica_on_another_node_is_reached_by_a_stream() throws Exception {
        lab.echo("1", FIRST, target);
        Endpoints a = lab.node("a");
        Endpoints b = lab.node("b");
        b.serve(Lab.service(SECOND, port, target, EndpointPolicy.DEFAULT, Replica.here("web-1", "b", FIRST, 1)));
        a.serve(service(EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1)));
        byte[] much = new byte[3 << 20];
        new Random(1).nextBytes(much);
        try (var socket = new Socket(SERVICE, port)) {
            assertThat(socket.getInputStream().read()).isEqualTo('1');
            Thread.ofVirtual().start(() -> {
                try {
                    socket.getOutputStream().write(much);
                    socket.shutdownOutput();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            assertThat(socket.getInputStream().readAllBytes()).isEqualTo(much);
        }
    }

    @Test
    void a_dead_replica_is_passed_over_and_comes_back() throws Exception {
        Lab.Server first = lab.echo("1", FIRST, target);
        lab.echo("2", SECOND, target);
        Endpoints endpoints = lab.node("a");
        endpoints.serve(service(
                EndpointPolicy.DEFAULT.with(Selection.ROUND_ROBIN, Balance.ROUND_ROBIN),
                Replica.here("web-1", "a", FIRST, 1),
                Replica.here("web-2", "a", SECOND, 1)));
        assertThat(List.of(answer(), answer())).containsExactlyInAnyOrder("1", "2");
        first.close();
        for (int i = 0; i < 10; i++) {
            assertThat(answer()).isEqualTo("2");
        }
    }

    @Test
    void a_client_waits_while_the_only_replica_moves() throws Exception {
        Endpoints endpoints = lab.node("a");
        var policy = EndpointPolicy.DEFAULT.retrying(3, Duration.ofSeconds(10));
        endpoints.serve(service(policy));
        lab.echo("1", FIRST, target);
        Thread.ofVirtual()
                .start(() -> {
                    await().until(() -> endpoints.usage().size() == 1);
                    endpoints.serve(service(policy, Replica.here("web-1", "a", FIRST, 1)));
                })
                .join();
        assertThat(answer()).isEqualTo("1");
    }

    @Test
    void who_may_not_is_refused_on_both_nodes() throws Exception {
        lab.echo("1", FIRST, target);
        Endpoints a = lab.node("a");
        Endpoints b = lab.node("b");
        ServiceView open = service(EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1));
        var closed = new Access(Set.of("shop.default"), Set.of(), false);
        a.serve(open);
        ServiceView there =
                Lab.service(SECOND, port, target, EndpointPolicy.DEFAULT, Replica.here("web-1", "b", FIRST, 1));
        b.serve(restricted(there, closed));
        assertThatIOException().isThrownBy(this::answerOrFail);
        b.serve(there);
        assertThat(answer()).isEqualTo("1");
        a.serve(restricted(open, closed));
        assertThatIOException().isThrownBy(this::answerOrFail);
        a.serve(restricted(open, new Access(Set.of("shop.default"), Set.of(), true)));
        assertThat(answer()).isEqualTo("1");
    }

    @Test
    void a_container_is_known_by_its_address() throws Exception {
        lab.echo("1", FIRST, target);
        Endpoints a = lab.node("a");
        ServiceView web = service(EndpointPolicy.DEFAULT, Replica.here("web-1", "a", FIRST, 1));
        a.serve(restricted(web, new Access(Set.of("shop.default"), Set.of(), false)));
        assertThatIOException().isThrownBy(() -> answer(SECOND));
        a.serve(new ServiceView(
                "shop",
                "default",
                SERVICE,
                List.of(),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                1,
                List.of(Replica.here("shop-1", "a", SECOND, 1))));
        assertThat(answer(SECOND)).isEqualTo('1');
        assertThatIOException().isThrownBy(() -> answer(FIRST));
    }

    @Test
    void a_container_that_no_view_lists_yet_and_a_vm_belong_to_their_namespace() throws Exception {
        lab.echo("1", FIRST, target);
        Endpoints a = lab.node("a");
        ServiceView web = service(EndpointPolicy.DEFAULT, Replica.here("web-1", "a", FIRST, 1));
        a.serve(restricted(web, new Access(Set.of(), Set.of(), false, Set.of("default"))));
        assertThatIOException().isThrownBy(() -> answer(SECOND));

        a.identifyMachines(Map.of(SECOND, "vm.default"));
        assertThat(answer(SECOND)).isEqualTo('1');
        a.identifyMachines(Map.of(SECOND, "vm.other"));
        assertThatIOException().isThrownBy(() -> answer(SECOND));

        a.identify(_ -> Optional.of(SERVICE));
        assertThat(answer(SECOND)).isEqualTo('1');
    }

    /// What a client at an address of its own hears.
    private int answer(InetAddress client) throws IOException {
        try (var socket = new Socket(SERVICE, port, client, 0)) {
            return socket.getInputStream().read();
        }
    }

    private void answerOrFail() throws IOException {
        if (answer().isEmpty()) {
            throw new IOException("Nothing was said");
        }
    }

    private static ServiceView restricted(ServiceView view, Access access) {
        return new ServiceView(
                view.name(),
                view.namespace(),
                view.address(),
                view.ports(),
                view.policy(),
                access,
                view.wanted(),
                view.replicas());
    }

    @Test
    void an_error_of_one_side_is_seen_by_the_other() throws Exception {
        lab.server(FIRST, target, socket -> {
            socket.getInputStream().read();
            socket.setSoLinger(true, 0);
        });
        Endpoints endpoints = lab.node("a");
        endpoints.serve(service(EndpointPolicy.DEFAULT.with(Failover.IMMEDIATE), Replica.here("web-1", "a", FIRST, 1)));
        try (var socket = new Socket(SERVICE, port)) {
            socket.getOutputStream().write(1);
            assertThatIOException().isThrownBy(() -> socket.getInputStream().read());
        }
    }

    @Test
    void connections_to_a_lost_node_end_and_new_ones_go_elsewhere() throws Exception {
        lab.echo("1", FIRST, target);
        lab.echo("2", SECOND, target);
        Endpoints a = lab.node("a");
        lab.node("b")
                .serve(Lab.service(SECOND, port, target, EndpointPolicy.DEFAULT, Replica.here("web-1", "b", FIRST, 1)));
        a.serve(service(EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1)));
        try (var socket = new Socket(SERVICE, port)) {
            assertThat(socket.getInputStream().read()).isEqualTo('1');
            a.lost("b");
            assertThatIOException().isThrownBy(() -> socket.getInputStream().read());
        }
        a.serve(service(
                EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1), Replica.here("web-2", "a", SECOND, 1)));
        assertThat(answer()).isEqualTo("2");
        a.serve(service(EndpointPolicy.DEFAULT, Replica.elsewhere("web-1", "b", 1)));
        a.returned("b");
        assertThat(answer()).isEqualTo("1");
    }

    @Test
    void a_container_hears_who_its_client_is() throws Exception {
        lab.server(FIRST, target, socket -> {
            byte[] header = socket.getInputStream().readNBytes(28);
            socket.getOutputStream().write(header);
        });
        Endpoints a = lab.node("a");
        var policy = EndpointPolicy.DEFAULT.proxyProtocol(true);
        lab.node("b").serve(Lab.service(SECOND, port, target, policy, Replica.here("web-1", "b", FIRST, 1)));
        for (Replica replica : List.of(Replica.here("web-1", "a", FIRST, 1), Replica.elsewhere("web-1", "b", 1))) {
            a.serve(service(policy, replica));
            try (var socket = new Socket(SERVICE, port)) {
                byte[] header = socket.getInputStream().readNBytes(28);
                assertThat(header).hasSize(28).startsWith(13, 10, 13, 10, 0, 13, 10);
                assertThat(ByteBuffer.wrap(header).getShort(24)).isEqualTo((short) socket.getLocalPort());
            }
        }
    }

    @Test
    void an_address_that_is_taken_is_named() throws Exception {
        lab.echo("1", SERVICE, port);
        Endpoints endpoints = lab.node("a");
        endpoints.serve(service(EndpointPolicy.DEFAULT));
        assertThat(endpoints.problems().get("web.default"))
                .contains("127.96.0.1")
                .contains("in use");
        assertThat(List.copyOf(endpoints.usage().keySet())).containsExactly("web.default");
    }
}
