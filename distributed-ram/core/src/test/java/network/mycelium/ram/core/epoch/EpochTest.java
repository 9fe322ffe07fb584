package network.mycelium.ram.core.epoch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.ram.core.simulation.Bytes;
import org.junit.jupiter.api.Test;

class EpochTest {
    private final AtomicInteger lent = new AtomicInteger();
    private final List<Part> carried = new ArrayList<>();
    private final List<End> ends = new ArrayList<>();
    private final List<Long> committed = new ArrayList<>();
    private final List<String> distrusted = new ArrayList<>();
    private final Primary primary = new Primary(new Primary.Effects() {
        @Override
        public void carry(Part part) {
            carried.add(part);
        }

        @Override
        public void send(End end) {
            ends.add(end);
        }

        @Override
        public void committed(long epoch) {
            committed.add(epoch);
        }

        @Override
        public void distrust(String why) {
            distrusted.add(why);
        }
    });

    private final List<Long> applied = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private int good = Integer.MAX_VALUE;
    private final Backup backup = new Backup(100, new Backup.Effects() {
        @Override
        public void apply(Part part) throws IOException {
            if (applied.size() == good) {
                throw new IOException("the disk is full");
            }
            applied.add(Bytes.numbers(part.payload().bytes())[0]);
        }

        @Override
        public void send(Commit commit) {
            commits.add(commit);
        }

        @Override
        public void failed(String why) {
            failures.add(why);
        }
    });

    private void epoch(long... numbers) {
        for (long number : numbers) {
            primary.add(new Bytes(lent, number));
        }
        primary.end(0);
    }

    private Part arrived(Part part) {
        return new Part(
                part.epoch(),
                part.number(),
                part.sum(),
                new Bytes(lent, Bytes.numbers(part.payload().bytes())));
    }

    @Test
    void an_epoch_is_applied_whole_and_in_order_whatever_comes_first() {
        epoch(1);
        epoch(2, 3, 4);
        backup.receive(ends.get(1));
        backup.receive(arrived(carried.get(3)));
        backup.receive(arrived(carried.get(1)));
        assertThat(backup.receive(arrived(carried.get(1)))).isTrue();
        backup.receive(arrived(carried.getFirst()));
        backup.receive(ends.getFirst());
        assertThat(applied).containsExactly(1L);
        assertThat(backup.isUsable()).isFalse();
        Part damaged = arrived(carried.get(2));
        assertThat(backup.receive(new Part(1, 1, damaged.sum() + 1, damaged.payload())))
                .isFalse();
        backup.receive(arrived(carried.get(2)));
        assertThat(applied).containsExactly(1L, 2L, 3L, 4L);
        assertThat(backup.isUsable()).isTrue();
        assertThat(lent).as("what waits on the primary's side").hasValue(carried.size());
        primary.receive(commits.get(1), 0);
        assertThat(committed).containsExactly(0L, 1L);
    }

    @Test
    void a_backup_that_lies_is_left() {
        epoch(1);
        epoch(2);
        assertThatThrownBy(() -> epoch(3)).isInstanceOf(IllegalStateException.class);
        primary.receive(new Commit(5, new byte[16]), 0);
        primary.receive(new Commit(0, ends.getFirst().digest()), 0);
        assertThat(distrusted)
                .containsExactly(
                        "the standby acknowledged checkpoint 5, which is not complete",
                        "the standby acknowledged checkpoint 0, but does not have it");
        assertThat(committed).isEmpty();
    }

    @Test
    void a_copy_that_cannot_be_changed_is_worth_nothing() {
        good = 2;
        epoch(1);
        epoch(2, 3);
        carried.forEach(part -> backup.receive(arrived(part)));
        ends.forEach(backup::receive);
        assertThat(failures).containsExactly("the disk is full");
        assertThat(backup.isUsable()).isFalse();
        assertThat(commits).hasSize(1);
        assertThat(lent).hasValue(carried.size());
    }

    @Test
    void an_epoch_that_is_too_large_is_refused() {
        epoch();
        backup.receive(ends.getFirst());
        primary.add(new Bytes(lent, new long[8]));
        primary.add(new Bytes(lent, new long[8]));
        carried.forEach(part -> backup.receive(arrived(part)));
        assertThat(failures).containsExactly("a checkpoint exceeds the buffer of 100 bytes");
    }

    @Test
    void an_end_with_another_digest_is_no_epoch() {
        epoch(1);
        backup.receive(arrived(carried.getFirst()));
        backup.receive(new End(0, 1, new byte[16]));
        assertThat(failures).containsExactly("checkpoint 0 does not match its digest");
    }
}
