package network.mycelium.node.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSelectorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # roles | labels      | the node's roles | its labels      | selected
                    |             |                  |                 | true
                    |             | web              | zone=a          | true
            web     |             | web db           |                 | true
            web db  |             | db               |                 | true
            web     |             | db               |                 | false
            web     |             |                  |                 | false
                    | zone=a      |                  | zone=a disk=ssd | true
                    | zone=a      |                  | zone=b          | false
                    | zone=a os=x |                  | zone=a          | false
                    | zone=       |                  |                 | false
                    | zone=       |                  | zone=           | true
            web     | zone=a      | web              | zone=a          | true
            web     | zone=a      | web              | zone=b          | false
            web     | zone=a      | db               | zone=a          | false
            """)
    void a_node_needs_one_of_the_roles_and_all_labels(
            String roles, String labels, String nodeRoles, String nodeLabels, boolean selected) {
        var selector = NodeSelector.of(words(roles), labels(labels));

        assertThat(selector.selects(words(nodeRoles), labels(nodeLabels))).isEqualTo(selected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # labels | the node's | missing
            a=1 b=2  | a=1 b=2    |
            a=1 b=2  |            | a
            a=1 b=2  | a=1 b=3    | b
            """)
    void the_first_missing_label_is_named(String labels, String nodeLabels, String missing) {
        assertThat(NodeSelector.ofLabels(labels(labels)).missingLabel(labels(nodeLabels)))
                .isEqualTo(Optional.ofNullable(missing));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # required  | the node's | accepted | excluded
                        | amd64      | true     | false
                        |            | true     | false
            amd64 arm64 | arm64      | true     | false
            amd64 arm64 | riscv64    | false    | true
            amd64       |            | false    | false
            """)
    void an_unknown_architecture_is_neither_accepted_nor_excluded_by_a_requirement(
            String required, String architecture, boolean accepted, boolean excluded) {
        var selector = NodeSelector.ofArchitectures(words(required));

        assertThat(selector.acceptsArchitecture(Optional.ofNullable(architecture)))
                .isEqualTo(accepted);
        assertThat(selector.excludesArchitecture(Optional.ofNullable(architecture)))
                .isEqualTo(excluded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # one       | the other | contradict
                        | zone=a    | false
            zone=a      | zone=a    | false
            zone=a      | os=x      | false
            zone=a os=x | zone=b    | true
            """)
    void selectors_contradict_only_by_the_values_of_one_label(String one, String other, boolean contradict) {
        var web = NodeSelector.of(List.of("web"), labels(one));
        var db = NodeSelector.of(List.of("db"), labels(other));

        assertThat(web.contradicts(db)).isEqualTo(contradict);
        assertThat(db.contradicts(web)).isEqualTo(contradict);
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    private static Map<String, String> labels(String text) {
        Map<String, String> labels = new TreeMap<>();
        words(text).stream().map(label -> label.split("=", 2)).forEach(parts -> labels.put(parts[0], parts[1]));
        return labels;
    }
}
