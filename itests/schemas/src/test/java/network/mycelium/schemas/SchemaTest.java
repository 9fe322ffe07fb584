package network.mycelium.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.Descriptors.FieldDescriptor.Type;
import org.junit.jupiter.api.Test;

class SchemaTest {
    private static final String GOOD = """
            // A file.
            syntax = "proto3";
            package a.b.v1;

            // An outer one.
            message Outer {
              // A number.
              uint32 number = 1;
              reserved 2, 4;
              // One of two.
              oneof which {
                string text = 3; // Not empty.
                Inner inner = 5; // Or that.
              }
              // Many.
              repeated Colour colours = 6;
              // Within it.
              message Inner {
                bytes data = 1; // Any.
              }
            }

            // Of things.
            enum Colour {
              COLOUR_NONE = 0; // Without.
              COLOUR_RED = 1; // With.
            }
            """;

    private static Schema compile(String text) {
        return Schema.compile("a/b/v1/x.proto", text);
    }

    @Test
    void a_valid_file_has_descriptors_and_no_objections() {
        Schema schema = compile(GOOD);

        assertThat(schema.message("Outer").findFieldByName("inner").getType()).isEqualTo(Type.MESSAGE);
        assertThat(schema.message("Outer").findFieldByName("colours").getType()).isEqualTo(Type.ENUM);
        assertThat(schema.objections()).isEmpty();
    }

    @Test
    void what_is_no_schema_is_named_with_its_line() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> compile(GOOD.replace("number = 1;", "number 1;")))
                .withMessageStartingWith("a/b/v1/x.proto:8:");
    }

    @Test
    void comments_and_names_are_asked_for() {
        assertThat(compile(GOOD.replace("  // A number.\n", "\n")).objections())
                .containsExactly("a/b/v1/x.proto:8: Outer.number has no comment");
        assertThat(compile(GOOD.replace("number", "someNumber")).objections())
                .containsExactly(
                        "a/b/v1/x.proto:8: Outer.someNumber has another form than Message, field_name or ENUM_VALUE");
        assertThat(Schema.compile("c/x.proto", GOOD).objections())
                .containsExactly("c/x.proto: package a.b.v1 does not match its directory, or has no version");
    }
}
