package network.mycelium.capsules.provider.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.capsules.Action;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionsTest {
    @ParameterizedTest
    @CsvSource({
        "wasm, wasi-1, false, true",
        "wasm, wasi-99, false, false",
        "wasm, '', false, false",
        "wasm, wasi-1, true, false",
        "image, oci-1, true, true",
        "image, wasi-1, true, false",
        "image, oci-1, false, false",
        "onnx, any, false, true",
        "onnx, oci-1, true, false"
    })
    void the_profile_and_the_program_must_fit_the_kind(
            String kind, String profile, boolean isImage, boolean isSupported) {
        Action.Program program = isImage ? new Action.Image("alpine") : new Action.Executable(TestContent.cid("file"));
        var action = new Action(kind, profile, program, List.of(), Map.of(), Map.of(), Action.Limits.DEFAULT, "");
        assertThat(Actions.isSupported(action)).isEqualTo(isSupported);
    }
}
