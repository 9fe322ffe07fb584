package network.mycelium.itests;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard section of `kubernetes` in a browser.
@Tag("kubernetes")
class KubernetesDashboardIT {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String EMPTY = "There are no Deployments, StatefulSets or DaemonSets.";
    /// It waits for its ConfigMap, so the node pulls no image.
    private static final String WEB = """
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers: [{name: web, image: web.invalid/web, envFrom: [{configMapRef: {name: absent}}]}]
            """;

    @TempDir
    Path temp;

    @Test
    void it_shows_the_address_and_follows_the_workloads() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        try (var network = KubernetesAccess.withFreePorts(new TestNetwork(temp));
                var browser = new Browser(temp.resolve("browser"))) {
            NodeProcess node = network.founder();
            TestNetwork.direct(node, "kubernetes");
            try (var client = KubernetesAccess.open(node).client()) {
                browser.open(HttpAccess.open(node, "dashboard", "read-only").dashboard());
                browser.awaitValue("document.getElementById('kubernetes') !== null", true);
                browser.value("document.getElementById('kubernetes').scrollIntoView({ behavior: 'instant' })");
                browser.awaitText(KubernetesAccess.status(node).getString("listens"), EMPTY);

                client.send("POST", DEPLOYMENTS, WEB, "Content-Type", "application/yaml")
                        .ok();
                browser.awaitText("deployments/default/web");
                // Another part of the page may show the name before this table does.
                browser.awaitValue(
                        "/0 ?([/]|of) ?3/.test(document.querySelector('#kubernetes tbody tr')?.innerText)", true);

                client.send("DELETE", DEPLOYMENTS + "/web", "").ok();
                browser.awaitText(EMPTY);
            }
        }
    }
}
