package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.provider.client.Answer.Batched;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.Request.Batch;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CommitBatcherTest {
    private static final PeerId SERVER = TestGroup.id(1);

    private record Sent(Request request, CompletableFuture<Answer> answer) {
        List<Long> sequences() {
            var commands = request instanceof Batch batch ? batch.commands() : List.of(((Submit) request).command());
            return commands.stream().map(one -> ((Commit) one).sequence()).toList();
        }

        void apply() {
            List<Answer> all = sequences().stream().map(CommitBatcherTest::done).toList();
            answer.complete(request instanceof Batch ? new Batched(all) : all.getFirst());
        }
    }

    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private volatile long nanos;
    private CommitBatcher batcher = new CommitBatcher(this::call, Duration.ofHours(1), () -> nanos);

    private Answer call(PeerId server, byte[] request, Duration timeout) throws IOException {
        var one = new Sent(Messages.request(request), new CompletableFuture<>());
        sent.add(one);
        try {
            return Messages.answer(Messages.encode(one.answer.get()));
        } catch (InterruptedException e) {
            one.answer.completeExceptionally(e);
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    private static Answer done(long sequence) {
        return new Changed(new Done(true, sequence, List.of()));
    }

    private Future<Answer> submit(long sequence) {
        var commit = new Commit(1, sequence, 1, Transaction.of(new Put("a", new byte[1], false)));
        return batcher.submit(SERVER, Messages.encode(new Submit(commit)), Duration.ofSeconds(1));
    }

    /// Submits the transactions from 2 on while the first is in flight.
    private List<Future<Answer>> behindFirst(int count) throws InterruptedException {
        var _ = submit(1);
        Sent first = sent.take();
        assertThat(first.request).isInstanceOf(Submit.class);
        List<Future<Answer>> later =
                LongStream.range(2, 2 + count).mapToObj(this::submit).toList();
        first.apply();
        return later;
    }

    @Test
    void transactions_behind_a_request_share_full_batches_and_each_gets_its_own_answer() throws Exception {
        List<Future<Answer>> later = behindFirst(Server.MAX_BATCH + 2);

        for (int size : List.of(Server.MAX_BATCH, 2)) {
            Sent batch = sent.take();
            assertThat(batch.sequences()).hasSize(size);
            batch.apply();
        }
        for (int i = 0; i < later.size(); i++) {
            assertThat(later.get(i).get()).isEqualTo(done(2 + i));
        }
    }

    @Test
    void a_request_that_hangs_delays_the_next_for_a_limited_time() throws Exception {
        batcher = new CommitBatcher(this::call, Duration.ofMillis(1), () -> nanos);
        Future<Answer> hanging = submit(1);
        sent.take();

        Future<Answer> next = submit(2);
        sent.take().apply();

        assertThat(next.get()).isEqualTo(done(2));
        assertThat(hanging.cancel(true)).isTrue();
    }

    @Test
    void a_cancelled_transaction_is_not_sent_and_an_abandoned_request_is_interrupted() throws Exception {
        Future<Answer> first = submit(1);
        Sent inFlight = sent.take();
        Future<Answer> kept = submit(2);
        submit(3).cancel(true);

        first.cancel(true);

        assertThatThrownBy(inFlight.answer::get).hasCauseInstanceOf(InterruptedException.class);
        Sent next = sent.take();
        assertThat(next.sequences()).containsExactly(2L);
        next.apply();
        assertThat(kept.get()).isEqualTo(done(2));
    }

    @Test
    void a_redirect_a_failure_and_a_wrong_number_of_answers_concern_all() throws Exception {
        var redirect = new Elsewhere("", "no leader", true);
        List<Future<Answer>> later = behindFirst(2);
        sent.take().answer.complete(redirect);
        assertThat(List.of(later.get(0).get(), later.get(1).get())).containsOnly(redirect);

        later = behindFirst(2);
        sent.take().answer.completeExceptionally(new IOException("reset"));
        later.forEach(one -> assertThatThrownBy(one::get).hasMessageContaining("reset"));

        later = behindFirst(2);
        sent.take().answer.complete(new Batched(List.of(done(2))));
        later.forEach(one -> assertThatThrownBy(one::get).hasMessageContaining("1 responses to 2 transactions"));
    }

    @Test
    void an_earlier_version_gets_single_requests_for_a_minute() throws Exception {
        List<Future<Answer>> later = behindFirst(2);
        sent.take().answer.complete(new Refusal(Kind.INVALID, "invalid request: a request is of no known kind"));

        List<Sent> singles = List.of(sent.take(), sent.take());
        assertThat(singles).allMatch(one -> one.request instanceof Submit);
        singles.forEach(Sent::apply);
        assertThat(List.of(later.get(0).get(), later.get(1).get())).containsExactly(done(2), done(3));
        assertThat(batcher.isSupported(SERVER)).isFalse();
        assertThat(batcher.isSupported(TestGroup.id(2))).isTrue();
        nanos = Duration.ofMinutes(1).toNanos();
        assertThat(batcher.isSupported(SERVER)).isTrue();
    }
}
