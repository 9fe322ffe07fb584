package network.mycelium.updater;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import network.mycelium.component.ComponentProgress.Pending;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;
import network.mycelium.updater.UpdatedNode.Regression;
import network.mycelium.updater.archive.RefusedArchiveException;
import network.mycelium.updater.slot.Slots;
import network.mycelium.updater.slot.Slots.Entry;

/// Brings the node to the version of the component `distribution`. One thread calls [#step]; any may read its state.
final class Updater {
    private static final Logger LOG = System.getLogger(Updater.class.getName());
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));

    /// @param disabled why this node takes no updates, if it takes none
    /// @param window how long the node must be healthy on trial
    /// @param timeout after which the script gives a trial up
    record Settings(Optional<String> disabled, Duration window, Duration timeout) {}

    /// A version that is not tried again while it stays loaded.
    record Failure(String version, String reason) {}

    private final Installer installer;
    private final Slots slots;
    private final UpdatedNode node;
    private final Settings settings;
    private final LongSupplier nanos;
    private final Entry running;
    private final AtomicBoolean retryRequested = new AtomicBoolean();

    private volatile boolean onTrial;
    private volatile Optional<Failure> failure = Optional.empty();
    private volatile String activity = "";
    /// Why the installation waits for another attempt, or empty.
    private volatile String obstacle = "";

    private Duration pause = Duration.ZERO;
    /// The time of the last step of the trial, if that found the node healthy.
    private Optional<Long> lastHealthy = Optional.empty();

    private long healthyNanos;
    private boolean restarting;

    /// @param slot from which the node runs
    /// @param nanos a clock, as [System#nanoTime]
    Updater(Installer installer, UpdatedNode node, Settings settings, String slot, LongSupplier nanos)
            throws IOException {
        this.installer = installer;
        this.slots = installer.slots();
        this.node = node;
        this.settings = settings;
        this.nanos = nanos;
        running = new Entry(slot, slots.distribution(slot).version());
        onTrial = slots.started().filter(running::equals).isPresent();
        Optional<Entry> failed = slots.failed();
        if (failed.isPresent()) {
            fail(failed.get().version(), slots.reason().isEmpty() ? "it failed its trial" : slots.reason());
        }
    }

    /// Does what there is to do now.
    ///
    /// @return the wait until the next step
    Duration step() throws IOException, InterruptedException {
        if (restarting) {
            return ControlLoop.UNTIL_WOKEN;
        }
        if (!node.isUp()) {
            return POLL;
        }
        Optional<String> other = node.wantedVersion().filter(version -> !version.equals(running.version()));
        if (onTrial) {
            return watchTrial(other.isPresent());
        }
        if (retryRequested.getAndSet(false) || !other.equals(failure.map(Failure::version))) {
            slots.forgive();
            failure = Optional.empty();
        }
        if (other.isPresent() && failure.isEmpty()) {
            return update(other.get());
        }
        slots.abandon();
        slots.discardIncoming();
        activity = "";
        obstacle = "";
        return ControlLoop.UNTIL_WOKEN;
    }

    private Duration update(String version) throws InterruptedException {
        if (settings.disabled().isPresent()) {
            fail(version, settings.disabled().get());
            return ControlLoop.UNTIL_WOKEN;
        }
        try {
            // A planned trial may name the slot that is about to be replaced.
            slots.abandon();
            String slot = installer.install(version, running.slot(), step -> activity = step);
            obstacle = "";
            pause = Duration.ZERO;
            if (node.wantedVersion().equals(Optional.of(version))) {
                slots.plan(new Entry(slot, version), settings.timeout(), node.baseline());
                restart("to try distribution " + version);
            }
            return Duration.ZERO;
        } catch (RefusedArchiveException e) {
            fail(version, e.getMessage());
            return Duration.ZERO;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the update was cancelled");
            }
            obstacle = String.valueOf(e.getMessage());
            activity = "waiting to retry: " + obstacle;
            pause = RETRIES.next(pause);
            LOG.log(Level.WARNING, "distribution {0} is not installed yet: {1}", version, obstacle);
            return pause;
        }
    }

    private Duration watchTrial(boolean isUnwanted) throws IOException, InterruptedException {
        if (isUnwanted || slots.started().isEmpty()) {
            slots.abandon();
            restart("to return to the previous distribution");
            return ControlLoop.UNTIL_WOKEN;
        }
        Optional<Regression> regression = node.regression(slots.baseline());
        if (regression.isPresent()) {
            String text = regression.get().text();
            lastHealthy = Optional.empty();
            healthyNanos = regression.get().isOfCheck() ? healthyNanos : 0;
            activity = "on trial, and not healthy: " + text;
            if (!slots.reason().equals(text)) {
                slots.explain(text);
            }
            return POLL;
        }
        long now = nanos.getAsLong();
        healthyNanos += now - lastHealthy.orElse(now);
        lastHealthy = Optional.of(now);
        if (healthyNanos < settings.window().toNanos()) {
            activity = "on trial until it has been healthy for %d seconds"
                    .formatted(settings.window().toSeconds());
            return POLL;
        }
        slots.confirm();
        onTrial = false;
        LOG.log(Level.INFO, "distribution {0} has passed its trial", running.version());
        return Duration.ZERO;
    }

    private void restart(String purpose) {
        LOG.log(Level.INFO, "the node restarts {0}", purpose);
        activity = "restarting " + purpose;
        restarting = true;
        node.restart();
    }

    private void fail(String version, String reason) {
        LOG.log(Level.WARNING, "distribution {0} is rejected: {1}", version, reason);
        failure = Optional.of(new Failure(version, reason));
    }

    /// Has the next step try a failed version again.
    void retry() {
        retryRequested.set(true);
    }

    /// What remains to be done until the node runs a version for good.
    Optional<Pending> pending(String version) {
        if (version.equals(running.version()) && !onTrial) {
            return Optional.empty();
        }
        return failure.filter(one -> one.version().equals(version))
                .map(one -> new Pending(true, "the node stays on %s: %s".formatted(running.version(), one.reason())))
                .or(() -> Optional.of(new Pending(false, activity.isEmpty() ? "starting" : activity)));
    }

    Entry running() {
        return running;
    }

    boolean isOnTrial() {
        return onTrial;
    }

    Optional<Failure> failure() {
        return failure;
    }

    String obstacle() {
        return obstacle;
    }
}
