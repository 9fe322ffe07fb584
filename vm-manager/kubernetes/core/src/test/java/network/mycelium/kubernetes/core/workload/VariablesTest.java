package network.mycelium.kubernetes.core.workload;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.workload.compile.CompiledObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `env`, `envFrom` and the downward API. The expected values are native templates, in which `$$` is a dollar sign.
class VariablesTest {
    private final Compiled compiled = new Compiled();

    @BeforeEach
    void createSources() {
        compiled.create(Kind.CONFIG_MAP, "metadata: {name: map}, data: {V: map, M: m, REF: $(M)}");
        compiled.create(Kind.SECRET, "metadata: {name: secret}, stringData: {V: secret, LINES: \"ä\\n\"}");
    }

    private JsonObject variables(String container) {
        return Compiled.projected(compiled.deployment("", container), 0);
    }

    /// "Define Dependent Environment Variables".
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $(A)                | a
            $(A)$(A)-$(A)       | aa-a
            $(EMPTY).           | .
            $$(A)               | $$(A)
            $$$(A)              | $$a
            $(LATER)            | $$(LATER)
            $(V)                | $$(V)
            $A ${A}             | $$A $${A}
            $(A                 | $$(A
            $()                 | $$()
            $(ESCAPED)          | $$(A)
            $(MYCELIUM_ADDRESS) | $$(MYCELIUM_ADDRESS)
            """)
    void only_a_reference_to_an_earlier_variable_is_expanded(String written, String template) {
        assertThat(variables("""
                env: [{name: A, value: a}, {name: EMPTY}, {name: ESCAPED, value: $$(A)},
                  {name: V, value: '%s'}, {name: LATER, value: b}]""".formatted(written))).containsEntry("V", template);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            envFrom: [configMapRef: {name: map}, secretRef: {name: secret}] | secret
            envFrom: [secretRef: {name: secret}, configMapRef: {name: map}] | map
            envFrom: [configMapRef: {name: map}, {prefix: S_, secretRef: {name: secret}}] | map
            envFrom: [configMapRef: {name: map}], env: [{name: V, value: own}] | own
            envFrom: [configMapRef: {name: map}], env: [{name: V, value: $(V)+$(M)}] | map+m
            env: [{name: V, value: first}, {name: V, value: last}] | last
            env: [{name: V, value: a}, {name: V, valueFrom: {secretKeyRef: {name: none, key: V, optional: true}}}] | a
            """)
    void the_last_source_wins_and_env_wins_over_env_from(String container, String expected) {
        assertThat(variables(container)).containsEntry("V", expected);
    }

    @Test
    void a_reference_in_the_value_of_a_config_map_is_plain_text() {
        assertThat(variables("envFrom: [configMapRef: {name: map}]")).containsEntry("REF", "$$(M)");
    }

    @Test
    void the_value_of_a_secret_keeps_its_last_line_break() {
        assertThat(variables("envFrom: [secretRef: {name: secret}]")).containsEntry("LINES", "ä\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            secretKeyRef: {name: none, key: V}      | secret "none" not found
            configMapKeyRef: {name: secret, key: V} | configmap "secret" not found
            configMapKeyRef: {name: map, key: v}    | couldn't find key v in ConfigMap default/map
            secretKeyRef: {name: secret, key: M}    | couldn't find key M in Secret default/secret
            """)
    void a_missing_object_or_key_makes_the_pod_wait(String source, String message) {
        assertThat(Compiled.obstacle(compiled.deployment("", "env: [{name: V, valueFrom: {" + source + "}}]")))
                .isEqualTo("CreateContainerConfigError: " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name: none, key: V", "name: map, key: none"})
    void a_missing_optional_value_leaves_the_variable_unset(String reference) {
        CompiledObject web = compiled.deployment(
                "", "env: [{name: V, valueFrom: {configMapKeyRef: {%s, optional: true}}}]".formatted(reference));

        assertThat(Compiled.obstacle(web)).isEmpty();
        assertThat(Compiled.projected(web, 0)).isEmpty();
    }

    @Test
    void a_pod_cannot_read_the_secret_of_another_namespace() {
        compiled.create(Kind.NAMESPACE, "metadata: {name: other}");
        JsonObject pod = Compiled.workload(Kind.POD, "", "envFrom: [secretRef: {name: secret}]");

        assertThat(Compiled.obstacle(compiled.of(compiled.create(Metadata.with(pod, "namespace", "other")))))
                .endsWith("secret \"secret\" not found");
    }

    @Test
    void each_container_has_only_its_own_variables() {
        CompiledObject web = compiled.deployment(
                "initContainers: [{name: b, image: b, env: [{name: INIT, value: a}]}]",
                "env: [{name: MAIN, value: $(INIT)}]");

        assertThat(web.document().children("setup", "projections"))
                .map(each -> each.text("container"))
                .containsExactly("b", "");
        assertThat(Compiled.projected(web, 1)).isEqualTo(Map.of("MAIN", "$$(INIT)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD          | metadata.name                                                    | web
            DEPLOYMENT   | metadata.name                                                    | $(MYCELIUM_REPLICA)
            DEPLOYMENT   | metadata.namespace                                               | default
            DEPLOYMENT   | metadata.labels['app']                                           | web
            DEPLOYMENT   | metadata.labels['none']                                          | ``
            DEPLOYMENT   | metadata.labels['statefulset.kubernetes.io/pod-name']            | ``
            DEPLOYMENT   | metadata.labels['apps.kubernetes.io/pod-index']                  | ``
            DEPLOYMENT   | metadata.annotations['batch.kubernetes.io/job-completion-index'] | ``
            DEPLOYMENT   | spec.serviceAccountName                                          | default
            DEPLOYMENT   | spec.nodeName                                                    | $(MYCELIUM_NODE_NAME)
            DEPLOYMENT   | status.podIP                                                     | $(MYCELIUM_ADDRESS)
            STATEFUL_SET | metadata.labels['statefulset.kubernetes.io/pod-name']            | $(MYCELIUM_REPLICA)
            STATEFUL_SET | metadata.labels['apps.kubernetes.io/pod-index']                  | $(MYCELIUM_ORDINAL)
            JOB          | metadata.labels['job-name']                                      | web
            """)
    void a_field_reference_has_the_value_of_the_pod(Kind kind, String field, String template) {
        String container = "env: [{name: V, valueFrom: {fieldRef: {fieldPath: \"%s\"}}}]".formatted(field);

        assertThat(Compiled.projected(compiled.of(compiled.create(Compiled.workload(kind, "", container))), 0))
                .containsEntry("V", template);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resource: limits.cpu                      | 2
            resource: limits.cpu, divisor: 1m         | 1500
            resource: requests.cpu                    | 1
            resource: requests.cpu, divisor: 1m       | 250
            resource: limits.memory                   | 67108864
            resource: limits.memory, divisor: 1M      | 68
            resource: requests.memory, divisor: 1Mi   | 64
            resource: limits.memory, containerName: b | 0
            """)
    void a_resource_reference_is_divided_and_rounded_up(String reference, String expected) {
        CompiledObject web = compiled.deployment("initContainers: [{name: b, image: b}]", """
                resources: {limits: {cpu: 1500m, memory: 64Mi}, requests: {cpu: 250m}},
                  env: [{name: V, valueFrom: {resourceFieldRef: {%s}}}]""".formatted(reference));

        assertThat(Compiled.projected(web, 0)).containsEntry("V", expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            fieldRef: {fieldPath: metadata.uid}                           | fieldRef.fieldPath
            resourceFieldRef: {resource: limits.ephemeral-storage}        | resourceFieldRef.resource
            """)
    void a_value_that_no_node_can_provide_is_refused(String source, String path) {
        assertRefused(
                422, "env[0].valueFrom." + path, () -> variables("env: [{name: V, valueFrom: {" + source + "}}]"));
    }
}
