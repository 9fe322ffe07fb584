package network.mycelium.federation.provider.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.lab.EchoGateway;
import network.mycelium.federation.provider.lab.FederationLab;
import network.mycelium.federation.provider.lab.TwoNetworks;
import network.mycelium.federation.provider.service.ServiceRequest;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LevelsTest extends TwoNetworks {
    private static final OperationHandler ADMITS_ALL = new OperationHandler() {
        @Override
        public Optional<String> refusal(Grant grant, byte[] request) {
            return Optional.empty();
        }

        @Override
        public void serve(Grant grant, byte[] request, BridgeStream stream) throws IOException {
            stream.send(stream.receive(10));
        }
    };

    /// The importer sends its requests straight to the other bridge, so that only the exporting side decides.
    @ParameterizedTest
    @CsvSource({"acme, bob", "bob, acme"})
    void the_exporting_bridge_checks_every_operation_at_every_level(String lowering, String partner) throws Exception {
        acme.founder.federation.handle(Operation.BLOCKS, ADMITS_ALL);
        acme.founder.federation.handle(Operation.MIGRATE, ADMITS_ALL);
        FederationLab.federate(
                acme, bob, "--level", "migration", "--export", "service/shop", "--export", "namespace/lab");
        Map<Level, String> expected = Map.of(
                Level.BLOCKED, "[] []",
                Level.DISCOVERY, "[shop.default] []",
                Level.SERVICE_ACCESS, "[shop.default] [shop.default]",
                Level.DATA_SHARING, "[shop.default] [shop.default, blocks]",
                Level.FULL_BRIDGE, "[shop.default, tool.lab] [shop.default, tool.lab, blocks]",
                Level.MIGRATION, "[shop.default, tool.lab] [shop.default, tool.lab, blocks, migrate]");
        for (Level level : Level.values()) {
            (lowering.equals("acme") ? acme : bob).founder.ok("update", partner, "--level", level.text());
            await().untilAsserted(() -> {
                assertThat(acme.founder.federation.grants())
                        .extracting(Grant::level)
                        .containsExactly(level);
                assertThat(bob.founder.federation.grants())
                        .extracting(Grant::level)
                        .containsExactly(level);
                assertThat(listed() + " " + admitted()).isEqualTo(expected.get(level));
                assertThat(bob.founder.gateway.imported("acme").isEmpty())
                        .isEqualTo(!level.includes(Level.SERVICE_ACCESS));
            });
        }
    }

    private List<String> listed() {
        return bob.founder.federation.local.get().orElseThrow().status().links().getFirst().services().stream()
                .map(ServiceListing::service)
                .toList();
    }

    private List<String> admitted() throws IOException {
        List<String> admitted = new ArrayList<>();
        for (String service : List.of(SHOP, "db.default", "tool.lab")) {
            if (admits("service", new ServiceRequest(service, 80, false).toBytes())) {
                admitted.add(service);
            }
        }
        for (String operation : List.of("blocks", "migrate", "statement", "raft", "command", "secret", "component")) {
            if (admits(operation, new byte[0])) {
                admitted.add(operation);
            }
        }
        return admitted;
    }

    private boolean admits(String operation, byte[] request) throws IOException {
        try (Stream stream = bob.founder.bridgeHost.open(acme.founder.key, BridgeStreams.PROTOCOL)) {
            Delimited.write(stream, new StreamRequest(bob.id(), operation, request).toBytes());
            Reply.expect(stream.input());
            return true;
        } catch (RefusedException e) {
            return false;
        }
    }

    @Test
    void a_bridge_offers_no_protocol_of_its_network() {
        assertThat(acme.founder.bridgeHost.protocols())
                .containsExactlyInAnyOrder(Handshake.PROTOCOL, BridgeStreams.PROTOCOL, Discovery.PROTOCOL);
    }

    @Test
    void a_lower_level_and_a_removed_handler_reset_their_streams() throws Exception {
        AutoCloseable blocks = acme.founder.federation.handle(Operation.BLOCKS, ADMITS_ALL);
        acme.founder.federation.handle(Operation.MIGRATE, ADMITS_ALL);
        FederationLab.federate(acme, bob, "--level", "migration", "--export", "service/shop");
        ServiceConnection shop = shop(bob.founder);
        BridgeStream fetching = bob.founder.federation.open("acme", Operation.BLOCKS, new byte[0]);
        BridgeStream moving = bob.founder.federation.open("acme", Operation.MIGRATE, new byte[0]);

        acme.founder.ok("update", "bob", "--level", "data-sharing");
        assertThatThrownBy(() -> moving.receive(10)).isInstanceOf(Libp2pException.class);
        blocks.close();
        assertThatThrownBy(() -> fetching.receive(10)).isInstanceOf(Libp2pException.class);
        EchoGateway.assertEchoes(shop);
    }

    @Test
    void streams_past_the_limit_are_refused_until_one_ends() throws Exception {
        FederationLab.federate(acme, bob, "--export", "service/shop", "--streams", "2");
        ServiceConnection first = shop(bob.founder);
        ServiceConnection second = shop(bob.founder);

        assertThatThrownBy(() -> shop(bob.founder)).hasMessage("the agreement's limit of 2 streams is reached");

        EchoGateway.assertEchoes(second);
        first.close();
        await().ignoreExceptions().untilAsserted(() -> shop(bob.founder).close());
    }

    @Test
    void the_streams_of_an_agreement_share_its_bandwidth() throws Exception {
        FederationLab.federate(acme, bob, "--export", "service/shop", "--bandwidth", "100K");
        List<ServiceConnection> connections = List.of(shop(bob.founder), shop(bob.founder));
        byte[] buffer = new byte[55 << 10];
        long start = System.nanoTime();
        for (ServiceConnection connection : connections) {
            connection.write(buffer, 0, buffer.length);
        }
        for (ServiceConnection connection : connections) {
            for (int have = 0; have < buffer.length; ) {
                have += connection.read(buffer, have, buffer.length - have);
            }
        }
        // A lower bound, which a slow machine cannot break: 110 KiB less a burst of 10 KiB.
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(950));
    }
}
