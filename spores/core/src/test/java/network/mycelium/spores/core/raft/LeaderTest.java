package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mycelium.spores.core.raft.ProposalResponse.Accepted;
import network.mycelium.spores.core.raft.ProposalResponse.Reason;
import network.mycelium.spores.core.raft.ProposalResponse.Refused;
import network.mycelium.spores.core.raft.membership.Change;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.Removed;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.TimeoutNow;
import network.mycelium.spores.core.raft.message.Message.VoteResponse;
import org.junit.jupiter.api.Test;

class LeaderTest {
    private static final Configuration THREE = Configuration.of("a", "b", "c");

    private final Recorder world = new Recorder();
    private Raft node;

    private void lead(RaftConfig config, Configuration group, long... terms) {
        node = world.node(config, group, terms);
        world.wake(node);
        long term = node.status().term() + 1;
        world.receive(node, "b", new VoteResponse(term, true, true));
        world.sync(node);
        world.receive(node, "b", new VoteResponse(term, false, true));
        assertThat(node.status().leads()).isTrue();
    }

    private void acknowledge(String from, long index) {
        world.receive(node, from, new AppendResponse(node.status().term(), true, index, 0, 0));
    }

    private void answerHeartbeats(String from) {
        for (Heartbeat heartbeat : world.take(Heartbeat.class)) {
            world.receive(node, from, new HeartbeatResponse(heartbeat.term(), heartbeat.round()));
        }
    }

    @Test
    void it_begins_with_an_entry_of_its_term_however_much_waits() {
        var tight = new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(250), 100, 4, 1, 10, 10);
        lead(tight, THREE, 1, 1, 1);
        assertThat(world.take(Append.class)).hasSize(2).allMatch(a -> a.previousIndex() == 3);
        assertThat(node.propose(new byte[10]))
                .isInstanceOfSatisfying(
                        Refused.class, r -> assertThat(r.reason()).isEqualTo(Reason.BUSY));
        world.sync(node);
        acknowledge("b", 4);
        assertThat(world.committed).hasSize(4);
        assertThat(node.propose(new byte[10])).isEqualTo(new Accepted(5, 2));
    }

    @Test
    void entries_of_earlier_terms_are_committed_with_one_of_its_own() {
        lead(Recorder.CONFIG, THREE, 1, 1);
        world.sync(node);
        acknowledge("b", 2);
        assertThat(world.committed).isEmpty();
        acknowledge("b", 3);
        assertThat(world.committed).hasSize(3);
    }

    @Test
    void its_own_disk_counts_only_when_synced() {
        lead(Recorder.CONFIG, THREE);
        acknowledge("b", 1);
        assertThat(world.committed).isEmpty();
        acknowledge("c", 1);
        assertThat(world.committed).hasSize(1);
    }

    @Test
    void commands_that_come_together_go_out_together_within_the_window() {
        lead(new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(250), 200, 2, 9_999, 10, 10), THREE);
        acknowledge("b", 1);
        world.take();
        for (int i = 0; i < 20; i++) {
            node.propose(new byte[20]);
        }
        node.flush();
        assertThat(world.take(Append.class))
                .hasSize(2)
                .allMatch(a -> a.entries().size() == 3);
        acknowledge("b", 4);
        assertThat(world.take(Append.class)).singleElement().matches(a -> a.previousIndex() == 7);
    }

    @Test
    void a_lost_message_is_found_out_by_heartbeats() {
        lead(Recorder.CONFIG, THREE);
        acknowledge("b", 1);
        node.propose(new byte[1]);
        node.flush();
        world.take();
        world.wake(node);
        answerHeartbeats("b");
        world.wake(node);
        answerHeartbeats("b");
        assertThat(world.take(Append.class)).isNotEmpty().allMatch(a -> a.previousIndex() == 2);
        world.receive(node, "b", new AppendResponse(1, false, 2, 1, 1));
        assertThat(world.take(Append.class)).singleElement().matches(a -> a.previousIndex() == 1);
    }

    @Test
    void without_a_majority_it_steps_down_after_two_election_timeouts() {
        lead(Recorder.CONFIG, THREE);
        long start = world.now;
        while (node.status().leads()) {
            world.wake(node);
        }
        assertThat(world.now - start).isBetween(1_500L, 1_750L);
    }

    @Test
    void followers_that_have_all_learn_at_once_what_is_committed() {
        lead(Recorder.CONFIG, THREE);
        world.sync(node);
        world.take();
        acknowledge("b", 1);
        assertThat(world.take(Heartbeat.class)).containsExactly(new Heartbeat(1, 1, 0, 1, 750));
        acknowledge("c", 1);
        assertThat(world.take(Heartbeat.class)).containsExactly(new Heartbeat(1, 1, 0, 1, 750));
        acknowledge("c", 1);
        assertThat(world.take()).isEmpty();
    }

    @Test
    void a_read_waits_for_a_round_of_heartbeats_that_begins_after_it() {
        lead(Recorder.CONFIG, THREE);
        world.sync(node);
        acknowledge("b", 1);
        world.take();
        node.read(7, world.now);
        node.flush();
        world.receive(node, "b", new HeartbeatResponse(1, 1));
        assertThat(world.readable).isEmpty();
        answerHeartbeats("c");
        assertThat(world.readable).containsExactly(7L);
    }

    @Test
    void a_read_waits_for_the_first_entry_of_the_term() {
        lead(Recorder.CONFIG, THREE, 1);
        node.read(7, world.now);
        node.flush();
        world.wake(node);
        answerHeartbeats("b");
        assertThat(world.readable).isEmpty();
        world.sync(node);
        acknowledge("b", 2);
        assertThat(world.readable).containsExactly(7L);
    }

    @Test
    void a_follower_that_is_too_late_gets_a_snapshot_and_then_the_rest() {
        lead(new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(250), 99, 4, 999, 0, 3), THREE, 1, 1, 1);
        world.sync(node);
        acknowledge("b", 4);
        node.compact(4, new byte[] {1, 2, 3, 4});
        world.take();
        world.receive(node, "c", new AppendResponse(2, false, 3, 0, 0));
        assertThat(world.take(SnapshotChunk.class)).singleElement().matches(c -> c.data().length == 3);
        world.receive(node, "c", new Message.SnapshotResponse(2, 4, 3));
        assertThat(world.take(SnapshotChunk.class)).singleElement().matches(c -> c.offset() == 3);
        node.propose(new byte[1]);
        acknowledge("c", 4);
        assertThat(world.take(Append.class)).anyMatch(a -> a.previousIndex() == 4);
    }

    @Test
    void a_new_member_is_asked_where_it_stands_though_nothing_is_written() {
        lead(Recorder.CONFIG, THREE);
        world.sync(node);
        acknowledge("b", 1);
        node.change(List.of(Change.learner("d")));
        world.take();
        node.flush();
        assertThat(world.sent).anyMatch(s -> s.to().equals("d") && s.message() instanceof Append);
    }

    @Test
    void one_change_of_the_group_at_a_time_and_voters_by_way_of_learners() {
        lead(Recorder.CONFIG, THREE);
        assertThat(node.change(List.of(Change.learner("d")))).isInstanceOf(Refused.class);
        world.sync(node);
        acknowledge("b", 1);
        assertThat(node.change(List.of(Change.voter("d"))))
                .isInstanceOfSatisfying(
                        Refused.class, r -> assertThat(r.message()).contains("must be a learner"));
        assertThat(node.change(List.of(Change.learner("d")))).isInstanceOf(Accepted.class);
        assertThat(node.change(List.of(Change.learner("e"))))
                .isInstanceOfSatisfying(
                        Refused.class, r -> assertThat(r.reason()).isEqualTo(Reason.BUSY));
        world.sync(node);
        acknowledge("b", 2);
        acknowledge("d", 2);
        assertThat(node.change(List.of(Change.voter("d"), Change.removed("c")))).isInstanceOf(Accepted.class);
        assertThat(node.status().configuration().isJoint()).isTrue();
        world.sync(node);
        acknowledge("b", 3);
        assertThat(node.status().configuration()).isEqualTo(Configuration.of("a", "b", "d"));
    }

    @Test
    void a_leader_that_leaves_the_group_gives_it_to_the_voter_that_has_most() {
        lead(Recorder.CONFIG, THREE);
        world.sync(node);
        acknowledge("b", 1);
        node.change(List.of(Change.removed("a")));
        node.flush();
        acknowledge("c", 1);
        acknowledge("b", 2);
        assertThat(node.status().leads()).isTrue();
        world.take();
        acknowledge("c", 2);
        assertThat(node.status().leads()).isFalse();
        assertThat(world.sent).anyMatch(s -> s.message() instanceof TimeoutNow);
    }

    @Test
    void a_successor_is_told_when_it_has_all_and_nothing_is_taken_meanwhile() {
        lead(Recorder.CONFIG, THREE);
        node.transfer("b", world.now);
        node.flush();
        assertThat(node.propose(new byte[1]))
                .isInstanceOfSatisfying(
                        Refused.class, r -> assertThat(r.message()).contains("transferred to b"));
        assertThat(world.take(TimeoutNow.class)).isEmpty();
        acknowledge("b", 1);
        assertThat(world.take(TimeoutNow.class)).hasSize(1);
        assertThat(node.transfer("z", world.now)).isInstanceOf(Refused.class);
    }

    @Test
    void others_say_who_leads() {
        node = world.node(Recorder.CONFIG, THREE);
        world.receive(node, "b", new Heartbeat(1, 0, 1));
        assertThat(node.propose(new byte[1])).isEqualTo(new Refused(Reason.NOT_LEADER, "b is the leader"));
    }

    @Test
    void it_takes_no_more_than_its_own_disk_can_follow_even_if_the_others_commit() {
        lead(new RaftConfig(Duration.ofMillis(50), Duration.ofMillis(250), 100, 40, 1_000, 10, 10), THREE);
        world.sync(node);
        acknowledge("b", 1);
        acknowledge("c", 1);
        int taken = 0;
        while (node.propose(new byte[100]) instanceof Accepted accepted) {
            node.flush();
            acknowledge("b", accepted.index());
            acknowledge("c", accepted.index());
            assertThat(node.committed()).isEqualTo(accepted.index());
            assertThat(++taken).isLessThan(20);
        }
        world.sync(node);
        assertThat(node.propose(new byte[100])).isInstanceOf(Accepted.class);
    }

    @Test
    void a_voter_takes_over_from_a_leader_that_lives_when_it_must() {
        Configuration two = Configuration.of("a", "b");
        node = world.node(Recorder.CONFIG, two, 1);
        world.receive(node, "b", new Heartbeat(1, 1, 1));
        node.takeOver(world.now);
        world.sync(node);
        assertThat(world.take(Message.VoteRequest.class))
                .singleElement()
                .satisfies(request -> assertThat(request.transfer()).isTrue());
        world.receive(node, "b", new VoteResponse(2, false, true));
        assertThat(node.status().leads()).isTrue();
    }

    @Test
    void the_log_behind_a_snapshot_and_the_window_are_limited_in_bytes() {
        lead(Recorder.CONFIG, THREE);
        acknowledge("b", 1);
        acknowledge("c", 1);
        byte[] large = new byte[1 << 20];
        for (int i = 0; i < 200; i++) {
            node.propose(large);
            world.sync(node);
            acknowledge("b", node.last());
        }
        assertThat(world.sent.stream()
                        .filter(sent -> sent.to().equals("c") && sent.message() instanceof Append)
                        .mapToInt(sent -> ((Append) sent.message()).entries().size())
                        .sum())
                .as("entries sent to a follower that acknowledges none")
                .isLessThan(10);
        node.compact(node.committed(), new byte[0]);
        assertThat(node.logBytes()).isBetween(15L << 20, 16L << 20);
    }

    @Test
    void it_tells_a_follower_that_responds_without_progress_from_a_silent_one() {
        lead(Recorder.CONFIG, THREE);
        for (int i = 0; i < 8; i++) {
            world.sync(node);
            world.wake(node);
            answerHeartbeats("b");
        }
        assertThat(node.progress(world.now))
                .containsExactly(
                        new MemberProgress("a", 1, 0, 0, false),
                        new MemberProgress("b", 0, 0, 2_000, true),
                        new MemberProgress("c", 0, 2_000, 2_000, false));
    }

    @Test
    void a_member_is_notified_of_its_removal_only_once_that_is_committed() {
        lead(Recorder.CONFIG, THREE);
        world.sync(node);
        acknowledge("b", 1);
        node.notifyRemoved("c");
        node.change(List.of(Change.removed("c")));
        world.sync(node);
        node.notifyRemoved("c");
        assertThat(world.take(Removed.class)).isEmpty();
        acknowledge("b", 2);
        node.notifyRemoved("c");
        assertThat(world.take(Removed.class)).containsExactly(new Removed(1, 2));
    }
}
