package network.mycelium.launcher.framework;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.launcher.cli.ExitCode;
import network.mycelium.launcher.cli.LaunchException;
import network.mycelium.launcher.cli.Options;
import network.mycelium.launcher.home.HomeFormat;
import network.mycelium.launcher.home.NodeHome;
import network.mycelium.launcher.log.NodeLog;
import network.mycelium.launcher.update.ProcessRestart;
import network.mycelium.launcher.verify.CoreChoice;
import network.mycelium.launcher.verify.CoreManifest;
import network.mycelium.support.deadline.LoadAdjustedClock;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleException;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.launch.Framework;

/// The OSGi framework with the bundles of the core, see [CoreBundles]. It is up when its [CoreServices] are registered:
/// all of them for a core on trial, and those needed for repairs for a core that has been up before.
///
/// The framework's own storage is new at each boot ([ScratchStorage]) and the core is installed by reference from the
/// verified distribution; what else runs is known by the component manager's journal alone. So no half-written
/// framework state can survive a crash (docs/adr/0002-framework-storage-is-scratch.md).
public final class CoreFramework {
    private static final Logger LOG = System.getLogger("network.mycelium.launcher");
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
    /// Where it is, the node belongs to a network.
    static final String GENESIS = "state/network/genesis";

    /// How long things may take. A boot that makes progress, or waits for a CPU, gets longer.
    ///
    /// @param trial until a core that never came up here is up
    /// @param proof that it must then run to count as one that did
    /// @param rescue until a core that was up before can be spoken to
    record Limits(Duration trial, Duration proof, Duration rescue) {
        static final Limits OF_A_NODE =
                new Limits(Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(15));
    }

    private static volatile boolean shuttingDown;
    /// Whether the process is as old as the first core in it.
    private static boolean first = true;

    private final Options options;
    private final NodeHome home;
    private final Path core;
    private final CoreChoice choice;
    private final CoreManifest.Bundles bundles;
    private final CoreServices services;
    private final Limits limits;
    private final ScratchStorage storage;
    private final Instant began;
    /// Why the core before this one starts next, or null.
    private volatile String failure;

    /// When this core is done, or would not be and another waits.
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /// @param core the core, with its bundles in `core/`
    /// @param bundles the same, being verified
    public CoreFramework(Options options, NodeHome home, Path core, CoreChoice choice, CoreManifest.Bundles bundles) {
        this(options, home, core, choice, bundles, CoreServices.OF_A_NODE, Limits.OF_A_NODE);
    }

    // The first core of a process began when the process did.
    @SuppressWarnings("StaticAssignmentInConstructor")
    public CoreFramework(
            Options options,
            NodeHome home,
            Path core,
            CoreChoice choice,
            CoreManifest.Bundles bundles,
            CoreServices services,
            Limits limits) {
        this.options = options;
        this.home = home;
        this.core = core;
        this.choice = choice;
        this.bundles = bundles;
        this.services = services;
        this.limits = limits;
        this.storage = new ScratchStorage(home.path("work"));
        this.began = first ? processStart() : Instant.now();
        first = false;
    }

    /// Whether the process ends.
    public static boolean isShuttingDown() {
        return shuttingDown;
    }

    /// Boots, then blocks until the node is asked to stop or to switch to another core.
    public int run() throws LaunchException, IOException {
        CoreBundles core = CoreBundles.in(this.core.resolve("core"));
        // What a node that died left there would look like this one's.
        Files.deleteIfExists(control());
        storage.makeRoom();
        var felix = FelixSetup.create(options, home, storage.folder(), core.highestLevel(), identity());
        Framework framework = felix.framework();
        try {
            felix.init(core, home);
            storage.keepReserve();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                shuttingDown = true;
                                // Longer than the limit that ends the process; one that was left behind has passed it.
                                stop(framework, STOP_TIMEOUT.multipliedBy(2));
                            },
                            "mycelium-stop"));
            boundStop(framework);
            // Each timed wait of a virtual thread on a monitor wakes four other threads.
            Thread.ofPlatform().daemon().name("core-end").start(() -> awaitEnd(framework));
            bundles.await();
            if (!awaitStarted(framework)) {
                return ExitCode.OK;
            }
            List<String> missing = awaitUp(framework.getBundleContext());
            if (ended.isDone()) {
                return ExitCode.OK;
            }
            tellReady(missing);
            // Not before: it is for bundles that go.
            FelixLeaks.mend(framework);
            Thread.ofVirtual().name("scratch").start(storage::removeOlder);
            if (choice.isTrial()) {
                Thread.ofVirtual().name("core-proof").start(() -> prove(framework));
            }
            ended.join();
            if (failure != null) {
                throw new LaunchException(ExitCode.BOOT_FAILED, failure);
            }
            return ExitCode.OK;
        } catch (LaunchException e) {
            giveUp(framework, e.getMessage());
            throw e;
        } catch (BundleException e) {
            giveUp(framework, e.getMessage());
            bundles.await();
            throw new LaunchException(ExitCode.BOOT_FAILED, "The core failed to start: " + words(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.OK;
        }
    }

    /// A node that accepts commands is up, because its operator can fix whatever else is missing.
    ///
    /// @return what else is missing
    private List<String> awaitUp(BundleContext context) throws LaunchException, InterruptedException {
        List<String> down = CoreBundles.down(context);
        if (choice.isTrial()) {
            List<String> missing = CoreServices.await(context, wanted(), limits.trial(), ended::isDone);
            missing = missing.isEmpty() ? CoreServices.unusable(context, wanted()) : missing;
            if (!ended.isDone() && !(down.isEmpty() && missing.isEmpty() && canBeSpokenTo())) {
                throw new LaunchException(
                        ExitCode.BOOT_FAILED, "The core did not come up: " + wanting(down, missing) + ".");
            }
            return List.of();
        }
        List<String> missing = CoreServices.await(context, services.rescue(), limits.rescue(), () -> ended.isDone());
        if (!ended.isDone() && !(missing.isEmpty() && canBeSpokenTo())) {
            throw new LaunchException(
                    ExitCode.BOOT_FAILED,
                    "The node has no shell: %s. The log in %s says why."
                            .formatted(wanting(down, missing), home.path("log")));
        }
        List<String> more = CoreServices.missing(context, services.management());
        if (!down.isEmpty() || !more.isEmpty()) {
            LOG.log(Level.ERROR, "the node is up, but {0}; what is logged before says why", wanting(down, more));
        }
        return more;
    }

    /// What a core on trial must offer: it joins the network that the node belongs to, if there is one.
    private List<String> wanted() {
        return services.all(Files.exists(home.path(GENESIS)));
    }

    /// The framework names what failed; why, such as a full disk, is in a cause.
    private static String words(BundleException failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root == failure ? failure.getMessage() : failure.getMessage() + ": " + root.getMessage();
    }

    /// Over the socket, or at this terminal. A bundle that requests a restart during the boot removes the socket.
    private boolean canBeSpokenTo() {
        return options.interactive() || Files.exists(control()) || choice.restarts();
    }

    private String wanting(List<String> down, List<String> missing) {
        List<String> all = new ArrayList<>();
        down.forEach(bundle -> all.add("bundle " + bundle + " did not start"));
        if (!missing.isEmpty()) {
            all.add("there is no " + CoreServices.words(missing));
        }
        if (!canBeSpokenTo()) {
            all.add("there is no control socket");
        }
        return String.join(", ", all);
    }

    private Path control() {
        return home.path("run/control");
    }

    private void tellReady(List<String> missing) {
        var bootTime = Duration.between(began, Instant.now());
        LOG.log(Level.INFO, "node ready in {0} ms, home {1}", bootTime.toMillis(), home.dir());
        if (!options.interactive() && !NodeLog.hasOutput()) {
            System.out.println("mycelium: ready in " + bootTime.toMillis() + " ms, home " + home.dir()
                    + (missing.isEmpty() ? "" : ", without " + CoreServices.words(missing) + ": see its log"));
        }
    }

    private void giveUp(Framework framework, String why) {
        if (choice.isTrial()) {
            failure = why;
        }
        stop(framework, STOP_TIMEOUT);
    }

    private void awaitEnd(Framework framework) {
        Runtime runtime = Runtime.getRuntime();
        var heap = new SpareHeap(runtime.totalMemory(), runtime.maxMemory());
        try {
            while (framework.waitForStop(SpareHeap.PERIOD.toMillis()).getType() == FrameworkEvent.WAIT_TIMEDOUT) {
                giveBack(heap, runtime);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ended.complete(null);
    }

    private static void giveBack(SpareHeap heap, Runtime runtime) {
        long taken = runtime.totalMemory();
        if (heap.isDue(taken, taken - runtime.freeMemory())) {
            System.gc();
            long left = runtime.totalMemory();
            heap.collected(taken, left, left - runtime.freeMemory());
        }
    }

    /// A core on trial that still offers all it should after a while has come up.
    private void prove(Framework framework) {
        try {
            ended.get(limits.proof().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            List<String> lost = CoreServices.unusable(framework.getBundleContext(), wanted());
            if (lost.isEmpty() && canBeSpokenTo()) {
                confirm();
            } else {
                giveUp(framework, "It came up and did not stay so: " + wanting(List.of(), lost) + ".");
            }
        } catch (InterruptedException | ExecutionException e) {
            LOG.log(Level.ERROR, "the core on trial was not waited for", e);
        }
    }

    private void confirm() {
        try {
            choice.confirm();
        } catch (IOException e) {
            LOG.log(Level.ERROR, "it cannot be kept that the core has come up", e);
        }
    }

    /// Framework properties that describe this run of the core.
    private Map<String, String> identity() throws IOException {
        return Map.of(
                "mycelium.core.version", CoreChoice.version(core),
                "mycelium.core.build", CoreChoice.build(core),
                "mycelium.format", Integer.toString(HomeFormat.of(options.dist())),
                "mycelium.start", Long.toString(began.toEpochMilli()));
    }

    /// @return false if it was stopped before it was up: then nobody says that it has started
    private boolean awaitStarted(Framework framework) throws BundleException, InterruptedException, LaunchException {
        var started = new CompletableFuture<Void>();
        framework.getBundleContext().addFrameworkListener(event -> {
            if (event.getType() == FrameworkEvent.STARTED) {
                started.complete(null);
            } else if (event.getType() == FrameworkEvent.ERROR) {
                LOG.log(Level.ERROR, "bundle " + event.getBundle() + " failed", event.getThrowable());
            }
        });
        framework.start();
        try {
            CompletableFuture<Object> either = CompletableFuture.anyOf(started, ended);
            if (choice.isTrial()) {
                whileBundlesChange(framework, limits.trial()).get(either);
            } else {
                either.get();
            }
            return !ended.isDone();
        } catch (TimeoutException e) {
            throw new LaunchException(
                    ExitCode.BOOT_FAILED,
                    "The core did not start within " + limits.trial().toSeconds() + " seconds.",
                    e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("Neither fails", e);
        }
    }

    /// Without a timeout, a bundle that hangs while it stops would keep the process alive forever.
    private void boundStop(Framework framework) {
        framework.getBundleContext().addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.STOPPING && event.getBundle().getBundleId() == 0) {
                Thread.ofPlatform().daemon().name("stop-limit").start(() -> {
                    if (stopped(framework, STOP_TIMEOUT)) {
                        return;
                    }
                    boolean goesOn = !shuttingDown
                            && (choice.goesOn() || failure != null || Boolean.getBoolean(ProcessRestart.REQUEST));
                    LOG.log(
                            Level.ERROR,
                            "the framework did not stop within {0} seconds, and waits for the bundles {1}; {2}."
                                    + " If that happens again, update or unload their components, or update the core.",
                            STOP_TIMEOUT.toSeconds(),
                            CoreBundles.stopping(framework.getBundleContext()),
                            goesOn ? "the node continues without it" : "the process ends");
                    if (goesOn) {
                        ended.complete(null);
                    } else {
                        Runtime.getRuntime().halt(ExitCode.OK);
                    }
                });
            }
        });
    }

    /// Renewed by each bundle that starts or stops.
    private static ProgressDeadline whileBundlesChange(Framework framework, Duration timeout) {
        return new ProgressDeadline(timeout, () -> CoreBundles.countActive(framework), new LoadAdjustedClock());
    }

    private static boolean stopped(Framework framework, Duration timeout) {
        try {
            return whileBundlesChange(framework, timeout)
                    .await((step, unit) -> framework
                                    .waitForStop(Math.max(1, unit.toMillis(step)))
                                    .getType()
                            != FrameworkEvent.WAIT_TIMEDOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// What did not start may not stop either.
    private static void stop(Framework framework, Duration limit) {
        try {
            framework.stop();
            stopped(framework, limit);
        } catch (BundleException e) {
            LOG.log(Level.ERROR, "stopping failed", e);
        }
    }

    /// When the `mycelium` script handed over; without it, when the Java process began, which Linux tells only to
    /// about a second.
    private static Instant processStart() {
        String seconds = System.getProperty("mycelium.started", "").replace(',', '.');
        return seconds.matches("[0-9]+\\.[0-9]{6}")
                ? Instant.ofEpochMilli((long) (Double.parseDouble(seconds) * 1000))
                : ProcessHandle.current().info().startInstant().orElseGet(Instant::now);
    }
}
