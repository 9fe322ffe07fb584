package network.mycelium.component.director.fence;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.FencingAuthority.Grant;

/// A grant as its holder sees it. Once over it stays so, whatever the authority says later. Thread-safe.
final class HeldFence implements Fence {
    /// How often it is asked for another term in each.
    private static final int RENEWALS = 6;

    private final String authority;
    private final LongSupplier clock;
    private final Consumer<HeldFence> release;
    private final Optional<Path> file;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /// Guarded by this, as all that follows.
    private Grant grant;

    private long end;
    private long renewalDue;

    private boolean over;
    private boolean asking;

    /// @param authority its name
    /// @param asked when it was asked for, by the clock
    /// @param clock nanoseconds that only grow
    /// @param release called when it is closed
    /// @param file that tells its end
    HeldFence(
            Grant grant,
            String authority,
            long asked,
            LongSupplier clock,
            Consumer<HeldFence> release,
            Optional<Path> file) {
        this.grant = grant;
        this.authority = authority;
        this.end = end(grant, asked);
        this.renewalDue = renewalDue(grant, asked);
        this.clock = clock;
        this.release = release;
        this.file = file;
    }

    private static long end(Grant grant, long asked) {
        return asked + grant.term().toNanos() / 3 * 2;
    }

    private static long renewalDue(Grant grant, long asked) {
        return asked + grant.term().toNanos() / RENEWALS;
    }

    synchronized Grant grant() {
        return grant;
    }

    String authority() {
        return authority;
    }

    @Override
    public String name() {
        return grant().name();
    }

    @Override
    public long token() {
        return grant().token();
    }

    @Override
    public synchronized Duration left() {
        long left = over ? 0 : endNanos() - clock.getAsLong();
        over = left <= 0;
        return Duration.ofNanos(Math.max(0, left));
    }

    /// When it ends, by the clock.
    synchronized long endNanos() {
        return end;
    }

    @Override
    public Optional<Path> file() {
        return file;
    }

    /// Whether another term is to be asked for now; the caller then does, and tells [#answered].
    synchronized boolean beginRenewal() {
        boolean due = !asking && clock.getAsLong() - renewalDue >= 0;
        asking |= due;
        return due;
    }

    /// @param renewed the grant with its term from when it was asked for; empty if there is none
    synchronized void answered(Optional<Grant> renewed, long asked) {
        asking = false;
        if (renewed.isEmpty() || !isHeld()) {
            return;
        }
        renewalDue = renewalDue(renewed.get(), asked);
        // The end never moves back, and a shorter term is accepted only once it covers that end.
        if (end(renewed.get(), asked) - end >= 0) {
            grant = renewed.get();
            end = end(grant, asked);
        }
    }

    /// From now on it is over; [#tell] tells.
    synchronized void end() {
        over = true;
    }

    /// Runs what waits for its end.
    void tell() {
        ended.complete(null);
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    @Override
    public void close() {
        release.accept(this);
    }
}
