package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.spores.core.raft.Progress.State;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final int WINDOW = 2;

    private final Progress progress = new Progress(10);

    private void replicate() {
        progress.sent(9);
        progress.accepted(9);
        assertThat(progress.state()).isEqualTo(State.REPLICATE);
    }

    @Test
    void a_probe_goes_alone_until_it_is_accepted() {
        assertThat(progress.mayAppend(WINDOW)).isTrue();
        progress.sent(12);
        assertThat(progress.mayAppend(WINDOW)).isFalse();
        progress.accepted(12);
        assertThat(progress.state()).isEqualTo(State.REPLICATE);
        assertThat(progress.next()).isEqualTo(13);
    }

    @Test
    void a_refused_probe_goes_back_to_where_both_may_agree() {
        progress.sent(12);
        progress.refused(3, 1);
        assertThat(progress.next()).isEqualTo(10);
        progress.refused(9, 4);
        assertThat(progress.next()).isEqualTo(5);
        assertThat(progress.mayAppend(WINDOW)).isTrue();
    }

    @Test
    void replication_fills_a_window_and_acknowledgements_free_it() {
        replicate();
        progress.sent(11);
        progress.sent(13);
        assertThat(progress.mayAppend(WINDOW)).isFalse();
        progress.accepted(11);
        assertThat(progress.mayAppend(WINDOW)).isTrue();
        assertThat(progress.next()).isEqualTo(14);
    }

    @Test
    void a_late_refusal_changes_nothing_and_a_new_one_leads_back_to_what_is_known() {
        replicate();
        progress.sent(11);
        progress.refused(9, 2);
        assertThat(progress.state()).isEqualTo(State.REPLICATE);
        progress.refused(11, 2);
        assertThat(progress.state()).isEqualTo(State.PROBE);
        assertThat(progress.next()).isEqualTo(10);
    }

    @Test
    void a_snapshot_ends_when_the_follower_has_it() {
        progress.begin(new Snapshot(20, 1, Configuration.NONE, new byte[5]));
        assertThat(progress.mayAppend(WINDOW)).isFalse();
        progress.accepted(3);
        assertThat(progress.state()).isEqualTo(State.SNAPSHOT);
        progress.accepted(20);
        assertThat(progress.state()).isEqualTo(State.REPLICATE);
        assertThat(progress.next()).isEqualTo(21);
    }

    @Test
    void silence_between_two_heartbeats_means_that_something_may_be_lost() {
        replicate();
        assertThat(progress.answered(1)).isFalse();
        assertThat(progress.answered(2)).isTrue();
        assertThat(progress.round()).isEqualTo(2);
    }
}
