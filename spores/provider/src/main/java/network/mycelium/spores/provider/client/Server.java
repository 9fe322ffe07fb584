package network.mycelium.spores.provider.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Command.Renew;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.client.Answer.Batched;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.client.GroupAdmin.MemberState;
import network.mycelium.spores.provider.client.Request.Batch;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.client.Request.Transfer;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.raft.UnavailableException;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import network.mycelium.wire.RequestServer;

/// Answers what nodes ask the group for. Each node with the component has one; where the group has no member, it
/// says so. Keeps nothing between two requests.
///
/// It serves at most [#MAX_AT_ONCE] concurrent requests, [#MAX_PER_CALLER] of them per node, and redirects further
/// ones. Thread-safe.
final class Server implements ProtocolHandler, MetricSource {
    static final String PROTOCOL = "/mycelium/spores/1.0.0";

    /// A request, in bytes. An entry of the log must fit into a message between members.
    static final int MAX_REQUEST = 4 << 20;
    static final int MAX_ANSWER = 9 << 20;
    static final int MAX_BATCH = 128;
    static final int MAX_POLL_MILLIS = 30_000;
    private static final int MAX_AT_ONCE = 2_048;
    private static final int MAX_PER_CALLER = 512;
    private static final int FOR_OPERATORS = 64;
    private static final int MAX_BUFFERED = 32 << 20;

    /// A member that has lacked committed entries for so long sends watchers to another one.
    private static final Duration MAX_WATCH_LAG = Duration.ofSeconds(5);

    private static final long MAX_LIFE_MILLIS = TimeUnit.DAYS.toMillis(1) + Transactions.STEP.toMillis();
    /// For each read and write.
    private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(10);
    /// Only guards against a hang: callers have their own timeouts, and a leader without a majority fails its requests.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long LOOK_MILLIS = 500;

    private final PrimaryGroup primary;
    private final Function<PeerId, Access> access;
    private final Predicate<PeerId> cloned;
    private final BiFunction<PeerId, String, Standing> standing;
    private final Function<PeerId, List<PeerId>> keys;
    private final CallerSlots slots = new CallerSlots(MAX_AT_ONCE, MAX_PER_CALLER, FOR_OPERATORS);
    private final LargeEntries large = new LargeEntries(TIMEOUT);
    private final RequestResponse<Request, Answer> rpc = new RequestResponse<>(
                    PROTOCOL,
                    STREAM_TIMEOUT,
                    new MessageCodec<>(MAX_REQUEST, Messages::encode, Messages::request),
                    new MessageCodec<>(MAX_ANSWER, Messages::encode, Messages::answer))
            .trafficClass(TrafficClass.CONTROL);
    private final RequestServer<Request, Answer> handler;

    /// @param access what a peer's certificate allows; RESTRICTED if it has none
    /// @param cloned whether two running nodes have a peer's key
    /// @param standing of a peer towards the instance of a deployment
    /// @param keys the present and former peer ids of a peer
    Server(
            PrimaryGroup primary,
            Function<PeerId, Access> access,
            Predicate<PeerId> cloned,
            BiFunction<PeerId, String, Standing> standing,
            Function<PeerId, List<PeerId>> keys) {
        this.keys = keys;
        this.standing = standing;
        this.primary = primary;
        this.access = access;
        this.cloned = cloned;
        this.handler = rpc.server(this::answer)
                .limitBuffers(MAX_BUFFERED, answer -> (int) Math.min(Excerpt.size(answer), MAX_BUFFERED))
                .limitRequests(
                        caller -> slots.take(caller.toString(), access.apply(caller) == Access.FULL),
                        new Elsewhere("", "this node has reached its limit of concurrent requests", true))
                .onInvalidRequest(reason -> new Refusal(Kind.INVALID, "invalid request: " + reason))
                .onOversizedResponse(Server::oversized);
    }

    /// The client side of the protocol, which shares its metrics with this server.
    RequestResponse<Request, Answer> rpc() {
        return rpc;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        handler.handle(stream);
    }

    @Override
    public List<Metric> read() {
        return handler.read();
    }

    private static Answer oversized(int bytes) {
        return new Refusal(
                Kind.INVALID,
                "the response has %d bytes and the limit is %d: read fewer keys at once (a transaction was applied)"
                        .formatted(bytes, MAX_ANSWER));
    }

    /// Answers a node, which may be this one.
    Answer answer(PeerId caller, Request request) {
        Access has = access.apply(caller);
        Access needed = needed(request);
        if (has.compareTo(needed) < 0) {
            return new Refusal(
                    Kind.DENIED,
                    "this requires the access %s, and %s has %s: ask an operator for another certificate"
                            .formatted(needed.text(), caller, has.text()));
        }
        Optional<Group> group = primary.here();
        if (group.isEmpty()) {
            return new Elsewhere("", "this node has no part in the group", true);
        }
        boolean writes = request instanceof Submit || request instanceof Batch;
        Raft.Status status = group.get().status();
        if (!status.leads() && (writes || request instanceof Read read && !read.stale())) {
            return elsewhere(group.get());
        }
        String peer = caller.toString();
        boolean inGroup = has != Access.FULL
                && status.configuration().members().stream().map(Peers::node).anyMatch(peer::equals);
        var admission = Admission.of(
                request,
                peer,
                writes && has != Access.FULL ? keys.apply(caller) : List.of(),
                has,
                inGroup,
                instance -> standing.apply(caller, instance));
        try {
            return request instanceof Submit(Commit commit)
                    ? commit(admission, List.of(commit), group.get()).getFirst()
                    : checked(admission, request, group.get());
        } catch (LargeEntries.BusyException e) {
            return elsewhere(group.get(), e.getMessage(), request instanceof Submit);
        } catch (UnavailableException e) {
            return elsewhere(group.get(), e.getMessage(), !writes);
        } catch (TimeoutException e) {
            return elsewhere(group.get(), "the group does not answer", !writes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return elsewhere(group.get(), "this node is stopping", !writes);
        }
    }

    private Answer checked(Admission admission, Request request, Group group)
            throws InterruptedException, TimeoutException {
        Optional<Answer> refusal = !(request instanceof Batch) && admission.concerns(request)
                ? result(group.readLocal(store -> admission.refusal(store, request)))
                : Optional.empty();
        return refusal.isPresent() ? refusal.get() : answer(admission, request, group);
    }

    private static Access needed(Request request) {
        return switch (request) {
            case Read read -> Access.READ_ONLY;
            case Poll poll -> Access.READ_ONLY;
            case Inspect inspect -> Access.READ_ONLY;
            case Submit submit -> submit.command() instanceof Advance ? Access.FULL : Access.STANDARD;
            case Batch batch -> Access.STANDARD;
            case Transfer transfer -> Access.FULL;
        };
    }

    private Answer answer(Admission admission, Request request, Group group)
            throws InterruptedException, TimeoutException {
        return switch (request) {
            case Submit submit -> submit(admission.caller(), submit.command(), group);
            case Batch batch -> new Batched(commit(admission, commits(batch), group));
            case Read read
            when read.stale() -> {
                Duration age = group.age();
                yield new Found(result(group.readLocal(store -> Excerpt.view(store, read, Optional.of(age)))), 0);
            }
            case Read read ->
                group.status().leads()
                        ? result(group.read(store -> new Found(
                                Excerpt.view(store, read, Optional.empty()), group.sessionMillis(read.session()))))
                        : elsewhere(group);
            case Poll poll -> poll(poll, group);
            case Inspect inspect -> {
                Raft.Status status = group.status();
                yield inspect.ofLeader() && !status.leads() && !status.leader().isEmpty()
                        ? elsewhere(group)
                        : state(group);
            }
            case Transfer transfer -> transfer(transfer.to(), group);
        };
    }

    private static <T> T result(CompletableFuture<T> future) throws InterruptedException, TimeoutException {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UnavailableException unavailable
                    ? unavailable
                    : new IllegalStateException(e.getCause());
        }
    }

    private static Elsewhere elsewhere(Group group) {
        return elsewhere(group, "this node is not the leader", true);
    }

    private static Elsewhere elsewhere(Group group, String why, boolean nothingDone) {
        Raft.Status status = group.status();
        String reason = status.leader().isEmpty()
                ? "no leader: more than half of the %d voters must be running and connected"
                        .formatted(status.configuration().voters().size())
                : why;
        return new Elsewhere(
                status.leads() ? "" : status.leader(), group.stopped().orElse(reason), nothingDone);
    }

    // Changing.

    private static List<Commit> commits(Batch batch) {
        List<Commit> commits = new ArrayList<>();
        for (Command command : batch.commands()) {
            if (!(command instanceof Commit commit) || Admission.reads(commit)) {
                throw new IllegalArgumentException("a batch has only transactions that read nothing");
            }
            commits.add(commit);
        }
        return commits;
    }

    /// Checks and proposes transactions in one turn of the group. One that does not pass is looked at again by itself.
    private List<Answer> commit(Admission admission, List<Commit> commits, Group group)
            throws InterruptedException, TimeoutException {
        List<Optional<Result>> results =
                result(large.admit(commits, () -> group.submitAll(commits, admission::admits)));
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < commits.size(); i++) {
            Optional<Result> result = results.get(i);
            answers.add(
                    result.isPresent()
                            ? new Changed(result.get())
                            : checked(admission, new Submit(commits.get(i)), group));
        }
        return answers;
    }

    private Answer submit(String caller, Command command, Group group) throws InterruptedException, TimeoutException {
        if (!group.status().leads()) {
            return elsewhere(group);
        }
        return switch (command) {
            case Elapsed elapsed -> new Refusal(Kind.INVALID, "only the leader can advance the clock");
            case Open open
            when open.millis() < 1 || open.millis() > MAX_LIFE_MILLIS ->
                new Refusal(Kind.INVALID, "a session timeout must be 1 s to a day, not " + open.millis() + " ms");
            case Open open -> new Changed(result(group.submit(new Open(open.millis(), caller))));
            case Advance advance -> new Changed(result(group.submit(advance)));
            case Renew renew -> submit(caller, renew.session(), renew, group);
            case Close close -> submit(caller, close.session(), close, group);
            case Commit commit -> submit(caller, commit.session(), commit, group);
        };
    }

    /// Only who opened a session uses it. A leader that was just chosen may not have applied its opening yet, so
    /// it reads again, when it has.
    private Answer submit(String caller, long session, Command command, Group group)
            throws InterruptedException, TimeoutException {
        Optional<String> owner = result(group.readLocal(store -> store.owner(session)));
        if (owner.isEmpty()) {
            owner = result(group.read(store -> store.owner(session)));
        }
        if (!owner.equals(Optional.of(caller))) {
            return new Changed(new Result.Refused(
                    Result.Reason.SESSION_ENDED, "the session " + session + " has ended, or is another node's"));
        }
        return new Changed(result(large.admit(List.of(command), () -> group.submit(command))));
    }

    private Answer transfer(String to, Group group) throws InterruptedException, TimeoutException {
        Raft.Status status = group.status();
        if (!status.leads()) {
            return elsewhere(group);
        }
        Optional<String> successor = status.configuration().voters().stream()
                .filter(voter -> !voter.equals(status.leader()) && (to.isEmpty() || voter.startsWith(to)))
                .findFirst();
        if (successor.isEmpty()) {
            return new Refusal(Kind.INVALID, "no other member votes" + (to.isEmpty() ? "" : " and is called " + to));
        }
        result(group.transfer(successor.get()));
        return state(group);
    }

    // Reading.

    private Answer state(Group group) throws InterruptedException, TimeoutException {
        List<MemberState> members = result(group.progress()).stream()
                .map(progress -> new MemberState(progress, cloned.test(Peers.peer(progress.member()))))
                .toList();
        return result(group.readLocal(store -> {
            Raft.Status status = group.status();
            return new Inspected(new GroupState(
                    status.leader(),
                    List.copyOf(status.configuration().voters()),
                    List.copyOf(status.configuration().learners()),
                    status.term(),
                    store.revision(),
                    store.bytes(),
                    store.limits().bytes(),
                    members,
                    System.currentTimeMillis()));
        }));
    }

    /// Waits for changes. A node that hears no leader may miss some for ever, so it sends elsewhere.
    private static Answer poll(Poll poll, Group group) throws InterruptedException, TimeoutException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.clamp(poll.millis(), 0, MAX_POLL_MILLIS));
        while (!group.status().leader().isEmpty() && group.age().compareTo(MAX_WATCH_LAG) < 0) {
            CompletableFuture<Void> next = group.nextChange();
            Changes changes = result(group.readLocal(store -> Excerpt.changes(store, poll)));
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (changes.compacted() || !changes.events().isEmpty() || left <= 0) {
                return changes;
            }
            await(next, Math.min(left, LOOK_MILLIS));
        }
        return elsewhere(group, "this node lags behind the leader", true);
    }

    /// @return whether it came in this time
    private static boolean await(CompletableFuture<Void> change, long millis) throws InterruptedException {
        try {
            change.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        }
    }
}
