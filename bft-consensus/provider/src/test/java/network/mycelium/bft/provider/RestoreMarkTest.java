package network.mycelium.bft.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreMarkTest {
    private static final PeerId OLD = PeerId.ofPublicKey(new byte[36]);
    private static final PeerId ROTATED = PeerId.ofPublicKey(new byte[35]);

    @Test
    void a_rollback_marks_only_the_key_that_the_node_had_then(@TempDir Path state) throws IOException {
        Path file = state.resolve("restored");
        String rollback = "rollback 2027-01-01T00:00:00Z " + OLD + "\n";
        Files.writeString(file, rollback);
        assertThat(RestoreMark.read(file, OLD)).isPresent();
        assertThat(RestoreMark.read(file, ROTATED)).isEmpty();

        Files.writeString(file, "made earlier\n");
        var backup = RestoreMark.read(file, OLD);
        Files.writeString(file, rollback + "made earlier\n");
        assertThat(RestoreMark.read(file, OLD)).isPresent().isNotEqualTo(backup);
        assertThat(RestoreMark.read(file, ROTATED)).isPresent().isEqualTo(backup);
    }
}
