package network.mycelium.telemetry.models.worker;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import network.mycelium.telemetry.models.OnnxFiles;
import org.junit.jupiter.api.Test;

class ExternalDataCheckTest {
    @Test
    void a_complete_model_passes() {
        assertThatCode(() -> ExternalDataCheck.check(OnnxFiles.loop())).doesNotThrowAnyException();
    }

    @Test
    void a_tensor_in_another_file_is_found_at_any_depth() {
        for (byte[] model : List.of(OnnxFiles.external("weights.bin"), OnnxFiles.externalInBranch("weights.bin"))) {
            assertThatThrownBy(() -> ExternalDataCheck.check(model)).hasMessageContaining("external data");
        }
    }

    @Test
    void a_truncated_file_is_called_damaged() {
        assertThatThrownBy(() -> ExternalDataCheck.check(Arrays.copyOf(OnnxFiles.scale(2), 40)))
                .hasMessageStartingWith("The file is damaged");
    }
}
