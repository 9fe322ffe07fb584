package network.mycelium.capsules.provider.task;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.job.Commitment;
import network.mycelium.capsules.core.job.FailureKind;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.capsules.runner.RunLimits;
import network.mycelium.capsules.runner.RunRequest;
import network.mycelium.capsules.runner.RunResult;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.ResourceAmounts;
import network.mycelium.node.resources.ResourcesException;
import network.mycelium.support.deadline.Polling;
import network.mycelium.support.deadline.ProgressDeadline;

/// Runs tasks on this node, for itself and for other members. Thread-safe.
public final class TaskExecutor {
    /// The requester learns of a grant just before its provider does, and a stopped task frees its part a little late.
    private static final Duration GRANT_WAIT = Duration.ofSeconds(10);

    private static final Duration GRANT_POLL = Duration.ofMillis(5);
    public static final long MAX_PROGRAM_BYTES = 256L << 20;

    public final JobUsage usage = new JobUsage(System::nanoTime);

    private final JobMembers members;
    private final Capsules capsules;
    private final ContentStore content;
    private final Grants grants;
    private final Supplier<Optional<Market>> market;
    private final ContentPins pins;
    private final WorkDirectory work;
    private final RunnerLoader loader;
    private final SecureRandom random = new SecureRandom();
    private final AtomicInteger running = new AtomicInteger();
    private final Labelled<Counter> runs;

    public TaskExecutor(
            JobMembers members,
            Capsules capsules,
            ContentStore content,
            Grants grants,
            Supplier<Optional<Market>> market,
            ContentPins pins,
            WorkDirectory work,
            RunnerLoader loader,
            Metrics metrics) {
        this.members = members;
        this.capsules = capsules;
        this.content = content;
        this.grants = grants;
        this.market = market;
        this.pins = pins;
        this.work = work;
        this.loader = loader;
        runs = metrics.counter("mycelium_jobs_runs_total", "Tasks that ran on this node, by submitter.", "submitter");
        metrics.gauge("mycelium_jobs_running_tasks", "Tasks that run on this node.", running::get);
    }

    public int running() {
        return running.get();
    }

    /// Runs a task whose job is verified. The end of its grant interrupts the calling thread.
    public Execution execute(TaskOrder order, OutputSink sink) throws TaskFailure, IOException, InterruptedException {
        Action action = order.task().action();
        if (!Actions.isSupported(action)) {
            throw new TaskFailure(
                    FailureKind.DECLINED,
                    "This release does not run the profile \"%s\" of \"%s\"."
                            .formatted(action.profile(), action.kind()));
        }
        var execution = new LocalExecution(order);
        boolean complete = false;
        running.incrementAndGet();
        try (GrantPart _ = new GrantPart(order);
                RunnerLoader.Use use = loader.use(action.kind())) {
            execution.run(use.runner, sink);
            usage.add(Capsules.brief(order.job().id()), execution.result.usage());
            runs.with(order.job().signer().equals(members.self()) ? "self" : "member")
                    .add();
            complete = true;
            return execution;
        } catch (ProgramException | IllegalArgumentException e) {
            throw new TaskFailure(FailureKind.REFUSED, e);
        } finally {
            running.decrementAndGet();
            if (!complete) {
                execution.close();
            }
        }
    }

    /// The part of a grant in which a task runs.
    private final class GrantPart implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final Optional<Reservation> reservation;
        private boolean closed;

        GrantPart(TaskOrder order) throws TaskFailure, InterruptedException {
            reservation = order.grant().isEmpty() ? Optional.empty() : Optional.of(reserve(order));
        }

        private Reservation reserve(TaskOrder order) throws TaskFailure, InterruptedException {
            RunLimits limits = Actions.limits(order.task().action());
            var amounts = new ResourceAmounts(limits.milliCpus(), limits.memoryBytes()).toMap();
            String holder = order.job().signer().toString();
            var polling = new Polling(GRANT_POLL, Duration.ofSeconds(1));
            ProgressDeadline deadline = ProgressDeadline.after(GRANT_WAIT);
            while (true) {
                try {
                    Grants.Provided grant = grants.provided().stream()
                            .filter(one -> one.id().equals(order.grant().orElseThrow())
                                    && one.holder().equals(holder))
                            .findFirst()
                            .orElseThrow(() -> new NoSuchElementException("This node provides no such grant."));
                    String purpose = "job " + Capsules.brief(order.job().id());
                    return grants.reserveIn(grant, purpose, amounts, this::grantEnded);
                } catch (ResourcesException | NoSuchElementException e) {
                    if (!deadline.sleep(polling.interval())) {
                        throw new TaskFailure(FailureKind.TRANSIENT, e);
                    }
                }
            }
        }

        private synchronized void grantEnded() {
            if (!closed) {
                thread.interrupt();
            }
        }

        @Override
        public void close() {
            synchronized (this) {
                closed = true;
            }
            reservation.ifPresent(Reservation::close);
        }
    }

    private final class LocalExecution implements Execution {
        private final TaskOrder order;
        private final Path output = work.newPath();
        private final Path stdout = work.newPath();
        private final Path stderr = work.newPath();
        private final Map<Path, Cid> products = new LinkedHashMap<>();
        private final ContentPins.Holding holding = pins.holding();
        private final byte[] salt = new byte[Commitment.SALT_BYTES];
        private RunResult result;
        private Outcome outcome;

        LocalExecution(TaskOrder order) {
            this.order = order;
            random.nextBytes(salt);
        }

        void run(JobRunner runner, OutputSink sink) throws ProgramException, IOException, InterruptedException {
            Action action = order.task().action();
            RunLimits limits = Actions.limits(action);
            long room = Actions.isImage(action) ? work.usableSpace() : limits.memoryBytes();
            try (WorkDirectory.Inputs code = work.inputs(MAX_PROGRAM_BYTES);
                    WorkDirectory.Inputs data = work.inputs(room);
                    var out = new OutputSpool(stdout, OutputSink.Channel.STDOUT, sink);
                    var error = new OutputSpool(stderr, OutputSink.Channel.STDERR, sink)) {
                Program program = switch (action.program()) {
                    case Action.Executable(Cid module) -> Actions.program(action, module, code.get(module, true));
                    case Action.Image(String reference) -> new Program.ContainerImage(reference);
                };
                Map<String, Path> inputs = new HashMap<>();
                for (var input : action.inputs().entrySet()) {
                    boolean shared =
                            order.task().name().isEmpty() || !input.getKey().equals(JobBody.ITEM);
                    boolean carried = !shared && order.carries(input.getValue());
                    inputs.put(
                            input.getKey(),
                            carried ? data.write(order.item().toByteArray()) : data.get(input.getValue(), shared));
                }
                checkPossession();
                String seed = order.task().actionId().toString();
                String reuseKey = order.job().signer() + " " + action.program();
                var request = new RunRequest(
                        program, action.arguments(), action.environment(), inputs, output, limits, seed, reuseKey);
                result = order.job().signer().equals(members.self())
                        ? runner.run(request, out, error)
                        : runner.runShared(request, TaskExecutor.this::shared, out, error);
            }
            String failure =
                    result.reason().substring(0, Math.min(result.reason().length(), Outcome.MAX_FAILURE));
            Optional<Cid> files = result.limit().isPresent() ? Optional.empty() : product(output);
            outcome = new Outcome(result.exitCode(), failure, files, product(stdout), product(stderr), result.fuel());
        }

        private void checkPossession() throws IOException, ProgramException {
            if (order.possession().isPresent()
                    && !MessageDigest.isEqual(
                            order.possession().get().toByteArray(),
                            Guests.possession(content, order.job().signer(), order))) {
                throw new ProgramException("A guest can use only a program and inputs that it has itself.");
            }
        }

        /// Only hashes it, because the content store would announce it to others.
        private Optional<Cid> product(Path path) throws IOException {
            if (!Files.exists(path)) {
                return Optional.empty();
            }
            if (Files.isDirectory(path)) {
                try (Stream<Path> entries = Files.list(path)) {
                    if (entries.findAny().isEmpty()) {
                        return Optional.empty();
                    }
                }
            }
            Cid cid = content.cidOf(path);
            products.put(path, cid);
            return Optional.of(cid);
        }

        @Override
        public Commitment commitment() {
            return Commitment.of(
                    salt, members.self(), order.job().id(), order.task().actionId(), outcome);
        }

        @Override
        public Reveal reveal() throws TaskFailure, IOException, InterruptedException {
            for (var product : products.entrySet()) {
                holding.add(product.getKey(), product.getValue());
            }
            var usage = new ResultBody.Usage(
                    result.usage().cpuTime().toMillis(), result.usage().memoryBytes(), 0);
            var body = new ResultBody(
                    order.job().id(), order.task().name(), order.task().action(), outcome, usage);
            try {
                return new Reveal(
                        capsules.sign(body, order.parents()), ByteString.copyFrom(salt), !result.reproducible());
            } catch (CapsuleException e) {
                throw new TaskFailure(FailureKind.TRANSIENT, e);
            }
        }

        @Override
        public void close() {
            Stream.of(output, stdout, stderr).filter(Files::exists).forEach(work::delete);
            holding.close();
        }
    }

    /// What the owner shares in the market now.
    private SharedCapacity shared() {
        return market.get()
                .flatMap(current -> current.status().offer())
                .filter(offer -> offer.unavailable().isEmpty())
                .map(offer -> offer.terms().amounts())
                .map(amounts -> new SharedCapacity(amounts.milliCpus(), amounts.memoryBytes()))
                .orElse(SharedCapacity.NONE);
    }
}
