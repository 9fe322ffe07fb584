package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Jobs, start order and tenants on one node, after the page that describes them.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class JobsIT {
    @TempDir
    static Path temp;

    private static ContainerNetwork network;

    @BeforeAll
    static void node() throws Exception {
        network = new ContainerNetwork(temp, 1);
        network.push("redis");
    }

    @AfterAll
    static void gone() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    private static NodeProcess founder() {
        return network.nodes.getFirst();
    }

    private static NodeProcess.Answer deploy(String document, String wait) throws IOException {
        Path file = Files.writeString(Files.createTempFile(temp, "deployment", ".json"), document);
        return network.container("deploy", "--file", file.toString(), "--wait", wait);
    }

    private static String out(String... words) throws IOException {
        return network.container(words).ok().out();
    }

    private static List<String> runs(String job) throws IOException {
        return rows(founder(), "container", "jobs", job).stream()
                .map(run -> run.getString("status"))
                .toList();
    }

    @Test
    void the_page_on_jobs_is_true() throws Exception {
        var pages = new DocumentedNodes(temp);
        Files.createSymbolicLink(
                Files.createDirectories(temp.resolve("home/.mycelium")).resolve("node"), temp.resolve("node0"));
        for (ConsoleBlock block : ConsoleBlock.of(ForeignPeers.checkout().resolve("docs/jobs.md"))) {
            assertThat(pages.run(block)).isEmpty();
        }
        assertThat(out("job", "logs", "check")).containsPattern("(?s)failed.*code 3.*failed.*code 3");
        assertThat(out("logs", "migrate")).contains("schema is current");
        String completed = out("jobs", "migrate", "--json");
        network.nodes
                .getLast()
                .send("spore", "delete", "containers/jobs/migrate/", "--prefix")
                .ok();
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(out("jobs", "migrate", "--json")).isEqualTo(completed));
        assertThat(out("exec", "cache.shop", "--", "cat", "/proc/self/uid_map")).doesNotContain("4294967295");
        assertThat(rows(founder(), "container", "namespaces"))
                .extracting(row -> row.getString("namespace") + ": " + row.getString("replicas"))
                .contains("shop: 1 of 4");
        assertThat(out("services", "--within", "shop")).contains("cache.shop").doesNotContain("app");
        assertThat(network.container("scale", "cache", "0", "--within", "shop").err())
                .contains("outside of the permitted namespaces");
        assertThat(network.container("deploy", "cache.shop", "--secret", "db", "--within", "shop")
                        .err())
                .contains("only an operator can add db");
        assertThat(network.container("deploy", "cache.shop", "--volume", "/srv:/srv")
                        .err())
                .contains("a tenant cannot mount host paths");
        assertThat(network.container("deploy", "cache", "--depends-on", "app").err())
                .contains("cycle: cache -> app -> cache");
        assertThatATenantTokenReachesOnlyItsNamespace();
        for (String name : List.of("app", "cache", "cache.shop", "check")) {
            out("undeploy", name);
        }
    }

    private static void assertThatATenantTokenReachesOnlyItsNamespace() throws Exception {
        String token = new JSONObject(founder()
                        .send("http", "token", "new", "tenant", "--operator", "--namespaces", "shop", "--json")
                        .ok()
                        .out())
                .getString("token");

        assertThat(call(token, "container/services"))
                .contains("cache.shop")
                .doesNotContain("\"app\"")
                .endsWith("200");
        assertThat(call(token, "container/scale", "cache.shop", "2")).endsWith("200");
        assertThat(call(token, "container/scale", "cache", "0")).contains("outside of the permitted namespaces");
        assertThat(call(token, "network/members")).endsWith("403");
        assertThat(network.holders("cache")).isNotEmpty();
    }

    /// The body and the status of a GET, or of a POST if there are arguments.
    private static String call(String token, String route, String... arguments) throws Exception {
        String port = Files.readString(founder().home.resolve("run/http-port"));
        List<String> curl = new ArrayList<>(List.of("curl", "-s", "-w", "%{http_code}", "--oauth2-bearer", token));
        if (arguments.length > 0) {
            curl.addAll(
                    List.of("--json", new JSONObject().put("words", arguments).toString()));
        }
        curl.add("http://127.0.0.1:" + port + "/api/v1/" + route);
        return network.host(0).run(curl.toArray(String[]::new)).strip();
    }

    @Test
    void a_job_runs_once_whatever_happens_to_its_node_and_its_dependents_wait() throws Exception {
        deploy("""
                {"name": "after", "image": "redis", "dependsOn": {"parts": "completed", "unready": "started"}}""", "0").ok();
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(out("services", "after")).contains("waits until", "it is not deployed"));
        deploy("""
                {"name": "unready", "image": "redis", "probes": {"readiness": {"command": ["false"]}}}""", "0").ok();
        deploy("""
                {"name": "parts", "image": "redis", "job": {"completions": 3, "parallelism": 2},
                 "command": ["sh", "-c", "echo part $MYCELIUM_JOB_INDEX"]}""", "120").ok();
        network.deploy("after");
        out("undeploy", "after");
        out("undeploy", "unready");

        assertThat(deploy("""
                {"name": "slow", "image": "redis", "job": {"deadlineSeconds": 2}, "stopSeconds": 0}""", "120").err()).contains("it exceeded its deadline of 2 s");
        out("undeploy", "slow");

        deploy("""
                {"name": "minutely", "image": "redis", "job": {"schedule": "* * * * *"}, "command": ["true"]}""", "120").ok();
        deploy("""
                {"name": "long", "image": "redis", "job": {},
                 "command": ["sh", "-c", "echo begun; until [ -e /tmp/go ]; do sleep 0.1; done; echo ended"]}""", "0").ok();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                network.container("job", "logs", "long").out())
                        .contains("begun"));
        founder().kill();
        network.bootAgain(0);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(network.container("logs", "long").out()).contains("begun"));
        // The container can end before `exec` does, so its exit code says nothing.
        network.container("exec", "long", "--", "touch", "/tmp/go");
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(network.container("jobs", "long").out()).contains("succeeded"));
        assertThat(out("job", "logs", "long").lines()).containsExactly("begun", "ended");

        await().atMost(SOON.plusMinutes(1))
                .untilAsserted(() -> assertThat(runs("minutely")).contains("succeeded"));
        out("undeploy", "minutely");
        assertThat(runs("parts")).containsExactly("succeeded");
        assertThat(out("job", "logs", "parts").lines().filter(line -> line.startsWith("part")))
                .containsExactlyInAnyOrder("part 0", "part 1", "part 2");
    }

    @Test
    void a_volume_of_a_tenant_has_the_size_that_its_quota_counts() throws Exception {
        out("namespace", "set", "lab", "--volumes", "100M", "--volume-size", "64M");
        String job = """
                {"name": "%s", "namespace": "lab", "image": "redis", "job": {},
                 "volumes": [{"source": "data", "target": "/data"}],
                 "command": ["sh", "-c", "echo saved > /data/file && ! head -c 70000000 /dev/zero > /data/big"]}""";
        deploy(job.formatted("first"), "120").ok();
        // The HTTP API puts the option of a token before the subcommand.
        assertThat(out("job", "--within", "lab", "run", "first.lab")).contains("Run 2 of first.lab has completed.");
        assertThat(network.container("job", "--within", "shop", "logs", "first.lab")
                        .err())
                .contains("outside of the permitted namespaces");
        assertThat(deploy(job.formatted("second"), "0").err()).contains("the volume quota of the namespace lab");
        out("undeploy", "first.lab");
        deploy(job.formatted("second"), "0").ok();
        await().atMost(SOON).untilAsserted(() -> assertThat(out("jobs")).contains("its volumes on this node have"));
        out("undeploy", "second.lab");
        out("namespace", "remove", "lab");
        assertThat(out("namespaces")).doesNotContain("lab");
    }
}
