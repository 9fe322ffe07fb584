package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import network.mycelium.node.command.Access;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.LargeEntries.BusyException;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LargeEntriesTest {
    private static final List<Commit> LARGE = List.of(put(1, 1, 1_000_000));

    private static Commit put(long session, long sequence, int bytes) {
        return new Commit(session, sequence, 1, Transaction.of(new Put("a", new byte[bytes], false)));
    }

    private static long submit(Server server, Command command) {
        return ((Done) ((Changed) server.answer(TestGroup.id(1), new Submit(command))).result()).revision();
    }

    private static CompletableFuture<String> done() {
        return CompletableFuture.completedFuture("done");
    }

    /// Starts a call, and returns when it waits.
    private static <T> Future<T> waiting(Callable<T> call) {
        var task = new FutureTask<>(call);
        Thread thread = Thread.ofPlatform().daemon().start(task);
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return task;
    }

    @Test
    void a_small_write_waits_behind_only_one_of_several_large_ones(@TempDir Path folder) throws Exception {
        try (var group = new TestGroup(folder, 1)) {
            var server = new Server(
                    group.seenBy(group.leader()),
                    _ -> Access.FULL,
                    _ -> false,
                    (_, _) -> Standing.UNDEPLOYED,
                    List::of);
            long session = submit(server, new Open(600_000));
            long before = submit(server, put(session, 1, 1));
            var resume = new CompletableFuture<Boolean>();
            var _ = group.group(1).orElseThrow().readLocal(_ -> resume.join());
            List<Future<Long>> writes = new ArrayList<>();
            try {
                for (int bytes : List.of(1_000_000, 1_000_000, 1_000_000, 1)) {
                    Commit commit = put(session, writes.size() + 2L, bytes);
                    writes.add(waiting(() -> submit(server, commit)));
                }
            } finally {
                resume.complete(true);
            }

            List<Long> order = new ArrayList<>();
            for (Future<Long> write : writes) {
                order.add(write.get() - before);
            }
            assertThat(order).containsExactly(1L, 3L, 4L, 2L);
        }
    }

    @Test
    void those_that_wait_are_limited_in_bytes_and_go_on_after_a_failure() throws Exception {
        var entries = new LargeEntries(Duration.ofHours(1));
        var first = new CompletableFuture<String>();
        var _ = entries.admit(LARGE, () -> first);
        List<Future<String>> later = new ArrayList<>();
        for (int i = 0; i < LargeEntries.MAX_BYTES / 1_000_001; i++) {
            later.add(waiting(() -> entries.admit(LARGE, LargeEntriesTest::done).get()));
        }

        assertThatThrownBy(() -> entries.admit(LARGE, LargeEntriesTest::done).get())
                .isInstanceOf(BusyException.class);
        assertThat(entries.admit(List.of(put(1, 1, 1)), LargeEntriesTest::done)).isCompleted();

        first.completeExceptionally(new IllegalStateException("the leadership is lost"));
        for (Future<String> one : later) {
            assertThat(one.get()).isEqualTo("done");
        }
        assertThat(entries.admit(LARGE, LargeEntriesTest::done)).isCompleted();
    }
}
