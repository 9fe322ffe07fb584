package network.mycelium.kubernetes.core.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;

class JsonObjectTest {
    @Test
    void its_text_is_that_of_the_shared_writer_for_every_character_and_type() {
        for (int c = 0; c <= Character.MAX_VALUE; c += c < 0x100 ? 1 : 61) {
            String text = "a" + (char) c;
            JsonObject object = JsonObject.object(
                    text, text, "all", Arrays.asList(null, 1, -2.5, true, List.of(), JsonObject.EMPTY, "😀"));
            assertThat(object.toString()).isEqualTo(Json.write(object));
        }
    }
}
