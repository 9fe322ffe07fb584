package network.mycelium.kubernetes.provider.server;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.component.director.file.FileDocumentReader;
import network.mycelium.http.access.BearerCheck;
import network.mycelium.http.access.Tokens;
import network.mycelium.http.server.Certificates;
import network.mycelium.http.server.HttpsListener;
import network.mycelium.https.TokenGrant;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.kubernetes.core.api.GarbageCollector;
import network.mycelium.kubernetes.core.api.ObjectApi;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.BodyReader;
import network.mycelium.kubernetes.core.store.CachedStore;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.node.command.Access;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.kubernetes.Kubectl;
import network.mycelium.testkit.kubernetes.KubernetesClient;

/// The real server and TLS listener in the test's JVM, over a store in memory, with the garbage collector.
public final class TestApiServer implements AutoCloseable {
    public final CachedStore store;
    public final ControllerWrites writes;
    public final ObjectApi api;
    /// With an operator token.
    public final Path kubeconfig;
    public final KubernetesClient client;

    /// The entries that [WriteAudit#flush] has written.
    final List<Deed> audited = new CopyOnWriteArrayList<>();

    final WriteAudit audit = new WriteAudit(audited::add);
    final Tokens tokens;
    final ApiServer server;
    private final Path directory;
    private final HttpsListener listener;
    private final ControlLoop collector;

    public TestApiServer(Path directory) throws Exception {
        this(directory, new MemoryStore(), WritePolicy.NONE, (_, _, _) -> {
            throw StatusException.unavailable("no pod runs in this test");
        });
    }

    public TestApiServer(Path directory, CachedStore store, WritePolicy policy, PodStreams streams) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.store = store;
        Clock clock = Clock.systemUTC();
        writes = new ControllerWrites(store, clock, UUID::randomUUID);
        api = new ObjectApi(store, policy, clock, UUID::randomUUID);
        var garbage = new GarbageCollector(store, writes, clock);
        garbage.pass();
        collector = ControlLoop.every("garbage collector", ControlLoop.UNTIL_WOKEN, garbage::pass)
                .start();
        store.listen(change -> {
            if (GarbageCollector.isRelevant(change)) {
                collector.wake();
            }
        });
        server = new ApiServer(
                new Parts(store, api, streams, audit), new BodyReader(new FileDocumentReader()), clock, new Metrics());
        tokens = new Tokens(directory.resolve("tokens"), clock);
        listener = new HttpsListener(
                InetAddress.getLoopbackAddress(),
                0,
                Certificates.selfSigned(directory, clock),
                new BearerCheck(tokens),
                server);
        kubeconfig = kubeconfig(new TokenGrant("admin", Access.FULL, true, List.of()));
        client = new KubernetesClient(kubeconfig);
    }

    private record Parts(CachedStore store, ObjectApi api, PodStreams streams, WriteAudit audit)
            implements ApiServer.Backend {}

    /// Creates a token, and writes a kubeconfig with it.
    public Path kubeconfig(TokenGrant grant) throws IOException {
        String token = tokens.make(grant.name(), grant.access(), grant.signs(), Optional.empty(), grant.namespaces())
                .secret();
        var config = new Kubeconfig(
                "test",
                "https://127.0.0.1:" + listener.port(),
                listener.certificate(),
                Kubeconfig.dnsName(listener.certificate()),
                grant.name(),
                token,
                grant.namespaces().stream().findFirst().orElse("default"));
        return Files.writeString(directory.resolve(grant.name() + ".kubeconfig"), config.yaml());
    }

    /// Skips the test if the program is not installed.
    ///
    /// @param name such as `kubectl-1.34` or `helm-4`
    public Kubectl program(String name) {
        return new Kubectl(KubernetesPrograms.path(name), kubeconfig);
    }

    @Override
    public void close() throws InterruptedException {
        client.close();
        listener.close();
        collector.close();
        collector.join();
    }
}
