package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.Removed;
import network.mycelium.spores.core.raft.message.Message.TimeoutNow;
import network.mycelium.spores.core.raft.message.Message.VoteRequest;
import network.mycelium.spores.core.raft.message.Message.VoteResponse;
import org.junit.jupiter.api.Test;

class ElectionTest {
    private static final Configuration THREE = Configuration.of("a", "b", "c");

    private final Recorder world = new Recorder();
    private Raft node = world.node(Recorder.CONFIG, THREE, 1, 1, 2);

    private static VoteRequest request(long term, long lastIndex, long lastTerm) {
        return new VoteRequest(term, lastIndex, lastTerm, false, false);
    }

    @Test
    void silence_leads_to_a_pre_vote_that_changes_no_term() {
        world.wake(node);
        assertThat(world.take())
                .containsExactly(new VoteRequest(3, 3, 2, true, false), new VoteRequest(3, 3, 2, true, false));
        assertThat(node.status().term()).isEqualTo(2);
        assertThat(world.written).isEmpty();
    }

    @Test
    void votes_are_asked_for_once_the_own_vote_is_on_the_disk() {
        world.wake(node);
        world.take();
        world.receive(node, "b", new VoteResponse(3, true, true));
        assertThat(node.status().term()).isEqualTo(3);
        assertThat(world.take()).isEmpty();
        world.sync(node);
        assertThat(world.take(VoteRequest.class)).hasSize(2).allMatch(r -> !r.pre() && r.term() == 3);
        world.receive(node, "c", new VoteResponse(3, false, true));
        assertThat(node.status().leads()).isTrue();
    }

    @Test
    void a_vote_is_given_once_a_term_and_told_once_it_is_on_the_disk() {
        world.receive(node, "b", request(3, 3, 2));
        assertThat(world.take()).isEmpty();
        world.receive(node, "c", request(3, 9, 2));
        assertThat(world.take()).containsExactly(new VoteResponse(3, false, false));
        world.sync(node);
        assertThat(world.take()).containsExactly(new VoteResponse(3, false, true, false, 3, 2));
        world.receive(node, "b", request(3, 3, 2));
        world.sync(node);
        assertThat(world.take()).containsExactly(new VoteResponse(3, false, true, false, 3, 2));
    }

    @Test
    void who_has_less_gets_no_vote() {
        world.receive(node, "b", request(3, 2, 2));
        world.receive(node, "b", request(4, 99, 1));
        assertThat(world.take(VoteResponse.class)).hasSize(2).noneMatch(VoteResponse::granted);
        world.receive(node, "b", request(5, 1, 3));
        world.sync(node);
        assertThat(world.take(VoteResponse.class)).singleElement().matches(VoteResponse::granted);
    }

    @Test
    void a_live_leader_is_protected_unless_it_asked_for_the_election() {
        world.receive(node, "b", new Heartbeat(2, 0, 1));
        world.take();
        world.receive(node, "c", request(3, 9, 9));
        world.receive(node, "c", new VoteRequest(3, 9, 9, true, false));
        assertThat(world.take()).isEmpty();
        assertThat(node.status().leader()).isEqualTo("b");
        world.receive(node, "c", new VoteRequest(3, 9, 9, false, true));
        world.sync(node);
        assertThat(world.take()).containsExactly(new VoteResponse(3, false, true, false, 3, 2));
    }

    @Test
    void who_hears_that_the_leaders_connection_broke_waits_for_no_silence() {
        world.receive(node, "b", new Heartbeat(2, 0, 1));
        long silence = node.deadline();
        node.lost("c", world.now);
        assertThat(node.deadline()).isEqualTo(silence);
        node.lost("b", world.now);
        assertThat(node.deadline()).isLessThan(world.now + 200);
        world.take();
        world.receive(node, "c", request(3, 3, 2));
        world.sync(node);
        assertThat(world.take(VoteResponse.class)).singleElement().matches(VoteResponse::granted);
    }

    @Test
    void an_old_leader_and_an_old_candidate_learn_the_term() {
        world.receive(node, "b", new Heartbeat(1, 0, 1));
        world.receive(node, "c", new VoteRequest(1, 9, 1, true, false));
        assertThat(world.take()).containsExactly(new HeartbeatResponse(2, 0), new VoteResponse(2, true, false));
    }

    @Test
    void a_successor_stands_at_once_without_pre_vote() {
        world.receive(node, "b", new Heartbeat(2, 0, 1));
        world.take();
        world.receive(node, "b", new TimeoutNow(2));
        world.sync(node);
        assertThat(world.take()).contains(new VoteRequest(3, 3, 2, false, true));
    }

    @Test
    void a_learner_votes_when_asked_but_never_stands() {
        node = world.node(Recorder.CONFIG, Configuration.of("b", "c"), 1);
        world.wake(node);
        world.wake(node);
        assertThat(world.take()).isEmpty();
        world.receive(node, "b", request(2, 9, 1));
        world.sync(node);
        assertThat(world.take(VoteResponse.class)).singleElement().matches(VoteResponse::granted);
    }

    @Test
    void a_node_alone_leads_once_its_vote_is_on_the_disk() {
        node = world.node(Recorder.CONFIG, Configuration.of("a"));
        world.wake(node);
        assertThat(node.status().leads()).isFalse();
        world.sync(node);
        assertThat(node.status().leads()).isTrue();
        node.propose(new byte[1]);
        node.flush();
        assertThat(world.committed).isEmpty();
        world.sync(node);
        assertThat(world.committed).hasSize(2);
    }

    @Test
    void a_follower_that_was_paused_waits_once_more() {
        world.receive(node, "b", new Heartbeat(2, 0, 1));
        world.take();
        world.now += 5_000;
        node.tick(world.now);
        assertThat(node.status().leader()).isEqualTo("b");
        world.now += 5_000;
        node.tick(world.now);
        assertThat(world.take(VoteRequest.class)).hasSize(2);
    }

    @Test
    void a_candidate_begins_no_further_term_while_its_vote_is_being_synced() {
        node = world.node(Recorder.CONFIG, Configuration.of("a"));
        for (int i = 0; i < 5; i++) {
            world.wake(node);
        }
        world.sync(node);
        assertThat(node.status().leads()).isTrue();
        assertThat(node.status().term()).isOne();
    }

    @Test
    void failed_elections_take_longer_each_time() {
        world.wake(node);
        for (int term = 3; term < 8; term++) {
            world.receive(node, "b", new VoteResponse(term, true, true));
            world.sync(node);
            world.wake(node);
        }
        assertThat(node.deadline() - world.now).isGreaterThanOrEqualTo(ElectionTimeout.LONGEST);
    }

    @Test
    void a_late_heartbeat_of_a_deposed_leader_lengthens_the_timeout_and_an_outage_does_not() {
        world.receive(node, "b", new Heartbeat(2, 0, 1));
        world.now += 60_000;
        world.receive(node, "b", new Heartbeat(2, 0, 2));
        assertThat(node.electionMillis()).isEqualTo(750);

        world.now += 2_250;
        world.receive(node, "c", new Heartbeat(3, 0, 1));
        world.receive(node, "b", new Heartbeat(2, 0, 3));
        assertThat(node.electionMillis()).isGreaterThan(6_000);
    }

    @Test
    void a_notice_of_removal_is_void_for_a_member_that_has_joined_since() {
        var joined = new Entry(4, 2, Entry.Kind.CONFIGURATION, THREE.encode());
        world.receive(node, "b", new Append(2, 3, 2, List.of(joined), 0));
        world.receive(node, "b", new Removed(2, 3));
        assertThat(world.removed).isFalse();
        world.receive(node, "b", new Removed(2, 5));
        assertThat(world.removed).isTrue();
    }
}
