package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.Runners;
import network.mycelium.capsules.core.job.SlotShape;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.provider.task.Actions;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.ContentTrees;
import network.mycelium.capsules.provider.task.Guests;
import network.mycelium.capsules.provider.task.JobMembers;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.provider.task.RunnerLoader;
import network.mycelium.capsules.provider.task.TaskExecutor;
import network.mycelium.capsules.provider.task.TaskFailure;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.provider.task.WorkDirectory;
import network.mycelium.capsules.runner.Program;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.node.command.Sizes;

/// Refuses a job that cannot run, before it is signed. Thread-safe.
final class Admission {
    static final Duration MAX_TIMEOUT = Duration.ofDays(30);

    private static final int REMEMBERED_MODULES = 256;

    private final JobMembers members;
    private final ContentStore content;
    private final Supplier<Optional<Market>> market;
    private final RunnerDirectory directory;
    private final RunnerLoader loader;
    private final WorkDirectory work;
    private final JobPlanner planner;

    /// The modules that passed the check last. Guarded by itself.
    private final LinkedHashSet<Cid> checked = new LinkedHashSet<>();

    Admission(
            JobMembers members,
            ContentStore content,
            Supplier<Optional<Market>> market,
            RunnerDirectory directory,
            RunnerLoader loader,
            WorkDirectory work,
            JobPlanner planner) {
        this.members = members;
        this.content = content;
        this.market = market;
        this.directory = directory;
        this.loader = loader;
        this.work = work;
        this.planner = planner;
    }

    /// @param body what is to be signed
    /// @param architectures on which its program runs; empty for any
    record Admitted(JobBody body, Set<String> architectures) {}

    /// Pins the job's content.
    Admitted admit(JobRequest request, ContentPins.Holding holding) throws JobException, InterruptedException {
        JobBody job = request.body();
        Action action = job.action();
        if (!Actions.isSupported(action)) {
            throw new JobException(
                    "Unknown profile \"%s\" of the kind \"%s\".".formatted(action.profile(), action.kind()));
        }
        SlotShape shape = Actions.shape(action).in(request.grant());
        if (shape.timeout().compareTo(MAX_TIMEOUT) > 0) {
            throw new JobException("The timeout is longer than %d days.".formatted(MAX_TIMEOUT.toDays()));
        }
        checkCapacity(shape, job);
        planner.hold(job, holding);
        if (job.each().isPresent()) {
            planner.items(job.each().get());
        }
        var fixed = new Action(
                action.kind(),
                action.profile(),
                check(action, job.name()),
                action.arguments(),
                action.environment(),
                action.inputs(),
                action.limits(),
                action.salt());
        Set<String> architectures = architectures(fixed, !fixed.program().equals(action.program()), job.name());
        if (!architectures.isEmpty()) {
            checkCapacity(shape.on(architectures), job);
        }
        return new Admitted(job.toBuilder().action(fixed).build(), architectures);
    }

    /// An image with a digest need not be available on this node, so it is read only if the runners differ.
    private Set<String> architectures(Action action, boolean isResolved, String name)
            throws JobException, InterruptedException {
        if (!(action.program() instanceof Action.Image(String reference))
                || (!isResolved && directory.architectures().size() < 2)) {
            return Set.of();
        }
        try (RunnerLoader.Use use = loader.use(Program.IMAGE)) {
            return use.runner.architectures(new Program.ContainerImage(reference));
        } catch (ProgramException | TaskFailure | IOException e) {
            throw new JobException("Cannot run %s. %s".formatted(name, Texts.sentence(e)), e);
        }
    }

    private void checkCapacity(SlotShape shape, JobBody job) throws JobException {
        if (shape.grant().isEmpty()) {
            checkRunners(shape, job.verify(), Guests.permitted(job));
        } else {
            checkGrant(shape.grant().get(), shape, job.verify());
        }
    }

    private static String architectures(SlotShape shape) {
        return String.join(" or ", new TreeSet<>(shape.architectures()));
    }

    private static Amounts amounts(SlotShape shape) throws JobException {
        try {
            return Actions.amounts(shape);
        } catch (IllegalArgumentException e) {
            throw new JobException(Texts.sentence(e), e);
        }
    }

    private void checkGrant(String request, SlotShape shape, int verify) throws JobException {
        if (verify > 1) {
            throw new JobException("A grant is on one member, and --verify %d requires several. Omit one of the two."
                    .formatted(verify));
        }
        RequestStatus status = market.get()
                .flatMap(current -> current.find(request))
                .filter(found -> found.state().isOpen())
                .orElseThrow(() -> new JobException(
                        "This node has no open market request %s. See `market requests`.".formatted(request)));
        Optional<String> provided = status.grant().flatMap(grant -> directory.architecture(grant.provider()));
        if (!shape.runsOn(provided)) {
            throw new JobException("The image requires the architecture %s, and the grant is on a member with %s."
                    .formatted(architectures(shape), provided.orElseThrow()));
        }
        if (!amounts(shape).fitsIn(status.request().amounts())) {
            throw new JobException("A task requires %s, and the grant has %s. Lower --cpus or --memory."
                    .formatted(amounts(shape), status.request().amounts()));
        }
    }

    private void checkRunners(SlotShape shape, int verify, int maxGuests) throws JobException {
        Amounts needed = amounts(shape);
        if (verify == 1 && directory.runners().local().fits(shape)) {
            return;
        }
        // The offers are not read while no job is open.
        directory.refreshOffers();
        Runners known = directory.runners();
        if (known.usable(known.all(shape, members.self()), maxGuests) >= verify) {
            return;
        }
        directory.readOffers();
        Runners runners = directory.runners();
        Set<PeerId> able = runners.all(shape, members.self());
        if (able.size() >= verify && runners.usable(able, maxGuests) < verify) {
            throw new JobException(
                    "Too few members other than guests can run this job. Guests run only Wasm jobs with --verify 2 or more and no input from another job, and never form a quorum. See `job runners`.");
        }
        if (able.size() < verify && !shape.architectures().isEmpty()) {
            throw new JobException(
                    "The image requires the architecture %s, and %s can give a task %s there. See `job runners`."
                            .formatted(
                                    architectures(shape),
                                    able.isEmpty() ? "no member" : "only " + members.names(able),
                                    needed));
        }
        if (able.isEmpty()) {
            throw new JobException(
                    "No member can give a task %s. Lower --cpus or --memory, or see `job runners`.".formatted(needed));
        }
        if (able.size() < verify) {
            throw new JobException(
                    "--verify %d requires %d members that can give a task %s, and only %s can. See `job runners`."
                            .formatted(verify, verify, needed, members.names(able)));
        }
    }

    private Action.Program check(Action action, String name) throws JobException, InterruptedException {
        try {
            return switch (action.program()) {
                case Action.Executable(Cid module) -> {
                    checkFile(action, module);
                    yield action.program();
                }
                case Action.Image(String reference) ->
                    reference.contains("@sha256:") ? action.program() : resolve(reference);
            };
        } catch (ProgramException | TaskFailure | IOException e) {
            throw new JobException("Cannot run %s. %s".formatted(name, Texts.sentence(e)), e);
        }
    }

    private Action.Image resolve(String reference)
            throws TaskFailure, ProgramException, IOException, InterruptedException {
        try (RunnerLoader.Use use = loader.use(Program.IMAGE)) {
            return new Action.Image(
                    ((Program.ContainerImage) use.runner.check(new Program.ContainerImage(reference))).reference());
        }
    }

    private void checkFile(Action action, Cid module)
            throws TaskFailure, ProgramException, IOException, InterruptedException {
        // The verdict of another runner may change, and that runner may be gone.
        boolean wasm = Actions.isWasm(action);
        synchronized (checked) {
            if (wasm && checked.contains(module)) {
                return;
            }
        }
        ContentStore.Entry entry = content.stat(ContentTrees.path(module));
        if (entry.type() != ContentStore.Entry.Type.FILE) {
            throw new ProgramException(wasm ? "It is not a file: expected a Wasm module." : "It is not a file.");
        }
        if (entry.bytes() > TaskExecutor.MAX_PROGRAM_BYTES) {
            throw new ProgramException(
                    "It has %s, which is too large for a module.".formatted(Sizes.text(entry.bytes())));
        }
        try (RunnerLoader.Use use = loader.use(action.kind());
                WorkDirectory.Inputs files = work.inputs(TaskExecutor.MAX_PROGRAM_BYTES)) {
            use.runner.check(Actions.program(action, module, files.get(module, true)));
        }
        synchronized (checked) {
            if (wasm && checked.add(module) && checked.size() > REMEMBERED_MODULES) {
                checked.removeFirst();
            }
        }
    }
}
