package network.mycelium.spores.provider.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.provider.client.Answer.Batched;
import network.mycelium.spores.provider.client.Answer.Refusal;

/// Sends the concurrent transactions of this node in one request, so that they share a stream, a turn of the leader and
/// a sync. A transaction waits only while an earlier request to that server is in flight. Thread-safe.
final class CommitBatcher {
    /// Larger requests are sent alone, so that a full batch stays below [Server#MAX_REQUEST].
    static final int MAX_BYTES = 16 << 10;

    /// How long a server that does not know batches gets single requests.
    private static final Duration UNSUPPORTED = Duration.ofMinutes(1);

    /// Sends one request and waits for its response.
    interface Exchange {
        Answer call(PeerId server, byte[] request, Duration timeout) throws IOException;
    }

    private record Call(byte[] request, Duration timeout, CompletableFuture<Answer> answer) {}

    private final Exchange exchange;
    private final Duration maxDelay;
    private final LongSupplier nanos;

    /// The newest unfinished batch of each server. Guarded by this, as are the fields of a batch.
    private final Map<PeerId, Batch> newest = new HashMap<>();

    /// When each server last refused a batch.
    private final Map<PeerId, Long> refused = new HashMap<>();

    /// @param maxDelay the longest wait for the earlier request
    CommitBatcher(Exchange exchange, Duration maxDelay, LongSupplier nanos) {
        this.exchange = exchange;
        this.maxDelay = maxDelay;
        this.nanos = nanos;
    }

    synchronized boolean isSupported(PeerId server) {
        refused.values().removeIf(time -> nanos.getAsLong() - time >= UNSUPPORTED.toNanos());
        return !refused.containsKey(server);
    }

    /// @param request an encoded transaction that reads nothing, of at most [#MAX_BYTES]
    /// @return cancelling it withdraws a request that was not sent yet
    synchronized Future<Answer> submit(PeerId server, byte[] request, Duration timeout) {
        Batch batch = newest.get(server);
        if (batch == null || batch.sealed || batch.calls.size() == Server.MAX_BATCH) {
            batch = new Batch(server, batch == null ? null : batch.done);
            newest.put(server, batch);
            batch.thread.start();
        }
        var call = new Call(request, timeout, new CompletableFuture<>());
        batch.calls.add(call);
        var _ = call.answer.exceptionally(batch::abandoned);
        return call.answer;
    }

    private final class Batch {
        private final PeerId server;
        private final List<Call> calls = new ArrayList<>();
        private final CountDownLatch done = new CountDownLatch(1);
        private final Thread thread;
        private boolean sealed;

        /// @param earlier null if no request is in flight
        Batch(PeerId server, CountDownLatch earlier) {
            this.server = server;
            this.thread = Thread.ofVirtual().name("spores commit").unstarted(() -> run(earlier));
        }

        /// Ends a dial or a wait in which nobody is interested any more.
        private Answer abandoned(Throwable cause) {
            synchronized (CommitBatcher.this) {
                if (calls.stream().allMatch(call -> call.answer.isCancelled())) {
                    sealed = true;
                    thread.interrupt();
                }
            }
            return null;
        }

        private void run(CountDownLatch earlier) {
            try {
                if (earlier != null && earlier.await(maxDelay.toNanos(), TimeUnit.NANOSECONDS)) {
                    // The callers of the earlier batch have just been woken, and may have more to send.
                    Thread.yield();
                }
                send(seal());
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                seal().forEach(call -> call.answer.completeExceptionally(e));
            } finally {
                synchronized (CommitBatcher.this) {
                    newest.remove(server, this);
                }
                done.countDown();
            }
        }

        private List<Call> seal() {
            synchronized (CommitBatcher.this) {
                sealed = true;
                return calls.stream().filter(call -> !call.answer.isDone()).toList();
            }
        }

        private void send(List<Call> open) throws IOException {
            if (open.size() <= 1) {
                open.forEach(this::sendAlone);
                return;
            }
            byte[] request = Messages.batch(open.stream().map(Call::request).toList());
            Duration timeout =
                    open.stream().map(Call::timeout).max(Duration::compareTo).orElseThrow();
            switch (exchange.call(server, request, timeout)) {
                case Batched(List<Answer> answers) -> {
                    if (answers.size() != open.size()) {
                        throw new IOException(
                                "it sent %d responses to %d transactions".formatted(answers.size(), open.size()));
                    }
                    for (int i = 0; i < answers.size(); i++) {
                        open.get(i).answer.complete(answers.get(i));
                    }
                }
                // An earlier version, which has applied none of them.
                case Refusal refusal
                when refusal.kind() == Kind.INVALID -> {
                    synchronized (CommitBatcher.this) {
                        refused.put(server, nanos.getAsLong());
                    }
                    open.forEach(
                            call -> Thread.ofVirtual().name("spores commit").start(() -> sendAlone(call)));
                }
                case Answer forAll -> open.forEach(call -> call.answer.complete(forAll));
            }
        }

        private void sendAlone(Call call) {
            try {
                call.answer.complete(exchange.call(server, call.request, call.timeout));
            } catch (IOException | RuntimeException e) {
                call.answer.completeExceptionally(e);
            }
        }
    }
}
