package network.mycelium.launcher.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LockedProgramTest {
    private static boolean runsProgram(String line) {
        return LockedProgram.of(List.of(line.split(" "))).isPresent();
    }

    @Test
    void a_program_follows_the_name_of_a_lock_and_two_dashes() {
        assertThat(runsProgram("spore lock jobs -- make -- all")).isTrue();
        assertThat(runsProgram("spore:lock --wait 3 jobs -- make")).isTrue();
        assertThat(runsProgram("spore lock --wait 3 -- jobs")).isFalse();
        assertThat(runsProgram("spore lock jobs --value -- --json")).isFalse();
        assertThat(runsProgram("spore lock jobs --")).isFalse();
        assertThat(runsProgram("spore put jobs -- value")).isFalse();
        assertThat(runsProgram("spore")).isFalse();
    }
}
