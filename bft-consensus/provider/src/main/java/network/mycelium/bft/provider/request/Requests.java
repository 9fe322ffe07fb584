package network.mycelium.bft.provider.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Event.Answered;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// This node's requests, until the validators have ordered them. Pure but for its clock; thread-safe.
///
/// A request that a later request of this node overtook never takes effect, so it is retried with a new number. All
/// operations are idempotent.
public final class Requests {
    /// After this a request is given up. It may be ordered still.
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX = 32;

    /// It did not come about in time, or nobody orders requests now.
    public static final class UnansweredException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnansweredException(String message) {
            super(message);
        }
    }

    private record Waiting(Operation operation, CompletableFuture<Outcome> answer, long since, Request request) {}

    private final Key self;
    private final Signatures signatures;
    private final LongSupplier micros;
    private final BiConsumer<Hash, Request> sender;
    private final TreeMap<Long, Waiting> waiting = new TreeMap<>();
    private Hash epoch;
    private long last;
    private boolean stalled;

    /// @param micros the time of day, in microseconds
    /// @param sender brings a request to the validators of an epoch, if it can; must not wait
    public Requests(Key self, Signatures signatures, LongSupplier micros, BiConsumer<Hash, Request> sender) {
        this.self = self;
        this.signatures = signatures;
        this.micros = micros;
        this.sender = sender;
    }

    /// The future fails with [UnansweredException].
    public synchronized CompletableFuture<Outcome> submit(Operation operation) {
        var answer = new CompletableFuture<Outcome>();
        if (waiting.size() >= MAX) {
            answer.completeExceptionally(new UnansweredException(MAX + " requests of this node are already pending"));
        } else {
            number(operation, answer, micros.getAsLong());
        }
        return answer;
    }

    private void number(Operation operation, CompletableFuture<Outcome> answer, long since) {
        last = Math.max(last + 1, micros.getAsLong());
        Request request = epoch == null ? null : Request.sign(epoch, self, last, operation, signatures);
        waiting.put(last, new Waiting(operation, answer, since, request));
        if (request != null) {
            sender.accept(epoch, request);
        }
    }

    public synchronized boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /// Whether a request timed out, and no block was finalised since.
    public synchronized boolean isStalled() {
        return stalled;
    }

    /// Looks at what was ordered.
    public void changed(Ledger ledger, List<Event> events) {
        List<Runnable> answers = new ArrayList<>();
        synchronized (this) {
            last = Math.max(last, ledger.last(self));
            stalled = false;
            if (!ledger.validators().epoch().equals(epoch)) {
                epoch = ledger.validators().epoch();
                again(List.copyOf(waiting.keySet()));
            }
            for (Event event : events) {
                if (event instanceof Answered(Key author, long number, Outcome outcome) && author.equals(self)) {
                    answer(number, outcome, answers);
                }
            }
            long ordered = ledger.last(self);
            ledger.outcome(self, ordered).ifPresent(outcome -> answer(ordered, outcome, answers));
            again(List.copyOf(waiting.headMap(ordered, true).keySet()));
        }
        answers.forEach(Runnable::run);
    }

    /// What came too late for its epoch waits for the next one.
    private void answer(long number, Outcome outcome, List<Runnable> answers) {
        if (outcome.code() != Code.ENDED) {
            Waiting one = waiting.remove(number);
            if (one != null) {
                answers.add(() -> one.answer().complete(outcome));
            }
        }
    }

    private void again(List<Long> numbers) {
        for (long number : numbers) {
            Waiting one = waiting.remove(number);
            number(one.operation(), one.answer(), one.since());
        }
    }

    /// Says again what waits, and gives up what waited too long. To be called each second.
    public void repeat() {
        List<Waiting> late = new ArrayList<>();
        synchronized (this) {
            long now = micros.getAsLong();
            waiting.values().removeIf(one -> {
                boolean isLate = now - one.since() > TIMEOUT.toMillis() * 1_000;
                if (isLate) {
                    late.add(one);
                    stalled = true;
                } else if (one.request() != null) {
                    sender.accept(epoch, one.request());
                }
                return isLate;
            });
        }
        late.forEach(one -> one.answer()
                .completeExceptionally(new UnansweredException(
                        "the validators did not decide on the request within %d s".formatted(TIMEOUT.toSeconds()))));
    }
}
