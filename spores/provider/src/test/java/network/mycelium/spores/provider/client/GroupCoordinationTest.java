package network.mycelium.spores.provider.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Watch;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.raft.TestGroup;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that use a real group over a network in memory.
@Tag("slow")
class GroupCoordinationTest {
    private static final Duration LONG = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private TestGroup group;
    /// On the last member.
    private Coordination last;

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    /// On a node that need not be a member. Its requests are answered by all members.
    private Coordination on(int node) {
        var server = new Server(
                group.seenBy(node), peer -> Access.STANDARD, _ -> false, (_, _) -> Standing.UNDEPLOYED, List::of);
        return new GroupCoordination(group.host(node), group.seenBy(node), server).within(LONG);
    }

    private Coordination outside(int size) throws Exception {
        group = new TestGroup(folder, size);
        for (int member = 1; member < size; member++) {
            on(member);
        }
        last = on(size);
        return on(9);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static CoordinationException failure(ThrowingCallable call) {
        return catchThrowableOfType(CoordinationException.class, call);
    }

    @Test
    void a_node_outside_of_the_group_reads_and_writes() throws Exception {
        Coordination coordination = outside(3);
        long revision = coordination.put("app/a", bytes("1"));
        assertThat(coordination.get("app/a").orElseThrow().modified()).isEqualTo(revision);
        assertThat(coordination.compareAndSet("app/a", revision, bytes("2"))).isTrue();
        assertThat(coordination.compareAndSet("app/a", revision, bytes("3"))).isFalse();
        coordination.put("app/b", bytes("1"));
        View first = coordination.read(Range.prefix("app/"), 1);
        assertThat(first.keys()).extracting(KeyValue::text).containsExactly("2");
        assertThat(first.more()).isTrue();
        assertThat(first.age()).isEmpty();
        assertThat(coordination.delete("app/a")).isTrue();
        assertThat(coordination.delete("app/a")).isFalse();
        assertThat(coordination
                        .commit(Transaction.of(new Get(Range.prefix("app/"), 9)))
                        .found()
                        .getFirst())
                .extracting(KeyValue::key)
                .containsExactly("app/b");
    }

    /// Each key is new, so a transaction that was done twice would say that it did not hold.
    @Test
    void no_call_fails_and_none_is_done_twice_when_leaders_die() throws Exception {
        Coordination coordination = outside(3);
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        var stopped = new CompletableFuture<Void>();
        for (int writer = 0; writer < 4; writer++) {
            String prefix = writer + "/";
            writers.add(CompletableFuture.runAsync(
                    () -> {
                        for (int i = 0; !stopped.isDone(); i++) {
                            String key = prefix + i;
                            try {
                                assertThat(coordination.compareAndSet(key, 0, bytes(key)))
                                        .as(key)
                                        .isTrue();
                                assertThat(coordination.get(key)).as(key).isPresent();
                            } catch (CoordinationException e) {
                                throw new AssertionError(key, e);
                            }
                        }
                    },
                    Thread::startVirtualThread));
        }
        for (int round = 0; round < 2; round++) {
            int leader = group.leader();
            group.kill(leader);
            group.leader();
            coordination.put("round", bytes("" + round));
            group.start(leader);
            on(leader);
        }
        // All go on with the last leader.
        Watch written = coordination.watch(
                Range.prefix("0/"), coordination.read(Range.of("0/0"), 1).revision());
        assertThat(written.next(LONG)).isNotEmpty();
        stopped.complete(null);
        CompletableFuture.allOf(writers.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
    }

    @Test
    void without_a_majority_old_keys_are_read_and_nothing_is_written() throws Exception {
        Coordination coordination = outside(3);
        coordination.put("a", bytes("1"));
        await().ignoreExceptionsInstanceOf(CoordinationException.class)
                .until(() -> !last.readStale(Range.of("a"), 1).keys().isEmpty());
        group.kill(1);
        group.kill(2);
        Coordination hurried = coordination.within(Duration.ofMillis(1_500));
        CoordinationException refused = failure(() -> hurried.put("a", bytes("2")));
        assertThat(refused.kind()).isIn(Kind.UNAVAILABLE, Kind.UNKNOWN);
        await().untilAsserted(() -> assertThat(failure(() -> hurried.get("a")))
                .hasMessageContaining("more than half of the 3 voters must be running")
                .satisfies(e -> assertThat(e.kind()).isEqualTo(Kind.UNAVAILABLE)));
        View old = coordination.readStale(Range.of("a"), 1);
        assertThat(old.keys()).extracting(KeyValue::text).containsExactly("1");
        assertThat(old.age().orElseThrow()).isPositive();
    }

    @Test
    void a_node_that_is_alone_reads_what_it_read_before() throws Exception {
        Coordination coordination = outside(1);
        coordination.put("a", bytes("1"));
        coordination.get("a");
        group.network.side(TestGroup.id(9), 1);
        Coordination hurried = coordination.within(Duration.ofMillis(700));
        assertThat(failure(() -> hurried.get("a")).kind()).isEqualTo(Kind.UNAVAILABLE);
        // Long enough for a hundred vain rounds.
        Coordination patient = coordination.within(Duration.ofSeconds(6));
        assertThat(failure(() -> patient.get("a")).kind()).isEqualTo(Kind.UNAVAILABLE);
        View old = hurried.readStale(Range.of("a"), 1);
        assertThat(old.keys()).extracting(KeyValue::text).containsExactly("1");
        assertThat(old.age().orElseThrow()).isPositive();
        assertThat(failure(() -> hurried.readStale(Range.of("b"), 1)).kind()).isEqualTo(Kind.UNAVAILABLE);
        group.network.heal();
        assertThat(coordination.get("a")).isPresent();
    }

    @Test
    void a_watch_tells_each_change_once_though_its_server_dies() throws Exception {
        Coordination coordination = outside(3);
        Watch watch = coordination.watch(Range.prefix("w/"), 0);
        List<String> told = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            if (i == 10 || i == 20) {
                group.kill(i / 10);
                group.leader();
                group.start(i / 10);
                on(i / 10);
            }
            coordination.put("w/" + i % 3, bytes("" + i));
            coordination.put("other", bytes("" + i));
            if (i % 4 == 0) {
                watch.next(LONG)
                        .forEach(event -> told.add(event.value().orElseThrow().text()));
            }
        }
        coordination.delete("w/0");
        while (told.size() < 31) {
            for (Event event : watch.next(LONG)) {
                told.add(event.value().map(KeyValue::text).orElse("gone"));
            }
        }
        assertThat(told)
                .hasSize(31)
                .doesNotHaveDuplicates()
                .startsWith("0", "1", "2")
                .endsWith("29", "gone");
        assertThat(watch.next(Duration.ofMillis(10))).isEmpty();
    }

    @Test
    void a_lock_goes_from_one_to_the_next_and_its_tokens_grow() throws Exception {
        Coordination one = outside(1);
        Coordination other = on(8);
        try (Session first = one.open(Duration.ofSeconds(60));
                Session second = other.open(Duration.ofSeconds(60))) {
            Lock held = first.lock("db", bytes("first"), LONG);
            assertThat(failure(() -> second.lock("db", bytes("second"), Duration.ofMillis(100))))
                    .hasMessageContaining("held by first")
                    .satisfies(e -> assertThat(e.kind()).isEqualTo(Kind.HELD));
            assertThat(failure(() -> first.lock("db", bytes("first"), LONG)).kind())
                    .isEqualTo(Kind.INVALID);
            var next = CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return second.lock("db", bytes("second"), LONG);
                        } catch (CoordinationException e) {
                            throw new AssertionError(e);
                        }
                    },
                    Thread::startVirtualThread);
            assertThat(one.holder("db").orElseThrow().text()).isEqualTo("first");
            held.close();
            assertThat(held.isHeld()).isFalse();
            assertThat(next.get(30, TimeUnit.SECONDS).token()).isGreaterThan(held.token());
            assertThat(one.holder("db").orElseThrow().text()).isEqualTo("second");
        }
        assertThat(one.holder("db")).isEmpty();
    }

    @Test
    void a_lock_that_is_given_back_in_vain_goes_when_the_group_is_reached_again() throws Exception {
        Coordination coordination = outside(1);
        var session = (RenewedSession) coordination.open(Duration.ofHours(1));
        Lock lock = session.lock("db", bytes("first"), LONG);

        group.network.side(TestGroup.id(9), 1);
        // An interrupt ends the attempt as its timeout would.
        Thread closing = Thread.startVirtualThread(lock::close);
        await().atMost(LONG).until(() -> {
            closing.interrupt();
            return !closing.isAlive();
        });
        assertThat(lock.isHeld()).isFalse();
        assertThat(last.holder("db")).isPresent();
        group.network.heal();

        session.renew(LONG);
        assertThat(last.holder("db")).isEmpty();
        assertThat(session.lock("db", bytes("again"), LONG).token()).isGreaterThan(lock.token());
        session.close();
        assertThat(last.holder("db")).isEmpty();
    }

    /// A session with a key of its own, which was written at the given revision.
    private record Keyed(Session session, Range key, long revision) {}

    /// Opens a session and waits until the group would have ended it without a renewal.
    ///
    /// @return empty if it has ended by its holder's own clock, as it does on a machine that stalls
    private static Optional<Keyed> outlive(Coordination coordination, Duration life) throws CoordinationException {
        Session session = coordination.open(life);
        String key = "mine" + session.id();
        long revision;
        try {
            revision = session.commit(Transaction.of(new Put(key, bytes("1"), true)))
                    .revision();
        } catch (CoordinationException e) {
            assertThat(session.left()).as(e.getMessage()).isZero();
            return Optional.empty();
        }
        List<Event> events = coordination
                .watch(Range.of(key), revision)
                .next(life.plus(Transactions.STEP).plusSeconds(1));
        if (session.left().isZero()) {
            return Optional.empty();
        }
        assertThat(events)
                .as("the key stays while its holder counts on the session")
                .isEmpty();
        return Optional.of(new Keyed(session, Range.of(key), revision));
    }

    @Test
    void a_session_lives_as_long_as_its_node_and_its_keys_as_long_as_it() throws Exception {
        Coordination coordination = outside(1);
        Keyed keyed = await().atMost(LONG)
                .until(() -> outlive(coordination, Duration.ofSeconds(1)), Optional::isPresent)
                .orElseThrow();
        Session session = keyed.session();

        group.host(9).close();
        List<Event> events = on(8).watch(keyed.key(), keyed.revision()).next(LONG);
        assertThat(session.left())
                .as("the holder gives up before the group does")
                .isZero();
        assertThat(events).extracting(event -> event.value().isPresent()).containsExactly(false);
        session.ended().toCompletableFuture().get(60, TimeUnit.SECONDS);
        assertThat(failure(() -> session.commit(Transaction.of())).kind()).isEqualTo(Kind.SESSION_ENDED);
    }

    @Test
    void a_transaction_is_done_in_one_piece() throws Exception {
        Coordination coordination = outside(1);
        var move = Transaction.when(new Unchanged("a", 0))
                .then(Put.text("a", "1"), Put.text("b", "1"))
                .otherwise(new Get(Range.of("a"), 1));
        assertThat(coordination.commit(move).held()).isTrue();
        assertThat(coordination.commit(move).found().getFirst()).hasSize(1);
        assertThat(failure(() -> coordination.put("a", new byte[5 << 20])))
                .hasMessageContaining("split it")
                .satisfies(e -> assertThat(e.kind()).isEqualTo(Kind.INVALID));
        assertThat(failure(() -> coordination.put("", new byte[1])).kind()).isEqualTo(Kind.INVALID);
    }

    @Test
    void locks_are_apart_from_keys_and_from_locks_with_longer_names() throws Exception {
        Coordination coordination = outside(1);
        try (Session first = coordination.open(LONG);
                Session second = coordination.open(LONG)) {
            coordination.put("jobs/" + second.id(), bytes("a key"));
            first.lock("jobs/backup", bytes("first"), LONG);
            assertThat(second.lock("jobs", bytes("second"), Duration.ZERO).isHeld())
                    .isTrue();
            assertThat(coordination.holder("jobs").orElseThrow().text()).isEqualTo("second");
            assertThat(coordination.get("jobs/" + second.id()).orElseThrow().text())
                    .isEqualTo("a key");

            coordination.commit(Transaction.of(new Delete(Range.prefix("jobs"))));
            assertThat(failure(() -> second.lock("jobs/backup", bytes("second"), Duration.ZERO)))
                    .hasMessageContaining("held by first");
        }
    }

    @Test
    void a_lock_excludes_sessions_that_queue_as_earlier_versions_do() throws Exception {
        Coordination coordination = outside(1);
        try (Session earlier = coordination.open(LONG);
                Session present = coordination.open(LONG)) {
            Transaction join = Transaction.of(new Put("db/" + earlier.id(), bytes("earlier"), true));
            earlier.commit(join);
            assertThat(failure(() -> present.lock("db", bytes("present"), Duration.ZERO)))
                    .hasMessageContaining("held by earlier");

            coordination.delete("db/" + earlier.id());
            Lock lock = present.lock("db", bytes("present"), LONG);
            earlier.commit(join);
            KeyValue seen =
                    Lock.holder(coordination.read(Lock.range("db"), 10).keys()).orElseThrow();
            assertThat(seen.text()).isEqualTo("present");
            assertThat(seen.created()).isEqualTo(lock.token());
        }
    }

    @Test
    void a_call_waits_for_a_stalled_leader_beyond_the_timeout_for_a_missing_one() throws Exception {
        group = new TestGroup(folder, 1);
        Coordination coordination = TestClients.on(group, 1);
        coordination.put("a", bytes("1"));
        var stall = new CompletableFuture<Void>()
                .completeOnTimeout(null, Coordination.TIMEOUT.toSeconds() + 2, TimeUnit.SECONDS);
        var _ = group.group(1).orElseThrow().readLocal(store -> stall.join());

        coordination.put("a", bytes("2"));

        assertThat(coordination.get("a").orElseThrow().text()).isEqualTo("2");
    }
}
