package network.mycelium.shell.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import network.mycelium.node.command.Readiness;
import network.mycelium.node.command.ServiceMissingException;
import network.mycelium.shell.provider.command.CommandFailure;
import network.mycelium.shell.provider.command.CoreCommands;
import network.mycelium.support.deadline.LoadAdjustedClock;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkListener;
import org.osgi.framework.startlevel.FrameworkStartLevel;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Delays commands after the boot, while the shell responds and other bundles are still starting. A command waits here
/// for the bundles that it needs, as long as the boot makes progress, and for `TIMEOUT` after all bundles had their
/// turn to start. Time in which the node waits for a CPU does not count. The limit keeps the shell usable for repairs.
@Component(service = BootGate.class)
public final class BootGate {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final Logger LOG = System.getLogger(BootGate.class.getName());

    private final BundleContext context;
    private final ProgressDeadline deadline;
    private final CountDownLatch core = new CountDownLatch(1);
    private final CountDownLatch all = new CountDownLatch(1);
    private final FrameworkListener listener;
    private final BundleListener progress = this::bundleChanged;
    private volatile boolean started;

    // In ascending order: what comes first in a boot is the last.
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile Collection<Readiness> needs = List.of();

    @Activate
    public BootGate(BundleContext context) {
        this(context, TIMEOUT, new LoadAdjustedClock());
    }

    /// @param nanos a clock, as [System#nanoTime]
    BootGate(BundleContext context, Duration timeout, LongSupplier nanos) {
        this.context = context;
        this.deadline = new ProgressDeadline(timeout, () -> 0, nanos);
        this.listener = event -> {
            if (event.getType() == FrameworkEvent.STARTED) {
                open();
            }
        };
        context.addFrameworkListener(listener);
        context.addBundleListener(progress);
        var system = context.getBundle(0).adapt(FrameworkStartLevel.class);
        // A shell that is started later finds the node up.
        if (system.getStartLevel() >= beginningLevel()) {
            open();
        }
    }

    private void bundleChanged(BundleEvent event) {
        if (!started && event.getType() == BundleEvent.STARTED) {
            deadline.progressed();
        }
    }

    private void open() {
        deadline.progressed();
        started = true;
        core.countDown();
        all.countDown();
    }

    private int beginningLevel() {
        String level = context.getProperty("org.osgi.framework.startlevel.beginning");
        return level == null ? 1 : Integer.parseInt(level);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bind(CoreCommands commands) {
        core.countDown();
    }

    void unbind(CoreCommands commands) {
        // What opened once stays open.
    }

    @Deactivate
    void deactivate() {
        context.removeBundleListener(progress);
        context.removeFrameworkListener(listener);
    }

    /// Waits for the commands of the core.
    void await() throws InterruptedException {
        await(core);
    }

    /// Waits until all bundles had their turn to start.
    void awaitAll() throws InterruptedException {
        await(all);
    }

    /// Distinguishes a command that does not exist from one whose bundle has not started yet.
    ///
    /// @throws CommandFailure if the node is still starting
    void requireStarted() {
        if (!started) {
            throw new CommandFailure(
                    ServiceMissingException.EXIT,
                    "The node is still starting, and cannot run this command yet. Retry in a moment.",
                    null);
        }
    }

    private void await(CountDownLatch latch) throws InterruptedException {
        if (latch.getCount() > 0) {
            deadline.await(latch::await);
        }
    }

    /// Waits for what a command needs.
    ///
    /// @throws CommandFailure if the node is still starting
    /// @throws IllegalStateException if it is not there, with why and what to do
    void awaitNeeds(String scope, String command) throws InterruptedException {
        for (Readiness one : List.copyOf(needs).reversed()) {
            if (holds(one, need -> need.isNeededBy(scope, command)) && !await(() -> isReady(one))) {
                requireStarted();
                throw new IllegalStateException(one.problem());
            }
        }
    }

    /// Waits until the node has joined its network after a start, for commands that may or may not need that.
    void awaitReadiness() throws InterruptedException {
        await(() -> List.copyOf(needs).stream().allMatch(BootGate::isReady));
    }

    /// @return whether it came
    boolean await(BooleanSupplier there) throws InterruptedException {
        while (!there.getAsBoolean()) {
            if (!deadline.sleep(LOOK)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isReady(Readiness one) {
        return !holds(one, need -> !need.isReady());
    }

    /// One that fails stands before nobody's commands.
    private static boolean holds(Readiness one, Predicate<Readiness> question) {
        try {
            return question.test(one);
        } catch (RuntimeException | LinkageError e) {
            LOG.log(
                    Level.WARNING,
                    "it is not known whether a command can be given: "
                            + one.getClass().getName(),
                    e);
            return false;
        }
    }
}
