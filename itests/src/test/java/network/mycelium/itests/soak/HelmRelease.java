package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import network.mycelium.itests.KubernetesAccess;
import network.mycelium.testkit.hosts.Door;
import network.mycelium.testkit.hosts.Http;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import org.json.JSONObject;

/// A Helm release of two stateless replicas. A write is a ConfigMap, which only the operator's node accepts.
final class HelmRelease implements Service, AutoCloseable {
    static final String PROGRAM = "helm-4";

    private static final int PORT = 8083;
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String TEMPLATE = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: site}
            data: {index.html: ok}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: site}
            spec:
              replicas: 2
              selector: {matchLabels: {app: site}}
              template:
                metadata: {labels: {app: site}}
                spec:
                  containers:
                    - name: web
                      image: busybox
                      command: [httpd, -f, -h, /site]
                      env: [{name: REVISION, value: "{{ .Release.Revision }}"}]
                      ports: [{containerPort: 80, hostPort: %d}]
                      volumeMounts: [{name: site, mountPath: /site}]
                  volumes: [{name: site, configMap: {name: site}}]
            """.formatted(PORT);

    private final Cluster cluster;
    private final Path chart;
    private final Door door;
    private KubernetesAccess access;

    HelmRelease(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.chart = cluster.temp.resolve("chart");
        this.door = new Door(cluster.network.host(FOUNDER), 6443);
    }

    @Override
    public String name() {
        return "site";
    }

    @Override
    public boolean isListedAs(String deployment) {
        return deployment.startsWith("site-");
    }

    @Override
    public void deploy() throws Exception {
        Files.writeString(Files.createDirectories(chart.resolve("templates")).resolve("site.yaml"), TEMPLATE);
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: site, version: 1.0.0}");
        access = KubernetesAccess.open(cluster.node(FOUNDER), "--server", "https://127.0.0.1:" + door.port());
        helm("install", "site", chart.toString());
        cluster.await("the release").until(() -> {
            probe(FOUNDER);
            return true;
        });
    }

    void upgrade() throws Exception {
        helm("upgrade", "site", chart.toString());
    }

    void rollBack() throws Exception {
        helm("rollback", "site");
    }

    private void helm(String... words) throws Exception {
        cluster.await("the Kubernetes API")
                .until(() ->
                        new JSONObject(cluster.query(FOUNDER, "kubernetes", "status", "--json")).getBoolean("ready"));
        access.program(PROGRAM).run(words).ok();
    }

    @Override
    public void probe(int host) throws IOException {
        cluster.outside.call(() -> Http.get(cluster.address(host, PORT), "/", Cluster.REQUEST));
    }

    @Override
    public OptionalInt write(long number) throws Exception {
        try (KubernetesClient client = access.client()) {
            client.send("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"n%d\"}}".formatted(number))
                    .ok();
        }
        return OptionalInt.empty();
    }

    @Override
    public Set<Long> read() throws Exception {
        Set<Long> numbers = new HashSet<>();
        try (KubernetesClient client = access.client()) {
            for (Object item : client.get(CONFIG_MAPS).ok().getJSONArray("items")) {
                String name = (String) ((JSONObject) item).query("/metadata/name");
                if (name.matches("n\\d+")) {
                    numbers.add(Long.valueOf(name.substring(1)));
                }
            }
        }
        return numbers;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(20);
    }

    @Override
    public OptionalInt needs() {
        return OptionalInt.of(FOUNDER);
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
