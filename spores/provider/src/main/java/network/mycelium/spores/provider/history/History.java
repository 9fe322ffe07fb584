package network.mycelium.spores.provider.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Put;

/// Concurrent clients that read and write a few keys at random and record the responses, as input for a
/// linearizability checker.
public final class History {
    /// Keys that it uses, each with a number behind it. They are deleted before it begins.
    public static final String KEYS = "history/";

    private final Coordination coordination;
    private final int keys;
    private final long seed;
    private final Consumer<Call> record;
    private final AtomicInteger processes = new AtomicInteger();
    private final AtomicInteger values = new AtomicInteger();
    private final long begun = System.nanoTime();

    /// @param record told each line, one after the other
    History(Coordination coordination, int keys, long seed, Consumer<Call> record) {
        this.coordination = coordination;
        this.keys = keys;
        this.seed = seed;
        this.record = record;
    }

    /// Runs clients for a time, and tells each line as JSON.
    ///
    /// @throws CoordinationException if the group is not there at the beginning
    public static void run(Coordination coordination, int clients, int keys, Duration time, Consumer<String> lines)
            throws CoordinationException, InterruptedException {
        for (int key = 0; key < keys; key++) {
            coordination.delete(KEYS + key);
        }
        new History(coordination, keys, System.nanoTime(), call -> lines.accept(call.json())).run(clients, time);
    }

    void run(int clients, Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        List<Thread> threads = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            var random = new Random(seed + client);
            threads.add(Thread.ofVirtual().name("history " + client).start(() -> client(random, end)));
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private void client(Random random, long end) {
        int process = processes.getAndIncrement();
        // What it saw last of each key, so that a compare-and-set succeeds now and then.
        List<Optional<Long>> seen = new ArrayList<>(Collections.nCopies(keys, Optional.empty()));
        while (System.nanoTime() < end && !Thread.currentThread().isInterrupted()) {
            int key = random.nextInt(keys);
            Call.Kind kind = Call.Kind.values()[random.nextInt(3)];
            Optional<Long> next =
                    kind == Call.Kind.READ ? Optional.empty() : Optional.of((long) values.incrementAndGet());
            Optional<Long> old = kind == Call.Kind.CAS ? seen.get(key) : Optional.empty();
            var call = new Call(process, Call.Type.INVOKE, kind, KEYS + key, next, old, now());
            tell(call);
            Call ended = answer(call);
            tell(ended);
            if (ended.type() == Call.Type.OK) {
                seen.set(key, ended.value());
            } else if (ended.type() == Call.Type.INFO) {
                process = processes.getAndIncrement();
            }
        }
    }

    private synchronized void tell(Call call) {
        record.accept(call);
    }

    private long now() {
        return System.nanoTime() - begun;
    }

    private Call answer(Call call) {
        try {
            if (call.f() == Call.Kind.READ) {
                return call.ended(Call.Type.OK, number(coordination.get(call.key())), now());
            }
            boolean done = coordination.commit(change(call)).held();
            return call.ended(done ? Call.Type.OK : Call.Type.FAIL, call.value(), now());
        } catch (CoordinationException e) {
            return call.ended(Call.Type.INFO, call.value(), now());
        }
    }

    private static Optional<Long> number(Optional<KeyValue> key) {
        return key.map(found -> Long.parseLong(found.text()));
    }

    private static Transaction change(Call call) {
        var put = new Put(call.key(), bytes(call.value().orElseThrow()), false);
        if (call.f() == Call.Kind.WRITE) {
            return Transaction.of(put);
        }
        Condition expected = call.old()
                .<Condition>map(old -> new HasValue(call.key(), bytes(old)))
                .orElseGet(() -> new Unchanged(call.key(), 0));
        return Transaction.when(expected).then(put);
    }

    private static byte[] bytes(long number) {
        return Long.toString(number).getBytes(UTF_8);
    }
}
