package network.mycelium.kubernetes.core.object;

import static network.mycelium.kubernetes.core.schema.Samples.assertRefused;
import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// "Labels and Selectors" and "Field Selectors" of the Kubernetes documentation.
class SelectorsTest {
    private static final Map<String, Map<String, String>> OBJECTS = new TreeMap<>(Map.of(
            "bare", Map.of(),
            "blank", Map.of("env", ""),
            "prod", Map.of("env", "prod", "tier", "front", "example.org/size", "10"),
            "qa", Map.of("env", "qa", "tier", "back", "example.org/size", "9")));

    private static String selected(LabelSelector selector) {
        return OBJECTS.keySet().stream()
                .filter(name -> selector.matches(OBJECTS.get(name)))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                           | bare blank prod qa
            env=prod                     | prod
            env == prod                  | prod
            env=Prod                     | ``
            env=                         | blank
            env!=prod                    | bare blank qa
            env!=                        | bare prod qa
            env                          | blank prod qa
            !env                         | bare
            env in (prod, qa)            | prod qa
            env in(qa)                   | qa
            env notin (prod,qa)          | bare blank
            env, env notin (qa)          | blank prod
            env in (prod,qa),tier!=front | qa
            env=prod,env=qa              | ``
            example.org/size>9           | prod
            example.org/size<10          | qa
            env>0                        | ``
            """)
    void a_label_selector_selects_the_objects_that_meet_all_its_requirements(String text, String names) {
        assertThat(selected(LabelSelector.parse(text))).isEqualTo(names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=a",
                "a=b=c",
                "a=b c",
                "a=b,",
                "a,,b",
                "!a=b",
                "a in b",
                "a in (b",
                "a IN (b)",
                "a>b",
                "a/b/c",
                "a=-b"
            })
    void an_invalid_label_selector_is_a_bad_request(String text) {
        assertRefused(400, "unable to parse requirement", () -> LabelSelector.parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                                        | bare blank prod qa
            matchLabels: {env: prod, tier: back}                                      | ``
            matchLabels: {env: ''}                                                    | blank
            matchExpressions: [{key: env, operator: In, values: [qa, prod]}]          | prod qa
            matchExpressions: [{key: env, operator: NotIn, values: [qa]}]             | bare blank prod
            matchExpressions: [{key: tier, operator: DoesNotExist}]                   | bare blank
            matchLabels: {env: qa}, matchExpressions: [{key: tier, operator: Exists}] | qa
            """)
    void a_structured_selector_and_its_text_select_the_same(String structure, String names) {
        LabelSelector selector = LabelSelector.of(fields(structure));

        assertThat(selected(selector)).isEqualTo(names);
        assertThat(selected(LabelSelector.parse(selector.toString()))).isEqualTo(names);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD    | ``                          | ``                                            | true
            POD    | ``                          | metadata.name==web,metadata.namespace=default | true
            POD    | ``                          | metadata.name=web,metadata.namespace!=default | false
            POD    | status: {phase: Running}    | status.phase!=Running                         | false
            POD    | ``                          | spec.nodeName=                                | true
            POD    | ``                          | spec.hostNetwork=false                        | true
            NODE   | spec: {unschedulable: true} | spec.unschedulable=true                       | true
            JOB    | status: {succeeded: 1}      | status.successful=1                           | true
            JOB    | ``                          | status.successful=0                           | true
            EVENT  | source: {component: a}      | source=a                                      | true
            EVENT  | reason: 'a,b=c'             | reason=a\\,b\\=c                              | true
            SECRET | type: helm.sh/release.v1    | type!=helm.sh/release.v1                      | false
            """)
    void a_field_selector_compares_the_text_of_a_field(Kind kind, String change, String selector, boolean matches) {
        assertThat(FieldSelector.parse(kind, selector).matches(changed(minimal(kind), change)))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POD     | spec.containers=a         | not supported
            SERVICE | status.phase=a            | not supported
            INGRESS | foo.bar=baz               | is not a known field selector
            POD     | status.phase in (Running) | invalid selector
            POD     | metadata.name             | invalid selector
            """)
    void another_field_or_operator_is_a_bad_request(Kind kind, String selector, String message) {
        assertRefused(400, message, () -> FieldSelector.parse(kind, selector));
    }
}
