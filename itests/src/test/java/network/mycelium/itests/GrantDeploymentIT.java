package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `deploy --grant` on three hosts. The founder requests, and the others provide.
@Tag("market")
class GrantDeploymentIT {
    @TempDir
    Path temp;

    private ContainerNetwork network;

    private NodeProcess.Answer send(int node, String line) throws IOException {
        return network.nodes.get(node).send(line.split(" ", -1));
    }

    private String run(int node, String line) throws IOException {
        return send(node, line).ok().out();
    }

    private String refusal(int node, String line) throws IOException {
        NodeProcess.Answer answer = send(node, line);
        assertThat(answer.exit()).as("%s", answer).isNotZero();
        return answer.err();
    }

    private JSONObject request(int node, String amounts) throws IOException {
        return new JSONObject(run(node, "market request --wait --json " + amounts));
    }

    private void awaitReplicas(Integer... hosts) {
        await().untilAsserted(() -> assertThat(network.holders("web")).containsExactly(hosts));
    }

    @Test
    void a_container_runs_in_its_grant_moves_with_it_and_stops_with_it() throws Exception {
        try (var hosts = new ContainerNetwork(temp, 3)) {
            network = hosts;
            network.push("nginx");
            String deploy = "container deploy web --image nginx --port 80 --grant ";
            assertThat(refusal(0, deploy + "r-1")).contains("the market does not run on this node");
            for (int node : List.of(0, 1, 2)) {
                run(node, "component load market");
            }
            // The grant takes every CPU of its provider, so a container that counted twice would not start.
            String cpus = "--cpus " + Runtime.getRuntime().availableProcessors();
            run(1, "market share --memory 256 " + cpus);
            JSONObject granted = request(0, "--memory 128 " + cpus);
            String id = granted.getString("id");
            String foreign = request(2, "--memory 16").getString("id");

            assertThat(refusal(0, deploy + foreign)).contains("unknown or belongs to another member");
            assertThat(refusal(0, deploy + id + " --memory 200")).contains("too small for web: it has 128 MiB");
            run(0, deploy + granted.getString("grant") + " --replicas 2");
            awaitReplicas(1, 1);
            assertThat(run(1, "node resources --reserved")).contains("container web", "market grant");
            run(2, "market cancel " + foreign);

            run(1, "market pause");
            network.awaitGone("web");
            await().untilAsserted(() ->
                    assertThat(run(1, "node resources --reserved")).doesNotContain("container web", "market grant"));
            await().untilAsserted(() ->
                    assertThat(run(0, "container services")).contains("does not provide the grant " + id));
            run(2, "market share --memory 256 " + cpus);
            awaitReplicas(2, 2);

            // The grant is full, so each old container has to make way for its successor.
            run(0, "container deploy web --env COLOUR=green");
            awaitReplicas(2, 2);

            run(0, "market cancel " + id);
            network.awaitGone("web");
            assertThat(refusal(0, deploy + id)).contains("has ended: its request is cancelled");
            run(0, "container deploy web --replicas 1 --grant none");
            await().until(() -> network.holders("web").size() == 1);
        }
    }
}
