package network.mycelium.federation.provider.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.federation.ServiceConnection;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.bridge.BridgeHost;
import network.mycelium.federation.provider.command.AgreementCommands;
import network.mycelium.federation.provider.command.StatusCommands;
import network.mycelium.federation.provider.member.Partner;
import network.mycelium.federation.provider.node.FederationHealth;
import network.mycelium.federation.provider.node.FederationNode;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.provider.LabMember;
import network.mycelium.libp2p.ConnectionGate;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Sealing;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.simulation.host.MemoryHost;

/// A member of a [LabNetwork] that runs federation.
public final class LabNode implements AutoCloseable {
    public final LabMember.Services services;
    public final EchoGateway gateway = new EchoGateway();
    /// The peer ID of its bridge's host.
    public final PeerId key;

    public final Path directory;
    public volatile FederationNode federation;
    /// Its bridge's host, once it has one.
    public volatile MemoryHost bridgeHost;
    /// Whether agreements list an address for its bridge.
    public volatile boolean reachable = true;

    final LabNetwork network;
    final LabMember member;
    private volatile boolean open = true;

    LabNode(LabNetwork network, String name, LabMember member) {
        this.network = network;
        this.member = member;
        this.services = member.services();
        this.key = PeerId.ofPublicKey((network.name + "/" + name).getBytes(UTF_8));
        this.directory = network.lab.directory.resolve(network.name + "-" + name + "-partners");
        start();
        network.lab.nodes.add(this);
    }

    public Sealing sealing() {
        return member.sealing();
    }

    public PeerId id() {
        return services.host().id();
    }

    public void start() {
        federation = new FederationNode(
                new HomeNetwork(services.identity(), services.charters()),
                services.host(),
                services.statements(),
                services.presence(),
                services.envelopes(),
                network.bridges::contains,
                network::now,
                directory,
                this::openHost,
                FederationLab.TIMING);
        federation.services.use(Optional.of(gateway));
    }

    private BridgeHost openHost() {
        MemoryHost host = network.lab.internet.host(key);
        bridgeHost = host;
        return new BridgeHost() {
            @Override
            public Host host() {
                return host;
            }

            @Override
            public List<Multiaddr> addresses() {
                return reachable ? host.addresses() : List.of();
            }

            @Override
            public void gate(ConnectionGate gate) {
                host.gate(gate);
            }

            @Override
            public void close() {
                host.close();
            }
        };
    }

    /// Gives it the role `bridge`, or takes that away.
    public LabNode bridge(boolean has) {
        if (has) {
            network.bridges.add(id());
        } else {
            network.bridges.remove(id());
        }
        federation.wake();
        await().until(() -> federation.local.get().isPresent() == has);
        return this;
    }

    /// Runs a `federation` command.
    public TestCommands.Answer run(String... words) {
        CommandGroup status = new StatusCommands(federation);
        boolean shows = status.commands().commands().stream().anyMatch(command -> command.hasName(words[0]));
        List<String> line = new ArrayList<>(List.of("federation"));
        line.addAll(List.of(words));
        return new TestCommands(shows ? status : new AgreementCommands(federation)).run(line.toArray(String[]::new));
    }

    /// The output of a command that succeeds.
    public String ok(String... words) {
        TestCommands.Answer answer = run(words);
        assertThat(answer.exit()).as(answer.err()).isZero();
        return answer.out().strip();
    }

    /// The error of a command that fails.
    public String error(String... words) {
        TestCommands.Answer answer = run(words);
        assertThat(answer.exit()).as(answer.out()).isNotZero();
        return answer.err();
    }

    public String offer(String... options) {
        List<String> words = new ArrayList<>(List.of("offer"));
        words.addAll(List.of(options));
        return ok(words.toArray(String[]::new));
    }

    /// Returns the answer.
    public String accept(String offer, String name, String... options) {
        List<String> words = new ArrayList<>(List.of("accept", offer, "--as", name));
        words.addAll(List.of(options));
        return ok(words.toArray(String[]::new)).lines().toList().getLast();
    }

    /// Signs a proposal, once it has arrived.
    public void approve(String kind, LabNetwork partner) {
        await().ignoreExceptionsInstanceOf(IdentityException.class)
                .until(() -> services.statements().approve(kind, partner.id()) != null);
    }

    public Partner partner(String name) {
        return federation.router.partner(federation.reader.read().named(name));
    }

    public void awaitState(String name, String state) {
        await().ignoreExceptionsInstanceOf(IllegalArgumentException.class).untilAsserted(() -> {
            Partner partner = partner(name);
            assertThat(partner.state()).as(partner.problem()).isEqualTo(state);
            assertThat(federation.grants().stream()
                            .anyMatch(grant -> grant.name().equals(name)))
                    .isEqualTo(partner.grant().isPresent());
        });
    }

    /// Opens a connection to an imported service, as the service proxy would once it has the import.
    public ServiceConnection connect(String partner, String service) throws IOException {
        await().until(() -> gateway.imported(partner).contains(service));
        return gateway.dial(partner, service);
    }

    /// The details of this node's audit entries for a step, such as `offer`.
    public List<String> audit(String step) throws IdentityException {
        return services.identity().audit().stream()
                .filter(entry -> entry.action().equals("federation-" + step))
                .map(NetworkIdentity.AuditEntry::details)
                .toList();
    }

    public List<String> problems() {
        return new FederationHealth(federation)
                .look().problems().stream().map(HealthCheck.Problem::problem).toList();
    }

    boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            federation.close();
            member.close();
        }
    }
}
