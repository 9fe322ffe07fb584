package network.mycelium.identity.provider.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.mycelium.identity.core.swim.message.Version;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberTombstonesTest {
    @TempDir
    Path folder;

    private final PeerId one = Keys.envelopes(1).self();
    private final PeerId other = Keys.envelopes(2).self();

    @Test
    void the_dead_are_known_after_a_start_and_who_came_back_is_not_among_them() throws IOException {
        var words = new MemberTombstones(folder);
        words.note(one, new Version(5, 2), true);
        words.note(other, new Version(6, 1), true);
        words.note(other, new Version(7, 1), false);
        words.save();
        assertThat(new MemberTombstones(folder).all()).isEqualTo(Map.of(one, new Version(5, 2)));

        Files.writeString(folder.resolve("heard"), "nonsense\n%s 8 x\n%s 8 3\n".formatted(one, other));
        assertThat(new MemberTombstones(folder).all()).isEqualTo(Map.of(other, new Version(8, 3)));
    }

    @Test
    void each_run_has_a_higher_number_whatever_the_clock_says() throws IOException {
        var words = new MemberTombstones(folder);
        assertThat(words.nextRun(1_000)).isEqualTo(1_000);
        assertThat(words.nextRun(10)).isEqualTo(1_001);
        assertThat(words.nextRun(5_000)).isEqualTo(5_000);
        Files.writeString(folder.resolve("runs"), "x");
        assertThat(words.nextRun(6_000)).isEqualTo(6_000);
    }
}
