package network.mycelium.spores.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message.Append;
import network.mycelium.spores.core.raft.message.Message.AppendResponse;
import network.mycelium.spores.core.raft.message.Message.Heartbeat;
import network.mycelium.spores.core.raft.message.Message.HeartbeatResponse;
import network.mycelium.spores.core.raft.message.Message.SnapshotChunk;
import network.mycelium.spores.core.raft.message.Message.SnapshotResponse;
import network.mycelium.spores.core.raft.message.Message.VoteRequest;
import org.junit.jupiter.api.Test;

class FollowerTest {
    private static final Configuration THREE = Configuration.of("a", "b", "c");

    private final Recorder world = new Recorder();
    private final Raft node = world.node(Recorder.CONFIG, THREE, 1, 1, 2);

    private static Entry entry(long index, long term) {
        return new Entry(index, term, Kind.COMMAND, new byte[0]);
    }

    @Test
    void entries_are_acknowledged_once_on_the_disk_and_heartbeats_at_once() {
        world.receive(node, "b", new Append(2, 3, 2, List.of(entry(4, 2)), 0));
        world.receive(node, "b", new Heartbeat(2, 0, 7));
        assertThat(world.take()).containsExactly(new HeartbeatResponse(2, 7, 5, 2));
        world.sync(node);
        assertThat(world.take()).containsExactly(new AppendResponse(2, true, 4, 0, 0));
    }

    @Test
    void a_heartbeat_of_a_new_term_is_answered_without_a_sync() {
        world.receive(node, "b", new Heartbeat(5, 0, 7));
        assertThat(world.take()).containsExactly(new HeartbeatResponse(5, 7, 4, 2));
    }

    @Test
    void a_gap_or_another_term_is_refused_with_where_both_may_agree() {
        world.receive(node, "b", new Append(3, 9, 3, List.of(entry(10, 3)), 0));
        world.receive(node, "b", new Append(3, 3, 1, List.of(entry(4, 3)), 0));
        assertThat(world.take())
                .containsExactly(new AppendResponse(3, false, 9, 3, 2), new AppendResponse(3, false, 3, 2, 1));
    }

    @Test
    void entries_with_a_gap_are_dropped() {
        world.receive(node, "b", new Append(3, 3, 2, List.of(entry(5, 3)), 0));
        world.receive(node, "b", new Append(3, 3, 2, List.of(entry(4, 3), entry(6, 3)), 0));
        world.sync(node);
        assertThat(world.take()).isEmpty();
        assertThat(node.last()).isEqualTo(3);
    }

    @Test
    void a_term_that_no_election_leads_to_is_ignored_but_by_who_joins() {
        world.receive(node, "b", new Heartbeat(Long.MAX_VALUE - 1, 0, 7));
        world.receive(node, "b", new VoteRequest(3 + Raft.MAX_TERMS_AHEAD, 9, 9, false, true));
        assertThat(node.status().term()).isEqualTo(2);
        world.receive(node, "b", new Heartbeat(2 + Raft.MAX_TERMS_AHEAD, 0, 7));
        assertThat(node.status().term()).isEqualTo(2 + Raft.MAX_TERMS_AHEAD);
        Raft joining = world.node(Recorder.CONFIG, Configuration.NONE);
        world.receive(joining, "b", new Heartbeat(5 * Raft.MAX_TERMS_AHEAD, 0, 7));
        assertThat(joining.status().term()).isEqualTo(5 * Raft.MAX_TERMS_AHEAD);
    }

    @Test
    void a_new_leader_replaces_what_was_not_committed() {
        world.receive(node, "b", new Append(3, 1, 1, List.of(entry(2, 3)), 2));
        world.sync(node);
        assertThat(world.take()).containsExactly(new AppendResponse(3, true, 2, 0, 0));
        assertThat(world.committed).extracting(Entry::term).containsExactly(1L, 3L);
    }

    @Test
    void only_what_the_leader_sent_is_committed_however_far_it_is() {
        world.receive(node, "b", new Append(3, 1, 1, List.of(), 99));
        assertThat(world.committed).extracting(Entry::index).containsExactly(1L);
    }

    @Test
    void what_is_committed_is_retained_before_a_leader_replaces_it() {
        world.receive(node, "b", new Append(3, 3, 2, List.of(), 3));
        assertThatThrownBy(() -> node.compact(4, new byte[0])).hasMessageContaining("3 is committed");
        world.receive(node, "b", new Append(3, 1, 1, List.of(entry(2, 3)), 3));
        assertThat(world.diverged)
                .singleElement()
                .satisfies(state -> assertThat(state.entries()).hasSize(3));
        assertThat(world.restored).extracting(Snapshot::index).containsExactly(0L);
    }

    private static SnapshotChunk chunk(Snapshot snapshot, int from, int to) {
        return new SnapshotChunk(
                3,
                snapshot.index(),
                snapshot.term(),
                snapshot.configuration(),
                snapshot.data().length,
                snapshot.checksum(),
                from,
                Arrays.copyOfRange(snapshot.data(), from, to));
    }

    @Test
    void a_snapshot_comes_in_parts_and_brings_its_configuration() {
        var snapshot = new Snapshot(9, 2, Configuration.of("b", "c"), new byte[] {1, 2, 3, 4});
        world.receive(node, "b", chunk(snapshot, 0, 2));
        world.receive(node, "b", chunk(snapshot, 0, 2));
        world.receive(node, "b", chunk(snapshot, 2, 4));
        assertThat(world.take()).containsExactly(new SnapshotResponse(3, 9, 2), new SnapshotResponse(3, 9, 2));
        assertThat(world.restored)
                .singleElement()
                .satisfies(restored -> assertThat(restored.data()).containsExactly(1, 2, 3, 4));
        assertThat(node.status().configuration()).isEqualTo(Configuration.of("b", "c"));
        world.sync(node);
        assertThat(world.take()).containsExactly(new AppendResponse(3, true, 9, 0, 0));
        assertThat(world.discarded).isPositive();
    }

    @Test
    void a_snapshot_with_a_damaged_part_begins_again() {
        var snapshot = new Snapshot(9, 2, THREE, new byte[] {1, 2, 3, 4});
        SnapshotChunk good = chunk(snapshot, 0, 4);
        SnapshotChunk damaged = chunk(snapshot, 0, 4);
        damaged.data()[2] ^= 1;
        world.receive(node, "b", damaged);
        assertThat(world.take()).containsExactly(new SnapshotResponse(3, 9, 0));
        world.receive(node, "b", good);
        assertThat(world.restored).hasSize(1);
    }

    @Test
    void a_snapshot_over_an_uncommitted_change_undoes_it() {
        byte[] four = Configuration.of("a", "b", "c", "d").encode();
        world.receive(node, "b", new Append(2, 3, 2, List.of(new Entry(4, 2, Kind.CONFIGURATION, four)), 0));
        assertThat(node.status().configuration().voters()).hasSize(4);
        var snapshot = new Snapshot(6, 3, THREE, new byte[1]);
        world.receive(node, "c", chunk(snapshot, 0, 1));
        assertThat(node.status().configuration()).isEqualTo(THREE);
    }

    @Test
    void a_heartbeat_commits_no_entry_that_the_leader_may_have_replaced() {
        world.receive(node, "b", new Heartbeat(3, 3, 1, 3, 0));
        assertThat(world.committed).isEmpty();
    }

    @Test
    void it_knows_for_how_long_it_has_lacked_committed_entries() {
        world.receive(node, "b", new Heartbeat(2, 3, 1, 3, 0));
        assertThat(node.behindMillis()).isZero();
        world.now += 250;
        world.receive(node, "b", new Heartbeat(2, 3, 2, 4, 0));
        world.now += 250;
        world.receive(node, "b", new Heartbeat(2, 3, 3, 4, 0));
        assertThat(node.behindMillis()).isEqualTo(500);
        world.receive(node, "b", new Append(2, 3, 2, List.of(entry(4, 2)), 4));
        assertThat(node.behindMillis()).isZero();
    }
}
