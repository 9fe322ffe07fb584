package network.mycelium.containers.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Disks and records that go back in time. [SimulatedVolume] checks that each writer has all acknowledged writes.
class RestoredDiskTest {
    private final SimulatedVolume volume = new SimulatedVolume(1, 3, 3, 1);

    private void commit(int node, int times, double seconds) {
        for (int i = 0; i < times; i++) {
            assertThat(volume.node(node).write(i % SimulatedStorage.SECTORS, 1, false))
                    .isTrue();
            volume.node(node).flush();
            volume.run(seconds);
            assertThat(volume.node(node).waitingFlushes()).isZero();
        }
    }

    /// @return what the volume had
    private long[] writeCutPowerAndRestore(int restored, int flushes) {
        commit(1, 3, 0.02);
        volume.node(restored).snapshotDisk();
        commit(1, flushes, 0.02);
        long[] latest = volume.node(1).storage.content();
        volume.nodes.forEach(node -> node.machine.crash());
        volume.node(restored).restoreDisk();
        return latest;
    }

    private void assertAllHave(long[] content) {
        volume.run(30);
        assertThat(volume.record.inSync()).hasSize(3);
        volume.nodes.forEach(node -> assertThat(node.storage.content()).isEqualTo(content));
    }

    @ParameterizedTest
    @CsvSource({"1, 26", "2, 26", "1, 1", "2, 1"})
    void a_restored_copy_leaves_the_volume_to_a_newer_one(int restored, int flushes) {
        long[] latest = writeCutPowerAndRestore(restored, flushes);
        volume.faults.healAll();
        volume.node(restored).takeOver();
        assertThat(volume.record.inSync()).hasSize(2).doesNotContain(volume.node(restored).name);
        volume.node(3).takeOver();
        assertAllHave(latest);
    }

    @Test
    void a_node_that_has_restarted_awaits_one_other_copy_and_those_that_are_reachable() {
        writeCutPowerAndRestore(1, 0);
        volume.node(1).machine.start();
        assertThat(volume.node(1).survey().awaited(Set.of())).containsExactlyInAnyOrder("2", "3");
        volume.node(2).machine.start();
        assertThat(volume.node(1).survey().awaited(Set.of("2"))).isEmpty();
        assertThat(volume.node(1).survey().awaited(Set.of("2", "3"))).containsExactly("3");
    }

    @Test
    void a_failover_during_a_flush_does_not_move_on_to_the_copy_that_got_it() {
        commit(1, 2, 0.02);
        volume.links.cut(1, 2);
        volume.node(1).write(0, 1, false);
        volume.node(1).flush();
        volume.run(0.5);
        volume.node(1).machine.crash();
        volume.node(2).takeOver();
        assertThat(volume.record.writer()).isEqualTo("2");
        assertThat(volume.record.inSync()).hasSize(3);
    }

    @Test
    void a_writer_that_did_not_compare_stops_at_the_first_newer_copy() {
        long[] latest = writeCutPowerAndRestore(1, 26);
        volume.forgetPromises();
        volume.faults.healAll();
        volume.node(1).takeOverBlindly();
        volume.run(1);
        assertThat(volume.node(1).writer.failure()).contains("acknowledged writes that this node's copy lacks");
        volume.node(1).takeOver();
        volume.node(2).takeOver();
        assertAllHave(latest);
    }

    @Test
    void a_copy_with_other_acknowledged_writes_is_not_overwritten() {
        long[] latest = writeCutPowerAndRestore(1, 26);
        volume.forgetPromises();
        volume.node(1).machine.start();
        volume.node(1).takeOverBlindly();
        volume.run(1);
        commit(1, 2, 5);
        volume.faults.healAll();
        volume.run(30);
        assertThat(volume.node(1).isWriting()).isTrue();
        assertThat(volume.node(2).storage.content()).isEqualTo(latest);
        assertThat(volume.node(2).storage.state().complete()).isTrue();
    }

    @Test
    void a_restored_copy_is_unusable_while_it_catches_up() {
        writeCutPowerAndRestore(2, 26);
        volume.faults.healAll();
        volume.node(1).storage.damagedExtent = 0;
        volume.node(1).takeOver();
        volume.run(1);
        assertThat(volume.record.permits("2", volume.node(2).storage.state())).isFalse();
    }

    @Test
    void a_stale_copy_that_is_newer_than_the_only_in_sync_one_requires_an_operator() {
        volume.node(1).snapshotDisk();
        commit(1, 5, 0.5);
        volume.node(2).shutDown();
        volume.node(3).shutDown();
        commit(1, 1, 5);
        volume.node(1).restoreDisk();
        volume.faults.healAll();
        volume.nodes.forEach(SimulatedNode::takeOver);
        assertThat(volume.record.inSync()).isEmpty();
        assertThat(volume.node(1).survey().newest()).get().isIn("2", "3");
    }

    @Test
    void a_record_from_a_backup_is_replaced_when_all_copies_respond() {
        commit(1, 2, 0.02);
        VolumeRecord backup = volume.record;
        volume.node(3).shutDown();
        commit(1, 8, 4);
        volume.node(2).shutDown();
        commit(1, 1, 4);
        long[] latest = volume.node(1).storage.content();
        volume.node(1).shutDown();
        volume.forgetPromises();
        volume.record = backup;

        volume.node(2).machine.start();
        volume.node(3).machine.start();
        volume.node(3).takeOver();
        volume.node(2).takeOver();
        assertThat(volume.record.inSync()).isEmpty();

        volume.node(1).machine.start();
        volume.node(3).takeOver();
        assertThat(volume.record.inSync()).containsExactly("1");
        volume.node(1).takeOver();
        assertAllHave(latest);
    }

    @Test
    void a_forced_copy_wins_over_newer_ones() {
        commit(1, 2, 0.02);
        volume.node(3).shutDown();
        commit(1, 8, 4);
        volume.forgetPromises();
        volume.record = volume.record.force("3", SimulatedStorage.BYTES, 1_000);
        volume.node(3).machine.start();
        assertThat(volume.node(3).survey().correction(_ -> true)).isEmpty();
    }

    @Test
    void a_copy_exposes_a_writer_whose_memory_was_restored() throws IOException {
        var writer = new WriterHistory(FlushHistory.unknown(0), 1, 7);
        writer.flushes = 5;
        writer.flush("2");
        var storage = new SimulatedStorage(volume.random);
        var position = new Position(1, 7, 8);
        storage.state(new CopyState(1, "1", 1, true), FlushHistory.unknown(0).advance(position, position));
        // It has counted past the copy since, without reaching it.
        writer.flushes = 20;
        var open = new Request.Open(
                "a_b",
                1,
                "1",
                2,
                SimulatedStorage.BYTES,
                Request.Completeness.UNCHANGED,
                Optional.of(writer.of("2", Request.Completeness.UNCHANGED)),
                false);
        assertThat(new Copy(storage, Optional.empty(), volume.random).session().apply(open))
                .contains(new Reply.Newer());
    }

    @Test
    void a_history_forgets_its_oldest_writers_and_counts_their_flushes_as_contained() {
        FlushHistory history = FlushHistory.unknown(0);
        for (int version = 1; version <= FlushHistory.MAX_WRITERS + 2; version++) {
            history = history.advance(new Position(version, version, 3), Position.NONE);
        }
        assertThat(history.writers()).hasSize(FlushHistory.MAX_WRITERS);
        assertThat(history.contains(new Position(2, 2, 9))).isTrue();
        assertThat(history.contains(new Position(3, 3, 3))).isTrue();
        assertThat(history.contains(new Position(3, 3, 4))).isFalse();
        assertThat(history.contains(new Position(3, 4, 1))).isFalse();
    }
}
