package network.mycelium.component;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/// Loads and unloads components while everything else keeps running.
///
/// A component is named by the capability `mycelium.component` of its root bundle, or by the symbolic name of any
/// bundle. Where a method takes a `spec`, that is `NAME`, `NAME@VERSION` for exactly one version, or `NAME@RANGE`
/// with an OSGi version range such as `greeter@[1.2,2)`.
///
/// Threading: thread-safe; changes happen one after the other. Calls that change something block until
/// it is done or undone. Do not call them from a component's own activation: it would wait for itself. There is
/// [#acquireLater] for that.
@ProviderType
public interface ComponentManager {
    /// Makes sure that a component is loaded and stays so until the lease is closed. A lease ends with the
    /// process; what shall come back after a restart is loaded with [#run].
    ///
    /// @param holder who needs it, for people to read
    /// @throws ComponentException if it cannot be loaded; everything is then as it was before
    Lease acquire(String spec, String holder) throws ComponentException;

    /// Asks for a lease without waiting for it, so that a component can ask while it is activated itself.
    ///
    /// Cancel the future if the lease is no longer needed. A lease that arrives later is then closed at once.
    ///
    /// @return the lease; it fails with a [ComponentException] if the component cannot be loaded
    CompletableFuture<Lease> acquireLater(String spec, String holder);

    /// What a change would do, without doing it.
    Plan plan(Change change) throws ComponentException;

    /// As [#plan(Change)]. An interrupt of the thread ends the search for bundles.
    ///
    /// @param progress told every few seconds how far a long search is
    /// @since 3.13
    default Plan plan(Change change, Progress progress) throws ComponentException {
        return plan(change);
    }

    /// Does what the plan says, or nothing: on any failure the node is as it was before.
    ///
    /// @param progress told in words how far it is
    /// @throws ComponentException STALE if something else changed since the plan was made: plan again
    void run(Plan plan, Progress progress) throws ComponentException;

    /// Stops and starts a component's root bundle and the bundles that no other component uses, and waits until they
    /// are ready. The versions and wires stay.
    ///
    /// @param spec a loaded component, or the symbolic name or ID of one bundle of a component
    /// @throws ComponentException NOT_READY if they are not ready afterwards; they are then supervised as failed
    /// @since 3.13
    default void restart(String spec, Progress progress) throws ComponentException {
        throw new ComponentException(
                ComponentException.Kind.REFUSED, "This component manager cannot restart " + spec + ".");
    }

    /// All components, in the order of their names.
    List<ComponentStatus> components();

    /// Keeps a component's bundles in the cache and the component loaded when memory runs low, or no longer.
    void pin(String component, boolean pinned) throws ComponentException;

    /// Receives progress messages of a long change.
    interface Progress {
        Progress NONE = text -> {};

        void report(String text);
    }
}
