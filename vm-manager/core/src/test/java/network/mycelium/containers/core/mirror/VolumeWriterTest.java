package network.mycelium.containers.core.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class VolumeWriterTest {
    private SimulatedVolume volume = new SimulatedVolume(1, 4, 3, 1);

    /// @return whether the flush is acknowledged in that time
    private boolean commits(int node, int sector, int count, double seconds) {
        SimulatedNode writer = volume.node(node);
        if (!writer.write(sector, count, false)) {
            return false;
        }
        writer.flush();
        volume.run(seconds);
        return writer.waitingFlushes() == 0;
    }

    private void fill() {
        assertThat(commits(1, 0, SimulatedStorage.SECTORS, 0.1)).isTrue();
    }

    private void assertInSync(String... names) {
        assertThat(volume.record.inSync()).containsExactlyInAnyOrder(names);
        for (String name : names) {
            assertThat(volume.node(name).storage.content())
                    .isEqualTo(volume.node(names[0]).storage.content());
        }
    }

    @Test
    void a_flush_waits_three_seconds_for_a_silent_copy_and_returns_after_its_removal() {
        volume.links.cut(3, 1);
        assertThat(commits(1, 0, 1, 2.9)).isFalse();
        assertThat(volume.record.inSync()).contains("3");
        volume.run(0.3);
        assertThat(volume.node(1).waitingFlushes()).isZero();
        assertInSync("1", "2");
    }

    /// @return whether the copy of node 3 is still in sync at the end of a pause during a flush
    private boolean outlastsPause(double seconds) {
        volume.node(3).machine.pause();
        commits(1, 0, 1, seconds);
        boolean isInSync = volume.record.inSync().contains("3");
        volume.node(3).machine.resume();
        volume.run(15);
        assertInSync("1", "2", "3");
        return isInSync;
    }

    @Test
    void a_copy_that_was_slow_before_gets_longer_until_that_fades() {
        assertThat(outlastsPause(2)).isTrue();
        assertThat(outlastsPause(5)).isTrue();
        for (int i = 0; i < 30; i++) {
            assertThat(commits(1, 0, 1, 60)).isTrue();
        }
        assertThat(outlastsPause(4)).isFalse();
    }

    @Test
    void a_copy_is_not_dropped_twice_for_the_same_delay() {
        assertThat(outlastsPause(4)).isFalse();
        assertThat(outlastsPause(4)).isTrue();
    }

    @Test
    void a_copy_that_misses_no_flush_stays_in_sync() {
        fill();
        volume.node(3).machine.crash();
        volume.run(30);
        assertInSync("1", "2", "3");
    }

    @Test
    void below_the_minimum_a_flush_waits_and_the_silent_copy_can_still_take_over() {
        volume = new SimulatedVolume(1, 2, 2, 2);
        volume.node(2).machine.crash();
        assertThat(commits(1, 0, 1, 30)).isFalse();
        assertThat(volume.record.inSync()).containsExactly("1", "2");
        volume.node(2).machine.start();
        volume.run(15);
        assertThat(volume.node(1).waitingFlushes()).isZero();
        assertInSync("1", "2");
    }

    @Test
    void a_frozen_writer_gets_no_acknowledgement_after_a_takeover_and_changes_no_copy() {
        fill();
        volume.node(1).machine.pause();
        volume.node(2).takeOver();
        volume.run(0.1);
        assertThat(commits(2, 0, 1, 4)).isTrue();
        volume.links.cut(2, 1);
        volume.node(1).machine.resume();
        assertThat(commits(1, 0, 8, 10)).isFalse();
        assertThat(volume.node(1).isWriting()).isFalse();
        assertInSync("2", "3");
        volume.links.heal();
        volume.run(20);
        assertInSync("1", "2", "3");
    }

    @Test
    void a_returning_copy_gets_only_the_changed_extent_and_reads_no_other() {
        fill();
        volume.node(3).shutDown();
        assertThat(commits(1, 5, 1, 4)).isTrue();
        volume.extentsSent = 0;
        volume.node(3).storage.extentsRead = 0;
        volume.node(3).machine.start();
        volume.run(15);
        assertInSync("1", "2", "3");
        assertThat(volume.extentsSent).isEqualTo(1);
        assertThat(volume.node(3).storage.extentsRead).isEqualTo(1);
    }

    @Test
    void a_throttled_rebuild_resumes_after_a_power_cut_and_is_not_usable_before_it_ends() throws IOException {
        fill();
        volume.node(3).replaceDisk();
        assertThat(commits(1, 0, 1, 4)).isTrue();
        volume.extentsSent = 0;
        volume.node(3).machine.start();
        while (volume.extentsSent < 4) {
            volume.run(0.1);
        }
        assertThat(volume.extentsSent).isEqualTo(4);
        assertThat(volume.node(3).storage.state().complete()).isFalse();
        volume.node(3).storage.sync();
        volume.node(3).machine.crash();
        volume.run(0.1);
        volume.node(3).machine.start();
        volume.run(20);
        assertInSync("1", "2", "3");
        assertThat(volume.extentsSent).isEqualTo(SimulatedStorage.BYTES / SimulatedStorage.EXTENT);
    }

    @Test
    void a_full_copy_is_removed_with_its_reason_and_replaced_later() {
        SimulatedVolume.disk(volume.node(3), "full");
        assertThat(commits(1, 0, SimulatedStorage.SECTORS, 4)).isTrue();
        assertInSync("1", "2");
        assertThat(volume.node(1).writer.members().getLast().problem()).isEqualTo("No space left on device");
        volume.node(3).storage.syncFails = true;
        volume.run(50);
        assertThat(volume.record.members()).containsExactly("1", "2", "3");
        volume.run(25);
        assertInSync("1", "2", "4");
        assertThat(volume.record.members()).containsExactly("1", "2", "4");
    }

    @Test
    void a_write_that_failed_on_a_copy_is_sent_again() {
        SimulatedVolume.disk(volume.node(3), "full");
        assertThat(commits(1, 0, SimulatedStorage.SECTORS, 0.05)).isFalse();
        SimulatedVolume.disk(volume.node(3), "good");
        volume.run(2);
        assertThat(volume.node(1).waitingFlushes()).isZero();
        assertInSync("1", "2", "3");
    }

    @Test
    void a_writer_whose_disk_is_full_stops_and_the_next_one_removes_its_copy() {
        SimulatedVolume.disk(volume.node(1), "full");
        assertThat(commits(1, 0, SimulatedStorage.SECTORS, 0)).isFalse();
        volume.run(1);
        assertThat(volume.node(1).writer.failure()).contains("No space left");
        assertThat(volume.node(1).writer.hasDiskFailed()).isTrue();
        volume.node(1).storage.syncFails = true;
        volume.node(2).takeOver();
        volume.run(0.1);
        assertThat(commits(2, 0, SimulatedStorage.SECTORS, 4)).isTrue();
        assertInSync("2", "3");
    }

    @Test
    void the_only_copy_is_built_on_another_node_before_a_drain_and_dropped_after_it() {
        volume = new SimulatedVolume(1, 3, 1, 1);
        fill();
        volume.maintained.add("1");
        volume.run(10);
        assertInSync("1", "2");
        volume.node(2).takeOver();
        volume.run(2);
        assertThat(volume.record.members()).containsExactly("2");
    }

    @Test
    void a_record_from_a_backup_is_exposed_before_an_outdated_copy_overwrites_the_others() {
        fill();
        VolumeRecord backup = volume.record;
        volume.node(3).shutDown();
        assertThat(commits(1, 0, 8, 4)).isTrue();
        long[] latest = volume.node(1).storage.content();
        volume.node(1).shutDown();
        volume.forgetPromises();
        volume.record = backup;
        volume.faults.healAll();

        assertThat(backup.permits("2", volume.node(2).storage.state())).isFalse();
        volume.node(3).takeOverBlindly();
        volume.run(5);

        assertThat(volume.record.inSync()).isEmpty();
        assertThat(volume.node(2).storage.content()).isEqualTo(latest);
    }

    @Test
    void a_rebuild_does_not_pass_on_an_extent_that_awaits_its_repair() {
        fill();
        volume.node(3).replaceDisk();
        volume.node(1).storage.damagedExtent = 2;
        assertThat(commits(1, 0, 1, 4)).isTrue();
        volume.node(3).machine.start();
        volume.run(30);
        assertThat(volume.node(3).storage.content()[8]).isZero();
        assertInSync("1", "2");
        volume.node(1).storage.damagedExtent = -1;
        volume.run(10);
        assertInSync("1", "2", "3");
    }

    @Test
    void a_record_is_read_as_it_was_written_and_nothing_else_is() {
        assertThat(VolumeRecord.parse(volume.record.text())).isEqualTo(volume.record);
        assertThat(VolumeRecord.parse(volume.record.remove(0).text()).exists()).isFalse();
        for (String text :
                List.of("", "[]", "{}", "{\"version\":9}", "{\"version\":1,\"members\":[],\"inSync\":[\"a\"]}")) {
            assertThatThrownBy(() -> VolumeRecord.parse(text)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void a_delayed_connection_cannot_write_after_the_same_writer_has_opened_a_newer_one() throws IOException {
        Copy copy = new Copy(new SimulatedStorage(volume.random), Optional.empty(), volume.random);
        Copy.Session delayed = copy.session();
        LongFunction<Request> open = serial ->
                new Request.Open("a_b", 1, "1", serial, SimulatedStorage.BYTES, Request.Completeness.UNCHANGED);
        delayed.apply(open.apply(1));
        copy.session().apply(open.apply(3));

        assertThat(delayed.apply(open.apply(2))).contains(new Reply.Rejected());
        assertThatThrownBy(() -> delayed.apply(new Request.Write(0, new byte[8], 1)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_copy_refuses_requests_outside_the_volume_and_before_an_open() throws IOException {
        Copy copy = new Copy(new SimulatedStorage(volume.random), Optional.empty(), volume.random);
        Copy.Session session = copy.session();
        assertThatThrownBy(() -> session.apply(new Request.Write(0, new byte[8], 1)))
                .isInstanceOf(IOException.class);
        session.apply(new Request.Open("a_b", 1, "1", 1, SimulatedStorage.BYTES, Request.Completeness.UNCHANGED));
        for (Request bad : List.of(
                new Request.Write(SimulatedStorage.BYTES, new byte[8], 1),
                new Request.Zero(8, Long.MAX_VALUE, 1),
                new Request.ListStamps(-1, 2),
                new Request.ListStamps(1, Integer.MAX_VALUE),
                new Request.Check(8, 1, new byte[32]),
                new Request.Extent(0, 1, new byte[8]),
                new Request.Extent(-1, 1, new byte[0]))) {
            assertThatThrownBy(() -> session.apply(bad)).isInstanceOf(IOException.class);
        }
        assertThat(copy.close()).containsOnly(0);
    }
}
