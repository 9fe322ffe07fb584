package network.mycelium.ram.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.component.fence.Fencing;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.ram.Replica;
import network.mycelium.ram.Replication;
import network.mycelium.ram.core.message.Codec;
import network.mycelium.ram.core.message.Opening;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.provider.session.BackupSession;
import network.mycelium.ram.provider.session.Bonds;
import network.mycelium.ram.provider.session.PrimarySession;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A process as a guest, replicated between two nodes in memory.
@Tag("slow")
class ReplicationTest {
    private static final long BYTES = 4 << 20;
    /// A machine that is busy with other things takes its time.
    private static final int SECONDS = 40;
    private static final int PAGES = 2;
    private static final Duration INTERVAL = Duration.ofMillis(20);

    @TempDir
    Path folder;

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final FakeFencing fencing = new FakeFencing();
    /// By the first node.
    private volatile Fencing reached = fencing;
    private final CompletableFuture<TestStandby> made = new CompletableFuture<>();
    private final CompletableFuture<String> unprotected = new CompletableFuture<>();
    private final CompletableFuture<Void> moved = new CompletableFuture<>();
    private final Replication.Owner owner = new Replication.Owner() {
        @Override
        public void unprotected(String why) {
            unprotected.complete(why);
        }

        @Override
        public void moved() {
            moved.complete(null);
        }

        @Override
        public boolean mayRun() {
            return mayRun;
        }
    };
    private volatile boolean mayRun = true;
    private MemoryHost first;
    private MemoryHost second;
    private RamNode here;
    private RamNode there;
    private TestGuest guest;

    @BeforeEach
    void start() throws Exception {
        first = network.host(new NodeKey(new byte[32]).peerId());
        second = network.host(new NodeKey(Arrays.copyOf(new byte[] {1}, 32)).peerId());
        here = new RamNode(first, peer -> false, folder.resolve("here"), () -> reached, () -> null, INTERVAL);
        there = new RamNode(
                second,
                first.id()::equals,
                folder.resolve("there"),
                () -> fencing,
                () -> (name, description) -> {
                    var standby = new TestStandby(Long.parseLong(new String(description, StandardCharsets.US_ASCII)));
                    made.complete(standby);
                    return standby;
                },
                INTERVAL);
        guest = new TestGuest(new FakeGuest(FakeGuest.file(BYTES), BYTES, PAGES, 20_000, true));
    }

    @AfterEach
    void end() throws Exception {
        here.close();
        there.close();
        guest.process.close();
        network.close();
        if (made.isDone()) {
            made.join().delete();
        }
    }

    private Replica replicate() throws Exception {
        Replica replica = here.replicate(guest, second.id(), owner);
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> guest.releases() > 5);
        assertThat(guest.holds).isTrue();
        return replica;
    }

    @Test
    void a_guest_goes_on_elsewhere_when_its_node_dies() throws Exception {
        Replica replica = replicate();
        for (int i = 0; i < 100; i++) {
            guest.write(i * 10_000, (byte) i);
        }
        int before = guest.releases();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> guest.releases() > before + 2);
        assertThat(replica.status().state()).isEqualTo("protected");
        TestStandby standby = made.join();
        assertThat(standby.complete).isTrue();
        reached = null;
        first.close();
        assertThat(standby.resumed.get(SECONDS, TimeUnit.SECONDS)).hasSize(300_000);
        standby.check(PAGES);
        assertThat(standby.disk).isEqualTo(guest.disk);
    }

    @Test
    void a_guest_goes_on_alone_when_its_backup_dies() throws Exception {
        replicate();
        second.close();
        unprotected.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isFalse();
        assertThat(moved).isNotDone();
    }

    @Test
    void a_guest_keeps_its_fence_until_it_may_run_without() throws Exception {
        replicate();
        TestStandby standby = made.join();
        standby.settled = false;
        fencing.term = FakeFencing.SHORTEST;
        reached = null;
        first.close();
        standby.resumed.get(SECONDS, TimeUnit.SECONDS);
        await().during(FakeFencing.SHORTEST.plusSeconds(1))
                .atMost(SECONDS, TimeUnit.SECONDS)
                .until(() -> fencing.held("ram/guest").isPresent());
        standby.settled = true;
        await().atMost(SECONDS, TimeUnit.SECONDS)
                .until(() -> fencing.held("ram/guest").isEmpty());
    }

    /// The primary could have held a fence of the configured term, continued and released it meanwhile.
    @Test
    void a_fence_with_a_lengthened_term_does_not_let_a_late_backup_continue() throws Exception {
        replicate();
        there.fenceTerm(() -> Duration.ofMillis(RamConfig.FAILURE_TIMEOUT_MILLIS));
        reached = null;
        first.close();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> fencing.released.get() > 0);
        assertThat(made.join().resumed).isNotDone();
    }

    @Test
    void a_machine_that_cannot_go_on_is_no_backup() throws Exception {
        replicate();
        made.join().ready = false;
        unprotected.get(SECONDS, TimeUnit.SECONDS);
        assertThat(made.join().closed).isDone();
    }

    @Test
    void a_guest_that_may_not_run_goes_on_at_its_backup() throws Exception {
        replicate();
        reached = null;
        mayRun = false;
        made.join().resumed.get(SECONDS, TimeUnit.SECONDS);
        moved.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isTrue();
    }

    @Test
    void a_backup_that_lost_its_copy_is_left() throws Exception {
        replicate();
        there.copies().forEach(BackupSession::close);
        unprotected.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isFalse();
        assertThat(here.primaries()).isEmpty();
    }

    /// The node's process has died, and the guest runs on.
    private RamNode restart() throws Exception {
        reached = null;
        first.close();
        first = network.host(first.id());
        guest = new TestGuest(guest.process);
        return new RamNode(first, peer -> false, folder.resolve("here"), () -> null, () -> null, INTERVAL);
    }

    /// @return what one node answers when the other asks how things are; null if nothing
    private byte[] ask(MemoryHost from, MemoryHost to) throws Exception {
        long session = new Bonds(folder.resolve("here/bonds"))
                .of(guest.name())
                .orElseThrow()
                .session();
        try (Stream stream = from.open(to.id(), Opening.PROTOCOL)) {
            stream.timeout(Duration.ofSeconds(SECONDS));
            Delimited.write(stream, Codec.encode(new Opening.Questions(session)));
            Delimited.write(stream, Codec.encode(new Ask(Long.MAX_VALUE, Ask.Wish.NOTHING)));
            stream.closeWrite();
            return Delimited.readOrEnd(stream.input(), 100);
        }
    }

    @Test
    void a_backup_answers_while_it_applies_an_epoch() throws Exception {
        replicate();
        TestStandby standby = made.join();
        var disk = new CompletableFuture<Void>();
        standby.waitsFor = disk;
        try {
            guest.write(0, (byte) 1);
            standby.waits.get(SECONDS, TimeUnit.SECONDS);
            assertThat(ask(first, second)).isNotNull();
        } finally {
            disk.complete(null);
        }
    }

    @Test
    void a_guest_that_went_on_elsewhere_is_not_heard_after_a_restart() throws Exception {
        replicate();
        RamNode again = restart();
        made.join().resumed.get(SECONDS, TimeUnit.SECONDS);
        assertThat(again.reclaim(guest, owner)).isTrue();
        moved.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isTrue();
        assertThat(again.reclaim(guest, owner)).isFalse();
    }

    @Test
    void a_guest_that_did_not_is_heard_again() throws Exception {
        replicate();
        fencing.acquire("ram/guest");
        RamNode again = restart();
        assertThat(ask(second, first)).as("before the guest is reclaimed").isNull();
        assertThat(again.reclaim(guest, owner)).isTrue();
        unprotected.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isFalse();
        assertThat(made.join().resumed).isNotDone();
    }

    @Test
    void replication_is_stopped_by_agreement() throws Exception {
        replicate().stop();
        unprotected.get(SECONDS, TimeUnit.SECONDS);
        made.join().closed.get(SECONDS, TimeUnit.SECONDS);
        assertThat(guest.holds).isFalse();
        assertThat(fencing.held("ram/guest")).isEmpty();
    }

    @Test
    void replication_rests_while_it_is_paused() throws Exception {
        replicate();
        PrimarySession session = here.primary(guest.name()).orElseThrow();
        session.pause();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(session::isPaused);
        assertThat(guest.holds).isFalse();
        assertThat(session.status().state()).isEqualTo("not protected: paused");
        assertThat(here.primaries()).containsExactly(session);
        assertThat(unprotected)
                .as("whoever runs the guest is not to seek another backup")
                .isNotDone();
        assertThatThrownBy(session::migrate).hasMessageContaining("ram resume guest");
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> there.copies().isEmpty());
        int before = guest.releases();
        session.resume(here::replicate);
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> guest.releases() > before + 3);
        assertThat(guest.holds).isTrue();
        assertThat(here.primaries()).hasSize(1).doesNotContain(session);
    }

    @Test
    void a_guest_that_ended_is_not_paused_any_more() throws Exception {
        replicate();
        PrimarySession session = here.primary(guest.name()).orElseThrow();
        session.pause();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(session::isPaused);
        ProcessHandle.of(guest.memory().process()).orElseThrow().destroyForcibly();
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> here.primaries().isEmpty());
    }

    @Test
    void a_guest_migrates_by_plan() throws Exception {
        replicate().migrate();
        moved.get(SECONDS, TimeUnit.SECONDS);
        TestStandby standby = made.join();
        assertThat(standby.resumed).isDone();
        standby.check(PAGES);
        assertThat(unprotected).isNotDone();
    }
}
