package network.mycelium.ram.provider;

import static network.mycelium.ram.provider.TestPair.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.fence.Fence;
import network.mycelium.ram.Replica;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.provider.link.Link.Conditions;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Links, disks and backups that fail under a guest that is replicated.
@Tag("slow")
class FaultsTest {
    private static final int PIECE = 64 << 10;
    /// More than waits for a backup.
    private static final int MANY = 2_000;

    private final long seed = Seeds.first();

    @TempDir
    Path folder;

    private TestPair pair;

    @BeforeEach
    void start() throws Exception {
        pair = new TestPair(folder, seed);
    }

    @AfterEach
    void end() throws Exception {
        pair.close();
    }

    @Test
    void the_copy_goes_on_when_the_guest_crashes() throws Exception {
        pair.replicate();
        pair.guest.end = TestGuest.End.CRASH;
        get(pair.failed);
        get(pair.made.join().resumed);
        pair.made.join().check(TestPair.PAGES);
        assertThat(pair.guest.holds).as("what the crashed one sent last").isTrue();
        assertThat(pair.unprotected).isNotDone();
        assertThat(pair.moved).as("nobody has told that it goes on there").isNotDone();
    }

    @Test
    void a_guest_that_was_killed_at_the_end_of_its_fence_has_not_failed() throws Exception {
        pair.replicate();
        pair.mayRun = false;
        pair.guest.end = TestGuest.End.CRASH;
        get(CompletableFuture.anyOf(pair.unprotected, pair.moved, pair.failed));
        assertThat(pair.failed).isNotDone();
    }

    @Test
    void the_copy_ends_with_a_guest_that_was_told_to_end() throws Exception {
        pair.replicate();
        pair.guest.end = TestGuest.End.MEANT;
        get(pair.unprotected);
        get(pair.made.join().closed);
        assertThat(pair.made.join().resumed).isNotDone();
    }

    @Test
    void a_primary_hears_that_its_first_copy_was_given_up() throws Exception {
        // The copy takes seconds, in which the primary puts no question.
        pair.link.conditions(new Conditions(Duration.ZERO, 0, 400_000));
        new Random(seed).nextBytes(pair.guest.disk);
        pair.begin();
        var copy = pair.there.copies().getFirst();
        await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                .until(() -> pair.here.primaries().getFirst().status().bytes() > 0);
        copy.close();
        assertThat(get(pair.unprotected)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void one_goes_on_when_a_link_carries_one_direction_alone(boolean toBackup) throws Exception {
        pair.replicate();
        TestStandby standby = pair.made.join();
        pair.link.cut(toBackup, !toBackup);
        get(CompletableFuture.anyOf(pair.unprotected, standby.resumed));
        pair.link.cut(false, false);
        // The other one hears of it, and ends.
        get(CompletableFuture.anyOf(pair.moved, standby.closed));
        boolean stays = pair.unprotected.isDone();
        assertThat(standby.resumed.isDone()).isNotEqualTo(stays);
        assertThat(pair.moved.isDone()).isNotEqualTo(stays);
        assertThat(pair.guest.holds).isNotEqualTo(stays);
    }

    @Test
    void a_guest_is_protected_over_a_long_link_that_loses_packets() throws Exception {
        pair.link.conditions(new Conditions(Duration.ofMillis(50), 0.01, 20_000_000));
        // So that nobody goes on alone where the whole machine stands still.
        try (Fence _ = pair.fencing.acquire("ram/guest")) {
            Replica replica = pair.replicate();
            pair.awaitEpochs(40);
            await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                    .until(() -> replica.status().state().equals("protected"));
        }
        pair.fail();
    }

    @Test
    void damage_on_the_way_is_noticed_and_sent_again() throws Exception {
        // So that nobody goes on alone while they connect again.
        try (Fence _ = pair.fencing.acquire("ram/guest")) {
            pair.replicate();
            for (int i = 0; i < 3; i++) {
                pair.link.damage();
                pair.awaitEpochs(5);
            }
        }
        pair.fail();
    }

    @Test
    void a_guest_waits_for_a_slow_backup_and_nothing_is_lost() throws Exception {
        var done = new CompletableFuture<Void>();
        // Nobody is to lose patience on a machine that is busy.
        try (Fence _ = pair.fencing.acquire("ram/guest")) {
            pair.replicate();
            TestStandby standby = pair.made.join();
            var slow = new CompletableFuture<Void>();
            standby.waitsFor = slow;
            Thread writer = Thread.ofPlatform().start(() -> fill(done));
            await().during(Duration.ofMillis(500))
                    .atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                    .until(() -> writer.getState() == Thread.State.WAITING);
            assertThat(done).isNotDone();
            slow.complete(null);
            get(done);
            await().atMost(TestPair.SECONDS, TimeUnit.SECONDS)
                    .until(() -> Arrays.equals(standby.disk, pair.guest.disk));
        }
        assertThat(pair.unprotected).isNotDone();
    }

    /// Writes what cannot be packed, and more of it than may wait.
    private void fill(CompletableFuture<Void> done) {
        var data = new byte[PIECE];
        new Random(seed).nextBytes(data);
        try {
            for (int i = 0; i < MANY; i++) {
                data[i % PIECE]++;
                pair.guest.write(i * PIECE % TestGuest.DISK, data);
            }
            done.complete(null);
        } catch (IOException | InterruptedException e) {
            done.completeExceptionally(e);
        }
    }

    @Test
    void a_backup_with_a_full_disk_is_left() throws Exception {
        pair.replicate();
        pair.made.join().fault = "no space is left";
        pair.guest.write(0, (byte) 1);
        assertThat(get(pair.unprotected)).contains("no space is left");
        get(pair.made.join().closed);
        assertThat(pair.guest.holds).isFalse();
        assertThat(pair.made.join().resumed).isNotDone();
    }

    @Test
    void nothing_is_heard_on_the_word_of_a_backup_that_lies() throws Exception {
        pair.there.close();
        pair.second.handle(Opening.PROTOCOL, new Liar());
        pair.begin();
        assertThat(get(pair.unprotected)).contains("does not have it");
        assertThat(pair.guest.releases()).isZero();
        assertThat(pair.guest.holds).isFalse();
    }

    @Test
    void a_node_that_cannot_have_the_copy_says_why() throws Exception {
        pair.refusal = "its QEMU is of version 7, the guest's of version 9";
        assertThatThrownBy(pair::begin).hasMessageContaining("refuses a standby of guest: its QEMU is of version 7");
        pair.there.close();
        pair.second.handle("/mycelium/ram/2.0.0", new Liar());
        await().until(() ->
                !pair.first.peer(pair.second.id()).orElseThrow().protocols().contains(Opening.PROTOCOL));
        assertThatThrownBy(pair::begin).hasMessageContaining("lacks the component ram, or has another version of it");
        assertThat(pair.here.primaries()).isEmpty();
    }
}
