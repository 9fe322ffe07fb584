package network.mycelium.spores.provider.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Refused;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.support.driver.EventLoop;

/// Finds the node that can answer, and asks until one does or the time is over: the leader that was heard of
/// last, this node, then the others. What is asked may be done more than once, so it must not matter.
///
/// Thread-safe; calls block.
final class Caller {
    /// How often a waiting request checks who leads.
    private static final Duration CHECK = Duration.ofMillis(100);

    /// Between two rounds, about as long as an election takes a few of.
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// The most latency that batching adds to a transaction.
    private static final Duration BATCH_DELAY = Duration.ofMillis(3);

    private final Host host;
    private final PrimaryGroup primary;
    private final Server here;
    private final DialPause dials;
    private final CommitBatcher batcher;
    private final GroupDelays delays;
    private final boolean failsFast;
    private final AtomicBoolean closed;
    private volatile Optional<PeerId> leader = Optional.empty();

    /// @param here asked without a stream
    Caller(Host host, PrimaryGroup primary, Server here) {
        this.host = host;
        this.primary = primary;
        this.here = here;
        this.dials = new DialPause(System.nanoTime());
        this.batcher = new CommitBatcher(this::call, BATCH_DELAY, System::nanoTime);
        this.delays =
                new GroupDelays(() -> primary.here().map(Group::electionTimeout).orElse(Duration.ZERO), EventLoop::now);
        this.failsFast = false;
        this.closed = new AtomicBoolean();
    }

    private Caller(Caller original) {
        this.host = original.host;
        this.primary = original.primary;
        this.here = original.here;
        this.dials = original.dials;
        this.batcher = original.batcher;
        this.delays = original.delays;
        this.failsFast = true;
        this.closed = original.closed;
    }

    /// A caller whose requests fail once the group has had no leader for about [Coordination#TIMEOUT].
    Caller failingFast() {
        return new Caller(this);
    }

    /// Requests end after their present round. Their retries would keep a lease from the component's next instance.
    void close() {
        closed.set(true);
    }

    GroupDelays delays() {
        return delays;
    }

    /// The leader that this node's member follows or is.
    private Optional<String> followed() {
        return primary.here()
                .filter(group -> group.stopped().isEmpty())
                .map(group -> Peers.node(group.status().leader()))
                .filter(peer -> !peer.isEmpty());
    }

    /// @param sent when the request was sent that was answered: what it did came later
    record Answered<T>(T answer, long sent) {}

    /// Changes the store.
    ///
    /// @throws CoordinationException UNKNOWN if a transaction may have been done, or may still be. It can be no
    ///     more once the next one of its session was answered
    Answered<Done> submit(Command command, Duration patience) throws CoordinationException {
        Answered<Changed> changed = askTimed(new Submit(command), patience, Changed.class);
        return switch (changed.answer().result()) {
            case Done done -> new Answered<>(done, changed.sent());
            case Refused refused -> throw new CoordinationException(kind(refused.reason()), refused.message());
        };
    }

    private static Kind kind(Result.Reason reason) {
        return switch (reason) {
            case SESSION_ENDED -> Kind.SESSION_ENDED;
            case FULL -> Kind.FULL;
            case INVALID -> Kind.INVALID;
        };
    }

    /// @param expected of the answer
    /// @throws CoordinationException UNAVAILABLE or UNKNOWN when the time is over, and at once what all nodes
    ///     refuse
    <T extends Answer> T ask(Request request, Duration patience, Class<T> expected) throws CoordinationException {
        return askTimed(request, patience, expected).answer();
    }

    <T extends Answer> Answered<T> askTimed(Request request, Duration timeout, Class<T> expected)
            throws CoordinationException {
        Attempts attempts = attempts(request, timeout);
        return new Answered<>(expect(attempts.run(), expected), attempts.sent);
    }

    private Attempts attempts(Request request, Duration patience) throws CoordinationException {
        byte[] message = Messages.encode(request);
        if (message.length > Server.MAX_REQUEST) {
            throw new CoordinationException(
                    Kind.INVALID,
                    "a transaction is limited to %d bytes, and this one has %d: split it"
                            .formatted(Server.MAX_REQUEST, message.length));
        }
        return new Attempts(request, message, System.nanoTime() + patience.toNanos());
    }

    private static <T extends Answer> T expect(Answer answer, Class<T> expected) throws CoordinationException {
        if (!expected.isInstance(answer)) {
            throw new CoordinationException(Kind.UNAVAILABLE, "a node sent a response that does not match the request");
        }
        return expected.cast(answer);
    }

    private static boolean needsLeader(Request request) {
        return !(request instanceof Poll || request instanceof Read read && read.stale());
    }

    private Answer call(PeerId server, byte[] message, Duration limit) throws IOException {
        if (host.connection(server).isEmpty() && !dials.mayDial(System.nanoTime())) {
            throw new NotSentException("it is not connected, and a recent dial failed");
        }
        Answer answer = here.rpc().callEncoded(protocol -> host.open(server, protocol), message, limit);
        dials.answered(System.nanoTime());
        return answer;
    }

    /// One request on its way.
    private final class Attempts {
        private final Request request;
        private final byte[] message;
        private final long end;
        private final Deque<PeerId> round = new ArrayDeque<>();
        private final Set<PeerId> asked = new LinkedHashSet<>();
        /// How long there may be no leader, and when this node or another one last knew of one.
        private final Duration leaderless;

        private long leaderKnown = System.nanoTime();
        private Duration attempt;
        private String why = "";
        /// Whether a node may have done it though it did not answer.
        private boolean unsure;
        /// When the last node was asked.
        private long sent;

        Attempts(Request request, byte[] message, long end) {
            this.request = request;
            this.message = message;
            this.end = end;
            this.attempt = delays.attempt(message.length).plusMillis(request instanceof Poll poll ? poll.millis() : 0);
            this.leaderless = Coordination.TIMEOUT.plus(attempt).plus(delays.lease());
        }

        Answer run() throws CoordinationException {
            // The known leader nearly always answers, so the other members are listed only if it does not.
            Optional<PeerId> known = needsLeader(request) ? leader : Optional.empty();
            boolean listed = known.isEmpty();
            known.ifPresentOrElse(round::add, this::begin);
            for (boolean first = true; first || left().isPositive() && !isHopeless(); first = false) {
                PeerId next = round.poll();
                if (next != null) {
                    asked.add(next);
                    Optional<Answer> answer = ask(next);
                    if (answer.isPresent()) {
                        return answer.get();
                    }
                }
                if (!listed) {
                    listed = true;
                    list();
                }
                if (round.isEmpty()) {
                    pause();
                    begin();
                }
            }
            throw failed("");
        }

        private Duration left() {
            return Duration.ofNanos(end - System.nanoTime());
        }

        private boolean isHopeless() {
            if (followed().isPresent()) {
                leaderKnown = System.nanoTime();
            }
            return failsFast && System.nanoTime() - leaderKnown >= leaderless.toNanos();
        }

        private void begin() {
            asked.clear();
            list();
        }

        /// Adds the members that this round has not asked yet.
        private void list() {
            Set<PeerId> order = new LinkedHashSet<>();
            if (needsLeader(request)) {
                leader.ifPresent(order::add);
            }
            if (primary.here().isPresent()) {
                order.add(host.id());
            }
            List<PeerId> members = primary.members();
            order.addAll(members);
            order.stream()
                    .filter(one -> !asked.contains(one) && !round.contains(one))
                    .forEach(round::add);
            if (order.isEmpty()) {
                why = primary.why();
            }
        }

        private void pause() throws CoordinationException {
            if (closed.get()) {
                throw failed("the component spores has stopped on this node");
            }
            attempt = attempt.compareTo(left()) < 0 ? attempt.multipliedBy(2) : attempt;
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failed("the call was interrupted");
            }
        }

        /// @return what ends the search
        private Optional<Answer> ask(PeerId server) throws CoordinationException {
            Answer answer;
            sent = System.nanoTime();
            try {
                answer = attempt(server);
            } catch (IOException e) {
                unsure |= !(e instanceof NotSentException);
                // What a node says of the group tells more than the silence of one that is no leader.
                if (why.isEmpty() || leader.equals(Optional.of(server))) {
                    why = "%s does not answer: %s".formatted(server, e.getMessage());
                }
                forget(server);
                return Optional.empty();
            }
            return switch (answer) {
                case Elsewhere elsewhere -> {
                    unsure |= !elsewhere.nothingDone();
                    why = elsewhere.why();
                    forget(server);
                    follow(elsewhere.leader());
                    yield Optional.empty();
                }
                case Refusal refusal -> throw new CoordinationException(refusal.kind(), refusal.message());
                case Changed changed
                when unsure
                        && changed.result() instanceof Refused refused
                        && refused.reason() == Result.Reason.SESSION_ENDED -> throw failed(refused.message());
                default -> {
                    if (needsLeader(request)) {
                        leader = Optional.of(server);
                        // Large requests count too, because a renewal may have to wait behind one.
                        delays.responded(Duration.ofNanos(System.nanoTime() - sent));
                    }
                    yield Optional.of(answer);
                }
            };
        }

        private void forget(PeerId server) {
            if (leader.equals(Optional.of(server))) {
                leader = Optional.empty();
            }
        }

        /// The name of a member begins with its peer id.
        private void follow(String name) {
            if (name.isEmpty() || !needsLeader(request)) {
                return;
            }
            try {
                PeerId next = PeerId.parse(name.replaceFirst("#.*", ""));
                leaderKnown = System.nanoTime();
                if (!asked.contains(next)) {
                    leader = Optional.of(next);
                    round.remove(next);
                    round.addFirst(next);
                }
            } catch (IllegalArgumentException e) {
                why = "a member reported an invalid leader ID: " + e.getMessage();
            }
        }

        private Answer attempt(PeerId server) throws IOException, CoordinationException {
            Future<Answer> exchange = send(server, left());
            try {
                return await(server, exchange);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
            } catch (TimeoutException e) {
                exchange.cancel(true);
                throw new IOException(
                        "no response within " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent) + " ms", e);
            } catch (InterruptedException e) {
                exchange.cancel(true);
                Thread.currentThread().interrupt();
                unsure = true;
                throw failed("the call was interrupted");
            }
        }

        /// Raft has better knowledge than a timer: the leader that this node's member follows is waited for as long as
        /// the caller waits, and is given up as soon as there is another one.
        private Answer await(PeerId server, Future<Answer> exchange)
                throws ExecutionException, InterruptedException, TimeoutException {
            Optional<String> target = Optional.of(server.toString());
            Optional<String> before = followed();
            for (Duration step = needsLeader(request) ? CHECK : attempt; ; step = CHECK) {
                try {
                    return exchange.get(Math.min(step.toNanos(), left().toNanos()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    Optional<String> now = followed();
                    boolean awaited = server.equals(host.id()) || now.equals(target);
                    boolean replaced = needsLeader(request) && now.isPresent() && !now.equals(before);
                    boolean late = System.nanoTime() - sent >= attempt.toNanos();
                    if (!left().isPositive() || isHopeless() || !awaited && (replaced || late)) {
                        throw e;
                    }
                }
            }
        }

        private Future<Answer> send(PeerId server, Duration limit) {
            boolean isLocal = server.equals(host.id());
            if (!isLocal
                    && request instanceof Submit(Command.Commit commit)
                    && message.length <= CommitBatcher.MAX_BYTES
                    && !Admission.reads(commit)
                    && batcher.isSupported(server)) {
                return batcher.submit(server, message, limit);
            }
            var exchange =
                    new FutureTask<>(() -> isLocal ? here.answer(server, request) : call(server, message, limit));
            Thread.ofVirtual().name("spores ask " + server).start(exchange);
            return exchange;
        }

        private CoordinationException failed(String reason) {
            String told = reason.isEmpty() ? why : reason;
            return unsure && request instanceof Submit submit && submit.command() instanceof Command.Commit
                    ? new CoordinationException(
                            Kind.UNKNOWN, "it is not known whether the transaction was done: " + told)
                    : new CoordinationException(Kind.UNAVAILABLE, "the primary spore does not answer: " + told);
        }
    }
}
