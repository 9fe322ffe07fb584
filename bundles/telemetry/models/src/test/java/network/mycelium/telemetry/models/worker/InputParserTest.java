package network.mycelium.telemetry.models.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputParserTest {
    private static final TensorSpec ROWS = new TensorSpec("x", ElementType.FLOAT32, List.of(-1L, 2L));
    private static final TensorSpec COUNTS = new TensorSpec("n", ElementType.UINT8, List.of(-1L, 1L));

    private static String read(String json, TensorSpec spec) throws InvalidDataException {
        InputParser.Tensor tensor = InputParser.parse(json, List.of(spec)).get(spec.name());
        List<Object> elements = new ArrayList<>(tensor.strings());
        while (tensor.numbers().hasRemaining()) {
            elements.add(tensor.type().get(tensor.numbers()));
        }
        return tensor.shape() + " " + elements;
    }

    @Test
    void rows_are_read_with_or_without_their_name() throws Exception {
        for (String json : List.of("[[1,2],[3,4e0]]", "\uFEFF{\r\n \"x\": [[1, 2.0],\r\n\t[3, 4]]\r\n}\r\n")) {
            assertThat(read(json, ROWS)).isEqualTo("[2, 2] [1.0, 2.0, 3.0, 4.0]");
        }
    }

    @Test
    void a_single_row_or_column_needs_no_outer_array() throws Exception {
        assertThat(read("[1,2]", ROWS)).isEqualTo("[1, 2] [1.0, 2.0]");
        assertThat(read("[1,2,255]", COUNTS)).isEqualTo("[3, 1] [1, 2, 255]");
        assertThat(read("7.0", COUNTS)).isEqualTo("[1, 1] [7]");
    }

    @Test
    void missing_values_are_read_as_python_and_pandas_write_them() throws Exception {
        assertThat(read("[[NaN,null],[-Infinity,\"Infinity\"]]", ROWS))
                .isEqualTo("[2, 2] [NaN, NaN, -Infinity, Infinity]");
    }

    @Test
    void strings_are_unescaped() throws Exception {
        assertThat(read("[\"a\\\"\\u00e9\", \"ü\"]", new TensorSpec("s", ElementType.STRING, List.of(-1L))))
                .isEqualTo("[2] [a\"é, ü]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [[1,2,3]]             | The input "x" has the shape [1,3], and the model expects [?,2].
            [[[1,2]]]             | has the shape [1,1,2]
            [[1,2],[3]]           | column 8: this array has the length 1, and the first one 2
            [[1,2],3]             | expected '[', and found 3
            [[1,"2"]]             | column 5: expected a value of the type float32 for "x", and found "2"
            [[1,true]]            | expected a value of the type float32
            [[1,1e39]]            | 1e39 does not fit the type float32
            [[1,2]                | found the end
            [[1,2]] [[3,4]]       | expected the end of the JSON
            []                    | the array is empty
            {}                    | The input "x" is missing
            {"y":[1,2]}           | the model has no input "y". It expects x: float32[?,2]
            {"x":[1,2],"x":[1,2]} | "x" is given twice
            [[[[[[[[[1]]]]]]]]]   | nested more than 8 deep
            """)
    void a_fault_is_named_with_its_place(String json, String message) {
        assertThatThrownBy(() -> read(json, ROWS))
                .isInstanceOf(InvalidDataException.class)
                .hasMessageContaining(message);
    }

    @Test
    void an_integer_is_neither_rounded_nor_wrapped() {
        for (String number : List.of("256", "-1", "1.5", "1e999999999", "1e-999999999")) {
            assertThatThrownBy(() -> read(number, COUNTS)).hasMessageContaining("does not fit the type uint8");
        }
    }

    @Test
    void several_inputs_require_their_names() throws Exception {
        assertThat(InputParser.parse("{\"n\":1,\"x\":[1,2]}", List.of(ROWS, COUNTS)))
                .containsOnlyKeys("x", "n");
        assertThatThrownBy(() -> InputParser.parse("\n[1,2]", List.of(ROWS, COUNTS)))
                .hasMessageContainingAll("line 2, column 1", "x: float32[?,2], n: uint8[?,1]");
    }

    @Test
    void a_damaged_input_is_refused_or_has_as_many_elements_as_its_shape() {
        var random = new Random(Seeds.first());
        String alphabet = "[]{},:\"\\ue-.019 xN";
        for (int round = 0; round < 5000; round++) {
            var json = new StringBuilder("{\"x\":[[1,2],[3.5,-4e1],[5,6]]}");
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(json.length());
                int from = random.nextInt(alphabet.length());
                json.replace(at, at + random.nextInt(3), alphabet.substring(from, from + random.nextInt(2)));
            }
            try {
                InputParser.Tensor tensor =
                        InputParser.parse(json.toString(), List.of(ROWS)).get("x");
                assertThat(tensor.numbers().remaining())
                        .as("%s", json)
                        .isEqualTo(8 * tensor.shape().getFirst());
            } catch (InvalidDataException e) {
                assertThat(e.getMessage()).as("%s", json).matches("(Invalid input at|The input) .*");
            }
        }
    }
}
