package network.mycelium.component.provider;

import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.plan.Draft;

/// What a change waits for without blocking other changes: downloads, and older bundles that are still stopping.
/// Thread-safe.
final class Preparation {
    private final BundleFetcher fetcher;
    private final InstalledBundles installed;

    Preparation(BundleFetcher fetcher, InstalledBundles installed) {
        this.fetcher = fetcher;
        this.installed = installed;
    }

    boolean isDone(Draft draft) {
        return !fetcher.isMissing(draft.install()) && !installed.isAwaited(draft.install());
    }

    /// Waits until it is done.
    ///
    /// @return keeps what was fetched until it is closed
    BundleFetcher.Hold await(Draft draft, Progress progress) throws ComponentException {
        BundleFetcher.Hold hold = fetcher.hold(draft.install());
        boolean done = false;
        try {
            fetcher.fetchMissing(draft.install(), progress);
            installed.awaitStopped(draft.install(), progress::report);
            done = true;
            return hold;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ComponentException(Kind.NOT_READY, "Interrupted; nothing was changed.", e);
        } finally {
            if (!done) {
                hold.close();
            }
        }
    }
}
