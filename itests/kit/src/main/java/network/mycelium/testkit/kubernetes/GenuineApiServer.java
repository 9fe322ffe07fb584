package network.mycelium.testkit.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import network.mycelium.testkit.FreePorts;
import org.awaitility.Awaitility;

/// The genuine kube-apiserver with its etcd, on loopback. No controller runs, so objects get no status.
public final class GenuineApiServer implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final List<Process> processes = new ArrayList<>();
    private final FreePorts ports = new FreePorts(3);
    private final Path directory;

    private GenuineApiServer(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /// Returns when the server is ready.
    ///
    /// @param directory for its data, its logs and its kubeconfig
    public static GenuineApiServer start(Path etcd, Path apiServer, Path directory)
            throws IOException, GeneralSecurityException {
        var server = new GenuineApiServer(directory);
        boolean ready = false;
        try {
            server.launch(etcd, apiServer);
            ready = true;
            return server;
        } finally {
            if (!ready) {
                server.close();
            }
        }
    }

    private void launch(Path etcd, Path apiServer) throws IOException, GeneralSecurityException {
        String clients = "http://127.0.0.1:" + ports.numbers().get(0);
        String peers = "http://127.0.0.1:" + ports.numbers().get(1);
        int port = ports.numbers().get(2);
        run(
                etcd,
                "--data-dir=etcd",
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                directory.resolve("accounts.key"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        // The plugins that are turned off wait for controllers, or add credentials and tolerations to pods.
        run(
                apiServer,
                "--etcd-servers=" + clients,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--cert-dir=certificates",
                "--token-auth-file=tokens.csv",
                "--authorization-mode=AlwaysAllow",
                "--service-account-issuer=https://localhost",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key",
                "--service-cluster-ip-range=10.96.0.0/16",
                "--endpoint-reconciler-type=none",
                "--disable-admission-plugins=ServiceAccount,DefaultTolerationSeconds,Priority,StorageObjectInUseProtection");
        Awaitility.await("kube-apiserver; see the logs in " + directory)
                .atMost(START_TIMEOUT)
                .pollInterval(Duration.ofMillis(250))
                .failFast("a server has exited", () -> !processes.stream().allMatch(Process::isAlive))
                .ignoreExceptions()
                .until(() -> isReady(port, token));
    }

    private boolean isReady(int port, String token) throws Exception {
        byte[] certificate = Files.readAllBytes(directory.resolve("certificates/apiserver.crt"));
        Files.writeString(kubeconfig(), """
                apiVersion: v1
                kind: Config
                clusters:
                - name: genuine
                  cluster:
                    server: https://127.0.0.1:%d
                    certificate-authority-data: %s
                users:
                - name: admin
                  user:
                    token: %s
                contexts:
                - name: genuine
                  context: {cluster: genuine, user: admin, namespace: default}
                current-context: genuine
                """.formatted(port, Base64.getEncoder().encodeToString(certificate), token));
        try (var client = new KubernetesClient(kubeconfig())) {
            return client.get("/readyz").code() == 200
                    && client.get("/api/v1/namespaces/default").code() == 200;
        }
    }

    private void run(Path program, String... arguments) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.environment().clear();
        processes.add(builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        directory.resolve(program.getFileName() + ".log").toFile())
                .start());
    }

    public Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    /// The processes of etcd and of the API server.
    public List<ProcessHandle> processes() {
        return processes.stream().map(Process::toHandle).toList();
    }

    @Override
    public void close() throws IOException {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
        ports.close();
    }
}
