package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.workload.SimulatedCluster.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.document.Document;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What manifests for other clusters often contain, and the usual mistakes in them.
class CommonManifestsTest {
    private final SimulatedCluster cluster = new SimulatedCluster();

    private JsonObject compile(String pod, String container) {
        cluster.apply(workload("Deployment", "web", "", pod, container));
        cluster.settle();
        return cluster.signed(Kind.DEPLOYMENT, "web");
    }

    private Placement placement(String pod) {
        return Document.parse(compile(pod, "").toString()).deployment().placement();
    }

    private static String affinity(String expressions) {
        return "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [%s]}]}}}"
                .formatted(expressions);
    }

    @Test
    void the_role_label_of_a_node_selects_that_role() {
        Placement placement = placement(
                "nodeSelector: {node-role.kubernetes.io/hypha: 'true', node-role.kubernetes.io/worker: 'true'}");

        assertThat(placement.roles()).containsExactly("hypha");
        assertThat(placement.labels()).containsOnlyKeys("node-role.kubernetes.io/worker");
        assertThat(placement("nodeSelector: {disk: ssd}").roles()).isEmpty();
    }

    @Test
    void a_node_reports_its_architecture() {
        cluster.settle();
        JsonObject node = cluster.store.get(new ObjectKey(Kind.NODE, "", "ash")).orElseThrow();

        assertThat(node.text("status", "nodeInfo", "architecture")).isEqualTo("arm64");
        assertThat(node.text("metadata", "labels", "kubernetes.io/arch")).isEqualTo("arm64");
    }

    @Test
    void an_affinity_may_list_operating_systems_and_architectures() {
        Placement placement = placement(affinity("""
                {key: kubernetes.io/os, operator: NotIn, values: [windows]}, \
                {key: kubernetes.io/os, operator: In, values: [darwin, linux]}, \
                {key: kubernetes.io/arch, operator: In, values: [amd64, arm64]}, \
                {key: disk, operator: In, values: [ssd]}"""));

        assertThat(placement.labels()).containsOnlyKeys("disk");
        assertThat(placement.architectures()).containsExactly("amd64", "arm64");
        assertThat(cluster.warnings).isEmpty();
        assertThat(placement("nodeSelector: {kubernetes.io/arch: arm64}").architectures())
                .containsExactly("arm64");
        assertThat(placement(affinity("{key: kubernetes.io/arch, operator: NotIn, values: [amd64, s390x]}"))
                        .architectures())
                .containsExactly("arm64", "riscv64");
        assertThatThrownBy(() -> placement("nodeSelector: {kubernetes.io/arch: s390x}"))
                .hasMessageContaining("none of the architectures");
        assertThatThrownBy(() -> placement(affinity("{key: kubernetes.io/os, operator: NotIn, values: [linux]}")))
                .hasMessageContaining("In with one value");
        assertThatThrownBy(() -> placement(affinity("{key: disk, operator: In, values: [ssd, nvme]}")))
                .hasMessageContaining("In with one value");
    }

    @ParameterizedTest
    @CsvSource({"Host, ''", "authorization, ''", "Cookie, /up"})
    void a_probe_sends_no_request_that_lacks_a_decisive_header(String header, String path) {
        JsonObject document = compile(
                "",
                "livenessProbe: {httpGet: {port: 80, path: /up, httpHeaders: [{name: %s, value: a}]}}"
                        .formatted(header));

        assertThat(document.number("probes", "liveness", "port")).isEqualTo(80);
        assertThat(document.text("probes", "liveness", "path")).isEqualTo(path);
        assertThat(cluster.warnings).singleElement().asString().contains("httpHeaders");
    }

    @Test
    void memory_with_the_wrong_unit_causes_a_warning() {
        compile("", "resources: {limits: {memory: 512Mi}, requests: {memory: 256m}}");

        assertThat(cluster.warnings).singleElement().asString().contains("requests.memory: this is 0.256 bytes");
    }

    @Test
    void values_at_the_native_limits_are_accepted() {
        JsonObject document = compile(
                "terminationGracePeriodSeconds: 3600",
                "startupProbe: {tcpSocket: {port: 1}, periodSeconds: 3600, timeoutSeconds: 3600, failureThreshold: 1000}");

        assertThat(document.number("probes", "startup", "failures")).isEqualTo(1000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            terminationGracePeriodSeconds: 3601 | | spec.terminationGracePeriodSeconds: Forbidden
            | startupProbe: {tcpSocket: {port: 1}, failureThreshold: 1001} | startupProbe.failureThreshold: Forbidden
            | livenessProbe: {tcpSocket: {port: 1}, periodSeconds: 3601} | livenessProbe.periodSeconds: Forbidden
            | livenessProbe: {tcpSocket: {port: 1}, timeoutSeconds: 3601} | livenessProbe.timeoutSeconds: Forbidden
            nodeSelector: {kubernetes.io/hostname: ash} | | mycelium network label
            nodeSelector: {node-role.kubernetes.io/hypha: "true", node-role.kubernetes.io/sclerotium: "true"} | | one role
            """)
    void a_refusal_names_the_field_of_the_manifest_or_the_remedy(String pod, String container, String expected) {
        assertThatThrownBy(() -> compile(Objects.toString(pod, ""), Objects.toString(container, "")))
                .hasMessageContaining(expected);
    }
}
