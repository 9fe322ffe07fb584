package network.mycelium.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerSchemaTest {
    @Test
    void records_have_all_their_fields_with_their_types() {
        Map<String, Object> record = Map.of(
                "type",
                "object",
                "properties",
                Map.of(
                        "name", Map.of("type", "string"),
                        "last seen", Map.of("type", List.of("string", "null"), "format", "date-time")),
                "required",
                List.of("name", "last seen"));
        assertThat(AnswerSchema.of("{name, last seen:time?}")).isEqualTo(record);
        assertThat(AnswerSchema.of("[name, last seen:time?]")).isEqualTo(Map.of("type", "array", "items", record));
        assertThat(AnswerSchema.of("text")).isEqualTo(Map.of("type", "string"));
        assertThat(AnswerSchema.of("text | {name, last seen:time?}"))
                .isEqualTo(Map.of("anyOf", List.of(Map.of("type", "string"), record)));
    }

    @Test
    void a_text_that_may_be_null_needs_no_type() {
        assertThat(AnswerSchema.of("{public address?}")).isEqualTo(AnswerSchema.of("{public address:text?}"));
    }

    @Test
    void where_other_bundles_add_fields_more_are_allowed() {
        assertThat(AnswerSchema.of("{home, ...}"))
                .containsEntry("additionalProperties", true)
                .containsEntry("required", List.of("home"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name", "[]", "{name", "[name:date]", "[a] | b"})
    void what_is_written_otherwise_is_refused(String answer) {
        assertThatThrownBy(() -> AnswerSchema.of(answer)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_group_says_it_of_its_commands_by_their_names() {
        CommandList all = CommandList.of(
                        "test",
                        List.of(Command.of("list", "", "", 0, 0).flags("--all"), Command.of("go", "", "", 0, 0)))
                .answers("[name]", "list")
                .allow(Access.READ_ONLY, "list");
        assertThat(all.commands()).extracting(Command::answer).containsExactly("[name]", "");
        assertThat(all.commands().getFirst().flags()).containsExactly("--all");
    }
}
