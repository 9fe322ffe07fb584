package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.kubernetes.GenuineApiServer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One script of kubectl commands and raw requests gets the same answers from a node as from kube-apiserver.
@Tag("kubernetes")
class KubernetesOracleIT {
    @TempDir
    Path temp;

    @Test
    void a_node_answers_as_kube_apiserver_does() throws Exception {
        List<OracleScript.Step> steps;
        try (InputStream script = getClass().getResourceAsStream("/kubernetes/oracle.txt")) {
            steps = OracleScript.parse(new String(script.readAllBytes(), UTF_8));
        }
        try (var genuine = GenuineApiServer.start(
                        KubernetesPrograms.path("etcd"),
                        KubernetesPrograms.path("kube-apiserver"),
                        temp.resolve("genuine"));
                var network = KubernetesAccess.withFreePorts(new TestNetwork(temp))) {
            NodeProcess node = network.founder();
            TestNetwork.direct(node, "kubernetes");
            KubernetesAccess ours = KubernetesAccess.open(node);
            var theirs = new KubernetesAccess(genuine.kubeconfig());
            var softly = new SoftAssertions();
            try (var ourClient = ours.client();
                    var theirClient = theirs.client()) {
                for (String kubectl : List.of("kubectl-1.31", "kubectl-1.34")) {
                    String namespace = kubectl.replace('.', '-');
                    var actual = new OracleScript(ours.program(kubectl), ourClient, namespace);
                    var expected = new OracleScript(theirs.program(kubectl), theirClient, namespace);
                    for (OracleScript.Step step : steps) {
                        softly.assertThat(actual.run(step))
                                .as("%s, line %d: %s", kubectl, step.line(), step.command())
                                .isEqualTo(expected.run(step));
                    }
                }
            }
            softly.assertAll();
        }
    }
}
