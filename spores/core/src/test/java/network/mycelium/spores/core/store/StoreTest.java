package network.mycelium.spores.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Command.Renew;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Reason;
import network.mycelium.spores.core.store.Result.Refused;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class StoreTest {
    private final Store store = new Store(new Store.Limits(2_000, 100, 4, 3));
    private final long session = open(1_000);
    private long sequence;

    private long open(long millis) {
        return ((Done) store.apply(new Open(millis))).revision();
    }

    private Result run(List<Condition> conditions, List<Operation> then, List<Operation> otherwise) {
        return store.apply(new Commit(session, ++sequence, sequence, new Transaction(conditions, then, otherwise)));
    }

    private static Put put(String key, String value) {
        return new Put(key, value.getBytes(UTF_8), false);
    }

    private static Reason reason(Result result) {
        return ((Refused) result).reason();
    }

    private List<String> keys() {
        return store.get(Range.prefix(""), 100).stream().map(KeyValue::key).toList();
    }

    @Test
    void keys_know_the_revisions_at_which_they_came_and_changed() {
        run(List.of(), List.of(put("b", "1"), put("a", "1")), List.of());
        run(List.of(), List.of(put("a", "2")), List.of());
        run(List.of(), List.of(new Get(Range.of("a"), 1), new Delete(Range.of("nothing"))), List.of());
        assertThat(store.revision()).isEqualTo(2);
        assertThat(keys()).containsExactly("a", "b");
        assertThat(store.get("a").orElseThrow()).satisfies(key -> {
            assertThat(key.created()).isEqualTo(1);
            assertThat(key.modified()).isEqualTo(2);
        });
    }

    @Test
    void a_transaction_does_one_list_or_the_other() {
        List<Condition> absent = List.of(new Unchanged("a", 0));
        assertThat(((Done) run(absent, List.of(put("a", "1")), List.of())).held())
                .isTrue();
        Done second = (Done) run(absent, List.of(put("a", "2")), List.of(new Get(Range.of("a"), 1)));
        assertThat(second.held()).isFalse();
        assertThat(second.found().getFirst().getFirst().value()).isEqualTo("1".getBytes(UTF_8));
        List<Condition> has = List.of(new HasValue("a", "1".getBytes(UTF_8)));
        assertThat(((Done) run(has, List.of(put("a", "3")), List.of())).held()).isTrue();
        assertThat(((Done) run(has, List.of(put("a", "4")), List.of())).held()).isFalse();
    }

    @Test
    void a_transaction_that_comes_twice_is_done_once() {
        var twice = new Commit(
                session,
                1,
                1,
                Transaction.when(new Unchanged("a", 0)).then(put("a", "1")).otherwise(put("a", "2")));
        Result first = store.apply(twice);
        assertThat(store.apply(twice)).isSameAs(first);
        assertThat(store.revision()).isEqualTo(1);
        store.apply(new Commit(session, 2, 2, Transaction.of()));
        assertThat(reason(store.apply(twice))).isEqualTo(Reason.INVALID);
    }

    @Test
    void results_that_nobody_acknowledges_have_a_bound() {
        Result last = null;
        for (int i = 1; i <= SessionState.MAX_ANSWERS + 1; i++) {
            last = store.apply(new Commit(session, i, 1, Transaction.of()));
        }
        assertThat(reason(last)).isEqualTo(Reason.FULL);
    }

    @Test
    void a_session_ends_by_the_time_of_leaders_and_takes_its_keys() {
        run(List.of(), List.of(new Put("mine", new byte[1], true), put("stays", "1")), List.of());
        store.apply(new Elapsed(900));
        store.apply(new Renew(session));
        store.apply(new Elapsed(900));
        assertThat(keys()).containsExactly("mine", "stays");
        store.apply(new Elapsed(100));
        assertThat(keys()).containsExactly("stays");
        assertThat(reason(run(List.of(), List.of(), List.of()))).isEqualTo(Reason.SESSION_ENDED);
        assertThat(reason(store.apply(new Renew(session)))).isEqualTo(Reason.SESSION_ENDED);
        assertThat(store.hasSessions()).isFalse();
    }

    @Test
    void what_is_too_much_is_refused_whole() {
        assertThat(reason(run(List.of(), List.of(put("a", "1"), put("", "1")), List.of())))
                .isEqualTo(Reason.INVALID);
        assertThat(reason(run(List.of(), List.of(put("a", "x".repeat(101))), List.of())))
                .isEqualTo(Reason.INVALID);
        assertThat(reason(run(List.of(), java.util.Collections.nCopies(5, put("a", "")), List.of())))
                .isEqualTo(Reason.INVALID);
        assertThat(store.revision()).isZero();
        int count = 0;
        while (run(List.of(), List.of(put("k" + count, "x".repeat(100))), List.of()) instanceof Done) {
            count++;
        }
        assertThat(count).isBetween(10, 12);
        assertThat(run(List.of(), List.of(new Delete(Range.prefix("k"))), List.of()))
                .isInstanceOf(Done.class);
        assertThat(run(List.of(), List.of(put("k", "1")), List.of())).isInstanceOf(Done.class);
        open(1);
        open(1);
        assertThat(reason(store.apply(new Open(1)))).isEqualTo(Reason.FULL);
    }

    @Test
    void a_watcher_gets_each_change_in_order_or_hears_that_some_are_forgotten() {
        run(List.of(), List.of(put("a/1", "1"), put("b", "1")), List.of());
        long seen = store.revision();
        run(List.of(), List.of(put("a/1", "2"), new Delete(Range.of("a/1"))), List.of());
        run(List.of(), List.of(put("a/2", "1")), List.of());
        assertThat(store.since(seen, Range.prefix("a/")).orElseThrow())
                .extracting(Event::revision, Event::key, event -> event.value().isPresent())
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple(2L, "a/1", true),
                        org.assertj.core.groups.Tuple.tuple(2L, "a/1", false),
                        org.assertj.core.groups.Tuple.tuple(3L, "a/2", true));
        for (int i = 0; i <= Keyspace.HISTORY; i++) {
            run(List.of(), List.of(put("b", "" + i)), List.of());
        }
        assertThat(store.since(seen, Range.prefix(""))).isEmpty();
        assertThat(store.since(store.revision(), Range.prefix(""))).contains(List.of());
    }

    @Test
    void the_first_in_the_row_holds_a_lock_and_tokens_grow() {
        var lock = new Election("lock/x");
        long other = open(5_000);
        store.apply(new Commit(session, 1, 1, lock.join(session, new byte[1])));
        store.apply(new Commit(other, 1, 1, lock.join(other, new byte[2])));
        KeyValue first = Lock.holder(store.get(lock.ranges().getFirst(), 10)).orElseThrow();
        assertThat(first.session()).isEqualTo(session);
        store.apply(new Commit(session, 2, 2, lock.join(session, new byte[1])));
        store.apply(new Close(session));
        KeyValue next = Lock.holder(store.get(Lock.range("lock/x"), 10)).orElseThrow();
        assertThat(next.session()).isEqualTo(other);
        assertThat(next.created()).isGreaterThan(first.created());
        store.apply(new Commit(other, 2, 2, lock.leave(other, next.created())));
        assertThat(Lock.holder(store.get(Lock.range("lock/x"), 10))).isEqualTo(Optional.empty());
    }

    @Test
    void revisions_go_on_from_a_greater_one_and_watchers_hear_it() {
        run(List.of(), List.of(put("a", "1")), List.of());
        store.apply(new Advance(1_000));
        assertThat(store.since(1, Range.prefix(""))).isEmpty();
        store.apply(new Advance(10));
        run(List.of(), List.of(put("a", "2")), List.of());
        assertThat(store.get("a").orElseThrow().modified()).isEqualTo(1_001);
        assertThat(store.since(1_000, Range.prefix("")).orElseThrow()).hasSize(1);
    }

    @Test
    void a_session_has_an_owner() {
        long owned = ((Done) store.apply(new Open(1_000, "somebody"))).revision();
        Store copy = StoreCodec.decodeStore(StoreCodec.encode(store), store.limits());
        assertThat(copy.owner(owned)).contains("somebody");
        assertThat(copy.owner(owned + 1)).isEmpty();
    }

    private static Command random(Random random) {
        String key = "k" + random.nextInt(8);
        List<Operation> operations = List.of(
                switch (random.nextInt(3)) {
                    case 0 -> new Put(key, new byte[random.nextInt(5)], random.nextBoolean());
                    case 1 -> new Delete(new Range(key, "k" + random.nextInt(9)));
                    default -> new Get(Range.prefix("k"), random.nextInt(5));
                });
        long session = random.nextInt(1, 6);
        return switch (random.nextInt(13)) {
            case 0 -> new Open(random.nextInt(1, 900), "o" + random.nextInt(9));
            case 1 -> new Renew(session);
            case 2 -> new Elapsed(random.nextInt(200));
            case 3 -> new Close(session);
            case 4 -> new Advance(random.nextInt(100));
            default -> {
                long sequence = random.nextInt(1, 300);
                Condition condition = random.nextBoolean()
                        ? new Unchanged(key, random.nextInt(3))
                        : new HasValue(key, new byte[random.nextInt(3)]);
                yield new Commit(
                        session,
                        sequence,
                        random.nextInt(1, 20),
                        new Transaction(List.of(condition), operations, operations));
            }
        };
    }

    @Test
    void a_copy_by_bytes_goes_on_in_the_same_way() {
        long seed = Seeds.first();
        var random = new Random(seed);
        var original = new Store(Store.Limits.DEFAULT);
        Store copy = original;
        List<String> differences = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            byte[] command = StoreCodec.encode(random(random));
            byte[] expected = StoreCodec.encode(original.apply(StoreCodec.decodeCommand(command)));
            if (copy != original) {
                byte[] got = StoreCodec.encode(copy.apply(StoreCodec.decodeCommand(command)));
                if (!java.util.Arrays.equals(expected, got)) {
                    differences.add(step + ": " + StoreCodec.decodeCommand(command));
                }
                assertThat(StoreCodec.encode(StoreCodec.decodeResult(got))).isEqualTo(got);
            }
            if (step % 100 == 0) {
                copy = StoreCodec.decodeStore(StoreCodec.encode(original), Store.Limits.DEFAULT);
            }
        }
        assertThat(differences).isEmpty();
        assertThat(StoreCodec.encode(copy)).isEqualTo(StoreCodec.encode(original));
    }

    @Test
    void damaged_commands_are_refused_or_harmless_but_never_break_a_store() {
        long seed = Seeds.first();
        var random = new Random(seed);
        int refused = 0;
        for (int run = 0; run < 20_000; run++) {
            byte[] command = StoreCodec.encode(random(random));
            for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
                command[random.nextInt(command.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                store.apply(StoreCodec.decodeCommand(command));
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 19_000);
    }

    @Test
    void a_copy_is_the_same_store_and_goes_its_own_way() {
        run(List.of(), List.of(put("a", "1")), List.of());
        Store copy = store.copy();
        assertThat(StoreCodec.encode(copy)).isEqualTo(StoreCodec.encode(store));
        run(List.of(), List.of(put("a", "2")), List.of());
        store.apply(new Close(session));
        assertThat(copy.get("a").orElseThrow().value()).isEqualTo("1".getBytes(UTF_8));
        assertThat(copy.apply(new Renew(session))).isInstanceOf(Done.class);
    }

    @Test
    void one_node_takes_a_tenth_of_the_sessions_at_most() {
        var few = new Store(new Store.Limits(1 << 20, 1 << 10, 128, 20));
        Command mine = new Command.Open(1_000, "me");
        assertThat(few.apply(mine)).isInstanceOf(Result.Done.class);
        assertThat(few.apply(mine)).isInstanceOf(Result.Done.class);
        assertThat(few.apply(mine))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.message()).contains("2 sessions already"));
        assertThat(few.apply(new Command.Open(1_000, "other"))).isInstanceOf(Result.Done.class);
    }
}
