package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Who may connect to the Deployment `web`, by the page "Network Policies" of the Kubernetes documentation.
class NetworkPoliciesTest {
    private static final String EVERYBODY = "default/api default/cron lab/api lab/cron";

    private final Compiled compiled = new Compiled();
    private final List<ObjectKey> clients = new ArrayList<>();

    @BeforeEach
    void createClients() {
        compiled.create(Kind.NAMESPACE, "metadata: {name: lab, labels: {team: a}}");
        for (String client : EVERYBODY.split(" ", -1)) {
            String[] parts = client.split("/", 2);
            clients.add(ObjectKey.of(compiled.create(
                    Kind.POD,
                    "metadata: {namespace: %s, name: %s, labels: {app: %2$s}}".formatted(parts[0], parts[1]))));
        }
    }

    private void policy(String name, String spec) {
        compiled.create(Kind.NETWORK_POLICY, "metadata: {name: %s}, spec: {%s}".formatted(name, spec));
    }

    /// A native `access` without entries admits everybody.
    private String admitted() {
        JsonObject access = compiled.deployment("", "").document().child("access");
        List<String> services = access.texts("services");
        List<String> namespaces = access.texts("namespaces");
        return clients.stream()
                .filter(client -> (services.isEmpty() && namespaces.isEmpty())
                        || namespaces.contains(client.namespace())
                        || services.contains(NativeNames.name(client) + "." + client.namespace()))
                .map(ObjectKey::position)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "podSelector: {matchLabels: {app: other}}",
                "ingress: [{}]",
                "ingress: [{from: []}]",
                "ingress: [{from: [podSelector: {matchLabels: {app: api}}]}, {}]",
                "ingress: [{from: [namespaceSelector: {}]}]",
                "policyTypes: [Egress], egress: [{}]"
            })
    void a_policy_for_other_pods_or_with_an_open_rule_admits_everybody(String spec) {
        policy("a", spec);

        assertThat(admitted()).isEqualTo(EVERYBODY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ingress: []",
                "egress: [{}]",
                "podSelector: {matchExpressions: [{key: app, operator: Exists}]}"
            })
    void a_policy_without_an_ingress_rule_admits_nobody(String spec) {
        policy("a", spec);

        assertThat(admitted()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {podSelector: {}} | default/api default/cron
            {podSelector: {matchLabels: {app: api}}} | default/api
            {podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [api]}]}} | default/cron
            {namespaceSelector: {matchLabels: {team: a}}} | lab/api lab/cron
            {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: lab}}} | lab/api lab/cron
            {namespaceSelector: {matchLabels: {team: b}}} | ``
            {namespaceSelector: {}, podSelector: {matchLabels: {app: api}}} | default/api lab/api
            {namespaceSelector: {matchLabels: {team: a}}, podSelector: {matchLabels: {app: api}}} | lab/api
            {namespaceSelector: {matchLabels: {team: a}}}, {podSelector: {matchLabels: {app: api}}} | default/api lab/api lab/cron
            """)
    void the_selectors_of_one_peer_intersect_and_several_peers_add_up(String peers, String expected) {
        policy("a", "ingress: [{from: [" + peers + "]}]");

        assertThat(admitted()).isEqualTo(expected);
    }

    @Test
    void policies_add_up_and_none_denies_what_another_allows() {
        policy("deny", "");
        policy("api", "ingress: [{from: [podSelector: {matchLabels: {app: api}}]}]");
        policy("cron", "ingress: [{from: [podSelector: {matchLabels: {app: cron}}]}]");

        assertThat(admitted()).isEqualTo("default/api default/cron");
    }

    @Test
    void a_policy_isolates_only_its_own_namespace() {
        compiled.create(Kind.NETWORK_POLICY, "metadata: {namespace: lab}");

        assertThat(admitted()).isEqualTo(EVERYBODY);
    }

    @Test
    void an_isolated_pod_has_no_host_port() {
        policy("deny", "");

        CompiledObject web = compiled.deployment("", "ports: [{containerPort: 80, hostPort: 81}]");

        assertThat(at(web.document(), "ports.0.published")).isNull();
        assertThat(web.findings().warnings()).singleElement().asString().contains("their hostPort is closed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ingress: [{from: [ipBlock: {cidr: 10.0.0.0/8}]}] | spec.ingress[0].from[0].ipBlock
            ingress: [{}, {ports: [{protocol: UDP}]}]        | spec.ingress[1].ports
            egress: [{to: [podSelector: {}]}]                | spec.egress
            egress: [{ports: [{port: 53}]}]                  | spec.egress
            policyTypes: [Ingress, Egress]                   | spec.egress
            """)
    void a_restriction_that_would_not_be_enforced_is_refused(String spec, String path) {
        assertRefused(422, path + ": Forbidden", () -> policy("a", spec));
    }
}
