package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.kubernetes.Kubectl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Workloads that the genuine kubectl writes run in containers on real nodes.
@Timeout(value = 1200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("kubernetes")
class KubernetesWorkloadsIT {
    private static final String KUBECTL = "kubectl-1.34";
    private static final String TIMEOUT = " --timeout=150s";
    private static final int WRITES = 10;

    @TempDir
    Path temp;

    private ContainerNetwork network;
    private NodeProcess node;
    private Kubectl kubectl;

    @Test
    void deployments_jobs_and_stateful_sets_run_update_and_go() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        try (var hosts = new ContainerNetwork(temp, 1)) {
            start(hosts, "busybox", 1);
            connect(0);
            apply("workloads");
            awaitOutput("get pods -l app=web -o yaml", "secret \"keys\" not found");
            byte[] large = new byte[1_000_000];
            new Random(1).nextBytes(large);
            run("create secret generic keys --from-literal=password=pa$$word --from-file=large="
                    + Files.write(temp.resolve("large"), large));
            run("rollout status deployment/web" + TIMEOUT);
            assertThat(shell("deployment/web", "echo $GREETING; wget -qO- web; wc -c </keys/large; id; /site/run.sh"))
                    .containsPattern(
                            "^one pa\\$\\$word from web-\\w+-\\d\nfirst\n1000000\nuid=1000 .*2000\nexecutable$");

            run("patch configmap site -p {\"data\":{\"index.html\":\"second\"}}");
            await().atMost(SOON)
                    .until(() -> shell("deployment/web", "wget -qO- web").equals("second"));
            run("set env deployment/web VERSION=two");
            run("rollout status deployment/web" + TIMEOUT);
            assertThat(shell("deployment/web", "echo $GREETING")).startsWith("two ");
            run("rollout undo deployment/web");
            run("rollout status deployment/web" + TIMEOUT);
            assertThat(shell("deployment/web", "echo $GREETING")).startsWith("one ");

            run("wait --for=condition=Complete job/count" + TIMEOUT);
            assertThat(run("logs -l job-name=count").lines()).containsExactlyInAnyOrder("index 0", "index 1");
            run("wait --for=jsonpath={.status.phase}=Failed pod/failing" + TIMEOUT);
            assertThat(run("get pod failing -o jsonpath={..exitCode}")).isEqualTo("3");
            awaitOutput("get pod as-root -o yaml", "must not run as root");

            run("rollout status statefulset/db" + TIMEOUT);
            assertThat(shell("db-1", "echo kept >/data/file; touch /tmp/scratch; grep ' /tmp ' /proc/self/mountinfo"))
                    .contains("/scratch/scratch ");
            assertThat(Long.parseLong(shell("db-1", "df -Pm /data | awk 'NR == 2 {print $2}'")))
                    .isBetween(900L, 1024L);
            run("patch pvc data-db-0 -p {\"spec\":{\"resources\":{\"requests\":{\"storage\":\"20Gi\"}}}}");
            awaitOutput("get pvc data-db-0 -o jsonpath={.status.capacity.storage}", "20Gi");
            run("rollout status statefulset/db" + TIMEOUT);
            assertThat(Long.parseLong(shell("db-0", "df -Pm /data | awk 'NR == 2 {print $2}'")))
                    .isGreaterThan(19_000);
            shell("db-1", "touch /tmp/scratch");
            run("delete pod db-1" + TIMEOUT);
            awaitOutput("get pod db-1", "1/1");
            assertThat(shell("db-1", "hostname -f; cat /data/file; ls /tmp"))
                    .isEqualTo("db-1.db.default.svc.cluster.local\nkept");
            assertThat(shell("db-0", "ls /data; nslookup -type=a db-1.db.default.svc.cluster.local"))
                    .doesNotContain("file")
                    .contains(run("get pod db-1 -o jsonpath={.status.podIP}"));

            run("delete -f " + manifest("workloads") + TIMEOUT);
            await().atMost(SOON)
                    .until(() -> TestNetwork.rows(node, "container", "services").isEmpty());
            assertThat(run("get pods,replicasets,endpoints -o name")).isEmpty();
        }
    }

    @Test
    void etcd_loses_the_node_that_signs_and_no_acknowledged_write() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        try (var hosts = new ContainerNetwork(temp, 3)) {
            charter(hosts, "add", "node1");
            charter(hosts, "rule", "*,directive,secret", "1");
            start(hosts, "etcd", 2);
            hosts.awaitVoters(3);
            await().atMost(SOON).until(() -> signs(0) || signs(1));
            int victim = signs(0) ? 0 : 1;
            int survivor = 1 - victim;
            connect(victim);
            apply("etcd");
            run("rollout status statefulset/etcd" + TIMEOUT);
            run("rollout status daemonset/writer" + TIMEOUT);
            Kubectl doomed = kubectl;
            connect(survivor);
            String member = podOn(survivor, "etcd");
            String returning = podOn(victim, "etcd");
            String writer = podOn(survivor, "writer");
            awaitMoreWrites(writer);

            // The node dies with a change that it has stored, and may not have signed.
            doomed.run("create", "deployment", "late", "--image=etcd", "--", "sleep", "1000")
                    .ok();
            hosts.cutPower(victim);
            awaitMoreWrites(writer);
            await().atMost(SOON).until(() -> signs(survivor));
            run("rollout status deployment/late" + TIMEOUT);
            awaitOutput("get statefulset etcd", "2/3");
            assertStored(writer, member);
            List<String> earlier = run("get jobs -o name").lines().toList();
            await().atMost(SOON.multipliedBy(2))
                    .until(() -> run("get jobs -o name --field-selector=status.successful=1")
                            .lines()
                            .anyMatch(job -> !earlier.contains(job)));

            hosts.cutPower(2);
            assertThat(kubectl.run("annotate", "statefulset/etcd", "a=b").err()).contains("ServiceUnavailable");
            assertThat(hosts.containers("etcd", survivor)).hasSize(1);
            assertThat(hosts.containers("writer", survivor)).hasSize(1);

            hosts.bootAgain(2);
            hosts.bootAgain(victim);
            awaitOutput("get statefulset etcd", "3/3");
            assertThat(podOn(victim, "etcd")).isEqualTo(returning);
            assertStored(writer, returning);
        }
    }

    @Test
    void a_change_waits_for_the_signature_of_a_second_operator() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        try (var hosts = new ContainerNetwork(temp, 2)) {
            start(hosts, "busybox", 1);
            connect(0);
            await().atMost(SOON).until(() -> signs(0));
            charter(hosts, "add", "node1");
            NodeProcess second = hosts.nodes.getLast();

            run("create deployment web --image=busybox -- sleep 1000");
            run("wait --for=condition=AwaitingApproval deployment/web" + TIMEOUT);
            String message =
                    run("get deployment web -o jsonpath={.status.conditions[?(@.type==\"AwaitingApproval\")].message}");
            String[] command = message.replaceFirst(".*`mycelium (.*)`.*", "$1").split(" ");
            assertThat(TestNetwork.rows(node, "container", "services")).isEmpty();
            await().atMost(SOON)
                    .until(() -> second.send("network", "proposals").out().contains(command[3]));
            second.send(command).ok();

            run("rollout status deployment/web" + TIMEOUT);
            assertThat(run("get deployment web -o yaml")).doesNotContain("AwaitingApproval");
        }
    }

    @Test
    void another_operator_routes_ingresses_after_the_elected_one_has_died() throws Exception {
        KubernetesPrograms.path(KUBECTL);
        KubernetesPrograms.path("traefik");
        try (var hosts = new ContainerNetwork(temp, 3)) {
            start(hosts, "nginx", 1);
            hosts.container("import", ContainerNetwork.image("traefik"), "traefik:v3.7")
                    .ok();
            hosts.awaitVoters(3);
            connect(0);
            // The founder wins the election, because it is the only operator so far.
            run("create deployment web --image=nginx --replicas=3");
            run("expose deployment web --port=80");
            run("create ingress first --rule=first.example.org/*=web:80");
            run("wait ingress/first --for=jsonpath={.status.loadBalancer.ingress}" + TIMEOUT);
            // Traefik's image is then on a node that survives.
            run("-n kube-system scale deployment/ingress-traefik --replicas=3");
            run("-n kube-system rollout status deployment/ingress-traefik" + TIMEOUT);
            run("rollout status deployment/web" + TIMEOUT);
            hosts.network.operators(hosts.nodes, "node1");
            connect(1);
            await().atMost(SOON)
                    .until(() -> kubectl.run("get", "secrets", "-A").out().contains("ingress-traefik"));

            hosts.cutPower(0);
            await().atMost(SOON)
                    .until(() -> kubectl.run("create", "ingress", "second", "--rule=second.example.org/*=web:80")
                                    .exit()
                            == 0);

            run("wait ingress/second --for=jsonpath={.status.loadBalancer.ingress}" + TIMEOUT);
            for (String name : List.of("first", "second")) {
                String request = "curl -s -m 3 --noproxy '*' -H 'Host: %s.example.org' http://%s || true"
                        .formatted(name, hosts.host(1).address());
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(hosts.host(2).run("sh", "-c", request))
                                .contains("Welcome to nginx"));
            }
        }
    }

    private static void charter(ContainerNetwork hosts, String... change) throws IOException {
        List<String> words = new ArrayList<>(List.of("network", "charter"));
        words.addAll(List.of(change));
        words.addAll(List.of("--code", hosts.network.codes()));
        assertThat(hosts.nodes
                        .getFirst()
                        .send(words.toArray(String[]::new))
                        .ok()
                        .out())
                .contains("is in effect");
    }

    /// @param operators how many of the first nodes may sign, and so need the image
    private void start(ContainerNetwork hosts, String image, int operators) throws Exception {
        network = hosts;
        TestNetwork.direct(hosts.nodes.getFirst(), "spores");
        TestNetwork.direct(hosts.nodes.getFirst(), "kubernetes");
        for (NodeProcess operator : hosts.nodes.subList(0, operators)) {
            TestNetwork.awaitActive(operator, "kubernetes");
            operator.send("container", "import", ContainerNetwork.image(image), image)
                    .ok();
        }
    }

    /// kubectl runs on the node's host, where the API listens.
    private void connect(int number) throws IOException {
        node = network.nodes.get(number);
        Path config = KubernetesAccess.open(node).kubeconfig();
        Path script = Files.writeString(
                config.resolveSibling("kubectl"),
                "#!/bin/sh\nexec %s '%s' \"$@\"\n"
                        .formatted(String.join(" ", network.host(number).prefix()), KubernetesPrograms.path(KUBECTL)));
        kubectl = new Kubectl(
                Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------")), config);
    }

    private boolean signs(int number) throws IOException {
        // An unhealthy node prints the details of its checks only as JSON.
        return network.nodes.get(number).send("node", "health", "--json").out().contains("this node signs");
    }

    private static Path manifest(String name) {
        return ForeignPeers.checkout().resolve("itests/src/test/resources/kubernetes/%s.yaml".formatted(name));
    }

    private void apply(String name) throws Exception {
        run("apply -f " + manifest(name));
    }

    private String run(String words, String... more) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
        arguments.addAll(List.of(more));
        NodeProcess.Answer answer = kubectl.run(arguments.toArray(String[]::new));
        if (answer.exit() != 0) {
            throw new AssertionError("kubectl %s: %s%n%s".formatted(words, answer.err(), state()));
        }
        return answer.out().strip();
    }

    private String state() throws Exception {
        NodeProcess.Answer health = node.send("node", "health");
        return kubectl.run("get", "pods,events").out()
                + node.send("container", "services").out()
                + health.out()
                + health.err();
    }

    private String shell(String pod, String command) throws Exception {
        return run("exec %s -- sh -c".formatted(pod), command);
    }

    private void awaitOutput(String words, String expected) {
        await().atMost(SOON).untilAsserted(() -> assertThat(run(words)).contains(expected));
    }

    private String podOn(int number, String app) throws Exception {
        String name = number == 0 ? "founder" : "node" + number;
        return run("get pods -l app=%s --field-selector=spec.nodeName=%s -o jsonpath={.items[0].metadata.name}"
                .formatted(app, name));
    }

    private List<String> acknowledged(String writer) throws Exception {
        return run("logs " + writer)
                .lines()
                .filter(line -> line.startsWith("key/"))
                .toList();
    }

    private void awaitMoreWrites(String writer) throws Exception {
        int before = acknowledged(writer).size();
        await().atMost(SOON).until(() -> acknowledged(writer).size() >= before + WRITES);
    }

    private void assertStored(String writer, String member) throws Exception {
        List<String> acknowledged = acknowledged(writer);
        assertThat(shell(member, "etcdctl --command-timeout=60s get key/ --prefix --keys-only")
                        .lines())
                .containsAll(acknowledged);
    }
}
