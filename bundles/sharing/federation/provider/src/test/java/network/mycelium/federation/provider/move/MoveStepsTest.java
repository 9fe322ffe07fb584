package network.mycelium.federation.provider.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.federation.provider.move.MoveJournal.Entry;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.move.MoveSteps.CancelledException;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveStepsTest {
    private static final String NETWORK = "ab".repeat(32);
    private static final PeerId SELF = PeerId.ofPublicKey(new byte[] {1, 1});
    private static final Request REQUEST = new Request("ticket", "birch", false, Duration.ofMinutes(10));
    private static final Optional<Instant> EARLIER_MAINTENANCE = Optional.of(Instant.ofEpochSecond(2_000_000_000));

    @TempDir
    Path temp;

    /// Stands for `kill -9`: no handler runs.
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /// A node and the other network. It can be killed before and after each effect.
    private static final class World implements MovingNode, MoveSteps.Destination {
        private final Path home;
        private final List<String> progress = new ArrayList<>();
        private Instant now = Instant.parse("2027-01-01T00:00:00Z");
        private Optional<Instant> maintenance = EARLIER_MAINTENANCE;
        private List<Remaining> stuck = List.of();
        private int polls;
        private int killAt = -1;
        private int outages;
        private boolean usedUp;
        private boolean usedUpMeanwhile;
        private boolean interrupts;
        private boolean stopping;
        private boolean diskFull;
        private boolean admitted;
        private boolean left;
        private boolean unloaded;
        private boolean restarted;

        World(Path home) throws IOException {
            this.home = home;
            for (String folder : List.of("state", "data", "cache")) {
                Files.createDirectories(home.resolve(folder));
            }
        }

        MoveSteps steps(PeerId self) {
            var journal = new MoveJournal(home.resolve("state/move"));
            return new MoveSteps(self, journal, new FormerData(home), this, this, () -> now, length -> {
                if (interrupts) {
                    throw new InterruptedException();
                }
                now = now.plus(length);
            });
        }

        void move(Request request) throws IOException, InterruptedException {
            finish(steps(SELF).begin(request, NETWORK));
        }

        void finish(Entry entry) throws IOException, InterruptedException {
            steps(SELF).finish(entry, progress::add, () -> stopping);
        }

        private void effect(Runnable change) {
            if (killAt-- == 0) {
                throw new Killed();
            }
            change.run();
            if (killAt-- == 0) {
                throw new Killed();
            }
        }

        @Override
        public void redeem(Request request, boolean dryRun) throws IOException {
            assertThat(left).isFalse();
            if (usedUp || (usedUpMeanwhile && !dryRun)) {
                throw new RefusedException("The ticket is used up.");
            }
            if (!dryRun && outages-- > 0) {
                throw new IOException("No bridge.");
            }
            effect(() -> admitted |= !dryRun);
        }

        @Override
        public Optional<Instant> maintenance() {
            return maintenance;
        }

        @Override
        public void maintain(Optional<Instant> until) {
            effect(() -> maintenance = until);
        }

        @Override
        public Optional<List<Remaining>> undrained() {
            effect(() -> polls++);
            return switch (polls) {
                case 1 -> Optional.empty();
                case 2 -> Optional.of(List.of(new Remaining("web", false, "is stopping here")));
                default -> Optional.of(stuck);
            };
        }

        @Override
        public void leaveFor(String ticket, String name) {
            assertThat(admitted && polls > 2).isTrue();
            assertThat(List.of(ticket, name)).containsExactly("ticket", "birch");
            effect(() -> left = true);
        }

        @Override
        public void unloadOthers() throws IOException {
            assertThat(left).isTrue();
            if (diskFull) {
                throw new IOException("The disk is full.");
            }
            assertThat(unloaded || Files.notExists(home.resolve("state/reset"))).isTrue();
            effect(() -> unloaded = true);
        }

        @Override
        public void restart() {
            effect(() -> restarted = true);
        }

        void assertMoved() {
            assertThat(List.of(admitted, left, unloaded, restarted)).containsOnly(true);
            assertThat(home.resolve("state/reset")).content().startsWith("abababababab-20270101T000000Z\n");
        }

        void assertUnchanged() {
            assertThat(List.of(admitted, left, unloaded, restarted)).containsOnly(false);
            assertThat(maintenance).isEqualTo(EARLIER_MAINTENANCE);
            assertThat(home.resolve("state")).isEmptyDirectory();
        }
    }

    @Test
    void a_move_that_is_killed_at_any_step_has_not_begun_or_continues() throws Exception {
        int resumed = 0;
        for (int step = 0; ; step++) {
            var world = new World(temp.resolve("home" + step));
            world.killAt = step;
            try {
                world.move(REQUEST);
                world.assertMoved();
                break;
            } catch (Killed e) {
                Optional<Entry> entry = world.steps(SELF).interrupted();
                if (entry.isEmpty()) {
                    world.assertUnchanged();
                } else {
                    world.finish(entry.get());
                    world.assertMoved();
                    resumed++;
                }
            }
        }
        assertThat(resumed).isEqualTo(16);
    }

    @Test
    void a_used_ticket_is_refused_before_the_drain() throws Exception {
        var world = new World(temp);
        world.usedUp = true;

        assertThatThrownBy(() -> world.move(REQUEST)).hasMessage("The ticket is used up.");

        world.assertUnchanged();
        assertThat(world.polls).isZero();
    }

    @Test
    void a_ticket_that_another_node_uses_during_the_drain_cancels_the_move() throws Exception {
        var world = new World(temp);
        world.usedUpMeanwhile = true;

        assertThatThrownBy(() -> world.move(REQUEST))
                .isInstanceOf(CancelledException.class)
                .hasMessage("The ticket is used up.\nThis node stays in its network.");

        world.assertUnchanged();
    }

    @Test
    void a_short_outage_of_the_bridges_is_waited_for_and_a_long_one_cancels() throws Exception {
        var brief = new World(temp.resolve("brief"));
        brief.outages = 10;
        brief.move(REQUEST);
        brief.assertMoved();

        var lasting = new World(temp.resolve("lasting"));
        lasting.outages = 1000;
        assertThatThrownBy(() -> lasting.move(REQUEST)).hasMessageStartingWith("No bridge.");
        lasting.assertUnchanged();
    }

    @Test
    void work_that_cannot_leave_requires_force() throws Exception {
        var world = new World(temp);
        world.stuck = List.of(new Remaining("containers/db", true, "stays, because its data is on this node"));

        assertThatThrownBy(() -> world.move(REQUEST)).hasMessageContainingAll("--force", "containers/db: stays");
        world.assertUnchanged();

        world.move(new Request("ticket", "birch", true, Duration.ofMinutes(1)));
        assertThat(world.restarted).isTrue();
        assertThat(world.progress.getLast()).contains("containers/db");
    }

    @Test
    void a_drain_past_its_deadline_cancels_the_move_even_with_force() throws Exception {
        var world = new World(temp);
        world.stuck = List.of(new Remaining("containers/db", false, "is moving to ash"));

        assertThatThrownBy(() -> world.move(new Request("ticket", "birch", true, Duration.ofSeconds(30))))
                .hasMessageContainingAll("not drained after 30 s", "is moving to ash");

        world.assertUnchanged();
    }

    @Test
    void the_caller_cancels_a_move_by_an_interrupt_and_a_stopping_node_suspends_it() throws Exception {
        var world = new World(temp);
        world.interrupts = true;
        assertThatThrownBy(() -> world.move(REQUEST)).hasMessageStartingWith("The move was interrupted.");
        world.assertUnchanged();

        world.stopping = true;
        assertThatThrownBy(() -> world.move(REQUEST)).isInstanceOf(InterruptedException.class);
        assertThat(world.steps(SELF).interrupted().map(Entry::request)).contains(REQUEST);
    }

    @Test
    void a_failure_after_the_admission_keeps_the_move() throws Exception {
        var world = new World(temp);
        world.diskFull = true;
        assertThatThrownBy(() -> world.move(REQUEST)).isNotInstanceOf(CancelledException.class);

        world.diskFull = false;
        world.finish(world.steps(SELF).interrupted().orElseThrow());

        world.assertMoved();
    }

    @Test
    void the_journal_of_another_key_is_ignored_and_a_damaged_one_is_reported() throws Exception {
        var world = new World(temp);
        world.steps(SELF).begin(REQUEST, NETWORK);

        assertThat(world.steps(PeerId.ofPublicKey(new byte[] {1, 2})).interrupted())
                .isEmpty();

        Files.writeString(temp.resolve("state/move"), "damaged");
        assertThatThrownBy(() -> world.steps(SELF).interrupted()).hasMessageContaining("state/move is damaged");
    }
}
