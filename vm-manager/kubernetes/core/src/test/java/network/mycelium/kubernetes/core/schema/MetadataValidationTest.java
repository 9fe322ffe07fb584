package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.changed;
import static network.mycelium.kubernetes.core.schema.Samples.errors;
import static network.mycelium.kubernetes.core.schema.Samples.fields;
import static network.mycelium.kubernetes.core.schema.Samples.minimal;
import static network.mycelium.kubernetes.core.schema.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// "Object Names and IDs", "Labels and Selectors", "Annotations" and "Finalizers" of the Kubernetes documentation.
class MetadataValidationTest {
    private static String errorsOf(Kind kind, String field, Object content) {
        return errors(Metadata.with(minimal(kind), field, content), "metadata.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CONFIG_MAP   | 1.a-b                 | true
            CONFIG_MAP   | A                     | false
            CONFIG_MAP   | a_b                   | false
            CONFIG_MAP   | a..b                  | false
            CONFIG_MAP   | a.-b                  | false
            CONFIG_MAP   | a/b                   | false
            DEPLOYMENT   | a.b                   | true
            STATEFUL_SET | a.b                   | false
            NAMESPACE    | 1a                    | true
            NAMESPACE    | a.b                   | false
            SERVICE      | a1                    | true
            SERVICE      | 1a                    | false
            ROLE         | system:Leader_locking | true
            ROLE         | ..                    | false
            ROLE         | a/b                   | false
            ROLE         | a%b                   | false
            """)
    void a_name_has_the_syntax_of_its_kind(Kind kind, String name, boolean isValid) {
        assertThat(errorsOf(kind, "name", name)).isEqualTo(isValid ? "" : "Invalid name");
    }

    /// The name of a Job becomes a label's value, and a CronJob appends eleven characters for its Jobs.
    @ParameterizedTest
    @CsvSource({"SECRET, 253", "DEPLOYMENT, 253", "SERVICE, 63", "NAMESPACE, 63", "JOB, 63", "CRON_JOB, 52"})
    void a_name_has_the_length_of_its_kind(Kind kind, int longest) {
        assertThat(errorsOf(kind, "name", "a".repeat(longest))).isEmpty();
        assertThat(errorsOf(kind, "name", "a".repeat(longest + 1))).startsWith("Invalid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            app.kubernetes.io/Name_1 | true
            a                        | true
            a/b/c                    | false
            /a                       | false
            a/                       | false
            Example.org/a            | false
            _a                       | false
            a.                       | false
            """)
    void the_key_of_a_label_is_a_name_with_an_optional_dns_prefix(String key, boolean isValid) {
        assertThat(errorsOf(Kind.SECRET, "labels", Map.of(key, "v"))).isEqualTo(isValid ? "" : "Invalid labels");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``       | true
            V1.2_a-3 | true
            1.2+3    | false
            a/b      | false
            -a       | false
            a_       | false
            """)
    void the_value_of_a_label_is_empty_or_starts_and_ends_alphanumeric(String text, boolean isValid) {
        assertThat(errorsOf(Kind.SECRET, "labels", Map.of("a", text))).isEqualTo(isValid ? "" : "Invalid labels");
    }

    @ParameterizedTest
    @CsvSource({"253, 63, 63, ''", "254, 1, 1, Invalid labels", "1, 64, 1, Invalid labels", "1, 1, 64, Invalid labels"})
    void the_parts_of_a_label_have_their_own_limits(int prefix, int name, int text, String expected) {
        Map<String, String> labels = Map.of("p".repeat(prefix) + "/" + "n".repeat(name), "v".repeat(text));

        assertThat(errorsOf(Kind.SECRET, "labels", labels)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "1, TooLong annotations"})
    void annotations_have_at_most_256_kib_with_their_keys(int excess, String expected) {
        Map<String, String> annotations = Map.of("key", " ".repeat((256 << 10) - "key".length() + excess));

        assertThat(errorsOf(Kind.SECRET, "annotations", annotations)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [example.org/hold, orphan]   | ``
            [hold]                       | Invalid finalizers[0]
            ['example.org/a b']          | Invalid finalizers
            [orphan, foregroundDeletion] | Invalid finalizers
            """)
    void finalizers_are_qualified_and_do_not_contradict_each_other(String finalizers, String expected) {
        assertThat(errorsOf(Kind.SECRET, "finalizers", value(finalizers))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            controller: false             | ``
            controller: true              | Invalid ownerReferences
            controller: false, uid: null  | Invalid ownerReferences.uid
            controller: false, kind: null | Invalid ownerReferences.kind
            """)
    void owners_are_complete_and_at_most_one_is_the_controller(String second, String expected) {
        JsonObject first = fields("apiVersion: v1, kind: Pod, name: a, uid: a, controller: true");

        assertThat(errorsOf(Kind.SECRET, "ownerReferences", List.of(first, changed(first.with("uid", "b"), second))))
                .isEqualTo(expected);
    }
}
