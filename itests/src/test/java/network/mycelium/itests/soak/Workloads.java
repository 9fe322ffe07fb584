package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// The workloads of a run, each with its client.
final class Workloads implements AutoCloseable {
    /// The components that only one workload requires.
    private static final Map<String, List<String>> OWN_COMPONENTS = Map.of(
            "series", List.of("http", "telemetry"), "site", List.of("kubernetes"), "jobs", List.of("wasm", "jobs"));

    static final List<String> NAMES =
            List.of("db", "local", "host-path", "site", "keys", "weather", "pins", "mfs", "series", "jobs");

    final List<Client> clients = new CopyOnWriteArrayList<>();

    /// What is directed to all nodes.
    final List<String> components = new ArrayList<>(List.of("spores", "containers", "ipfs"));

    private final Cluster cluster;

    Workloads(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Deploys every workload on hosts with their own disks.
    ///
    /// @param skipped names of workloads to omit
    void deployAll(Set<String> skipped) throws Exception {
        for (int host : cluster.hosts()) {
            allowHostPath(host);
        }
        NAMES.stream()
                .filter(name -> !skipped.contains(name))
                .forEach(name -> components.addAll(OWN_COMPONENTS.getOrDefault(name, List.of())));
        for (String component : components) {
            cluster.operate(FOUNDER, "network", "direct", component);
        }
        for (int host : cluster.hosts()) {
            cluster.await("the components of " + cluster.name(host))
                    .until(() -> cluster.rows(host, "component", "list").stream()
                            .filter(row -> row.getString("state").equals("ACTIVE"))
                            .map(row -> row.getString("name"))
                            .toList()
                            .containsAll(components));
        }
        cluster.network.awaitVoters(3);
        for (String image : skipped.contains("db") ? List.of("busybox") : List.of("busybox", "postgres")) {
            // A slow uplink would take a quarter of an hour to pass PostgreSQL on.
            for (int host : Cluster.SLOW ? cluster.hosts() : List.of(FOUNDER)) {
                cluster.operate(host, "container", "import", ContainerNetwork.image(image), image);
            }
        }
        var all = new ArrayList<Workload>(List.of(
                new Postgres(cluster),
                new Guestbook(cluster, "local", "data:/data", 8081),
                new Guestbook(cluster, "host-path", hostPath() + ":/data", 8082),
                new Keys(cluster),
                new DirectedBundle(cluster),
                new Pins(cluster),
                new MutableFiles(cluster),
                new Samples(cluster),
                new Jobs(cluster)));
        all.removeIf(workload -> skipped.contains(workload.name()));
        if (!skipped.contains("site")) {
            all.add(new HelmRelease(cluster));
        }
        for (Workload workload : all) {
            deploy(workload);
        }
    }

    void deploy(Workload workload) throws Exception {
        workload.deploy();
        clients.add(new Client(workload));
    }

    private Path hostPath() {
        return cluster.node(FOUNDER).home.resolveSibling("srv");
    }

    /// Creates the directory on a host's disk, and lets containers mount it.
    void allowHostPath(int host) throws IOException {
        cluster.network.host(host).run("mkdir", "-p", hostPath().toString());
        Path config = Files.createDirectories(cluster.node(host).home.resolve("config"));
        Files.writeString(config.resolve("container-paths"), hostPath() + "\n");
        cluster.network.host(host).run("sync", "--file-system", hostPath().toString());
    }

    <T> List<T> all(Class<T> type) {
        return clients.stream()
                .map(client -> client.workload)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    Client client(Workload workload) {
        return clients.stream()
                .filter(client -> client.workload.equals(workload))
                .findFirst()
                .orElseThrow();
    }

    /// How many writes were acknowledged.
    long acknowledged() {
        return clients.stream().mapToLong(client -> client.ledger.count()).sum();
    }

    @Override
    public void close() throws Exception {
        for (Client client : clients) {
            client.close();
        }
        for (AutoCloseable workload : all(AutoCloseable.class)) {
            workload.close();
        }
    }
}
