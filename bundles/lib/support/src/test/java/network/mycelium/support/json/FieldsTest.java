package network.mycelium.support.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FieldsTest {
    private final List<String> unknown = new ArrayList<>();

    @Test
    void an_error_starts_with_the_path_of_the_field() {
        Fields root = Fields.of(Map.of("web", Map.of("ports", List.of(Map.of(), Map.of("port", 0L)))), unknown);
        assertThatThrownBy(() -> root.object("web").objects("ports", 2, port -> port.number("port", 80, 1, 65535)))
                .isInstanceOf(FieldException.class)
                .hasMessageStartingWith("web.ports[1].port: ");
    }

    @Test
    void a_field_that_was_not_read_is_unknown_unless_it_is_an_extension() {
        Fields root = Fields.of(Map.of("replica", 2L, "x-note", "mine"), unknown);
        assertThat(root.number("replicas", 1, 0, 9)).isEqualTo(1);
        root.done();
        assertThat(unknown).singleElement().asString().startsWith("replica (").contains("replicas");
    }

    @Test
    void only_a_document_of_a_user_has_a_limit_on_strings() {
        Map<String, Object> values = Map.of("env", List.of("x".repeat(Fields.MAX_TEXT + 1)));
        assertThat(Fields.lenient(values).texts("env", 1)).isEqualTo(values.get("env"));
        assertThatThrownBy(() -> Fields.of(values, unknown).texts("env", 1)).hasMessageStartingWith("env[0]: ");
    }

    @Test
    void pairs_are_sorted_or_as_written() {
        Map<String, Object> labels = new LinkedHashMap<>();
        labels.put("b", "1");
        labels.put("a", "2");
        Fields root = Fields.lenient(Map.of("labels", labels));
        assertThat(root.pairs("labels", 2).keySet()).containsExactly("a", "b");
        assertThat(root.pairsAsWritten("labels", 2).keySet()).containsExactly("b", "a");
        assertThatThrownBy(() -> root.pairs("labels", 1)).hasMessageStartingWith("labels: ");
    }
}
