package network.mycelium.bft.provider.replica;

import static network.mycelium.bft.provider.replica.ValidatorActivity.TIMEOUT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.bft.core.message.Message.Standing;
import network.mycelium.bft.provider.replica.ValidatorActivity.State;
import org.junit.jupiter.api.Test;

class ValidatorActivityTest {
    private final ValidatorActivity activity = new ValidatorActivity(4, 0);

    @Test
    void a_validator_that_sends_nothing_is_silent() {
        activity.received(1, new Standing(1, 0), 0, TIMEOUT_MILLIS);
        activity.received(9, new Standing(1, 0), 0, TIMEOUT_MILLIS);

        assertThat(activity.state(1, TIMEOUT_MILLIS + 1)).isEqualTo(State.VOTING);
        assertThat(activity.state(2, TIMEOUT_MILLIS + 1)).isEqualTo(State.SILENT);
    }

    @Test
    void a_validator_is_behind_only_if_it_makes_no_progress() {
        long now = 0;
        for (int report = 0; report < 7; report++, now += 5_000) {
            activity.received(1, new Standing(3, 2), 50, now);
            activity.received(2, new Standing(report + 1, report), 50, now);
        }

        assertThat(activity.state(1, now)).isEqualTo(State.BEHIND);
        assertThat(activity.state(2, now)).isEqualTo(State.VOTING);
        activity.received(1, new Standing(51, 50), 50, now);
        assertThat(activity.state(1, now)).isEqualTo(State.VOTING);
    }
}
