package network.mycelium.repository;

import java.io.InputStream;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;
import org.osgi.resource.Wiring;

/// The indexes that this node trusts, and the resolver over all of them.
///
/// An index is an OSGi R5 repository document (OSGi Compendium 132) with an Ed25519 signature in its last line. Its
/// `increment` is the sequence number. An index older than the last one from the same publisher is refused, so nobody
/// can bring back a faulty version. The signature expires, and nothing new is loaded from a web server's expired index,
/// so nobody can withhold a fixed version indefinitely.
///
/// Threading: thread-safe. Reads use the last verified indexes; [#refresh] replaces them as a whole.
@ProviderType
public interface RepositoryIndex {
    /// A trusted index.
    ///
    /// @param location a directory or http(s) URL that holds `index.xml`, ending in a slash; or the index file
    ///     itself
    /// @param publisher id of the key that must have signed it; empty: accepted without signatures
    /// @param sequence the last sequence number seen, -1 before the first refresh
    /// @param bundles how many bundles it lists
    /// @param problem why the last refresh failed, or empty
    record Source(URI location, Optional<String> publisher, long sequence, int bundles, String problem) {}

    /// What a resolution asks for.
    ///
    /// @param requirements in the syntax of `Require-Capability`, one requirement a string
    /// @param present what is installed already, resolved or not; preferred over anything in an index
    /// @param wirings the wirings of those in `present` that are resolved
    /// @param avoid digests of bundles that must not be chosen from an index
    /// @param ranking decides between the candidates of each requirement
    record Request(
            List<String> requirements,
            Collection<? extends Resource> present,
            Map<Resource, Wiring> wirings,
            Set<String> avoid,
            Ranking ranking) {

        /// A request that prefers present resources, then higher versions.
        public Request(
                List<String> requirements,
                Collection<? extends Resource> present,
                Map<Resource, Wiring> wirings,
                Set<String> avoid) {
            this(requirements, present, wirings, avoid, (requirement, candidates) -> candidates);
        }
    }

    /// Orders and filters the candidates of a requirement, as a resolver hook does in the framework.
    interface Ranking {
        /// @param candidates the present ones first, then those of the indexes by descending version
        /// @return those that may be chosen, the preferred one first
        List<Capability> rank(Requirement requirement, List<Capability> candidates);

        /// Whether a present resource is part of the node itself. The bundles of features prefer its packages.
        ///
        /// @since 1.7
        default boolean isCore(Resource present) {
            return false;
        }

        /// Whether a present resource stays only if the resolution needs it. The other present features are resolved
        /// together with those of the request, as on Karaf.
        ///
        /// @since 1.7
        default boolean isReplaceable(Resource present) {
            return false;
        }

        /// Whether a present resource exports the interface of a running service. The new bundles of a feature then
        /// use it even if the feature lists a newer version, because they would not see the service otherwise.
        ///
        /// @since 1.8
        default boolean hasServiceInterface(Resource present) {
            return false;
        }
    }

    /// A solution.
    ///
    /// @param roots for each requirement of the request, in its order, the resource that meets it
    /// @param install the bundles that are not present and have to be, in a stable order
    /// @param wires which resource is wired to which, for all that were not resolved; also for required services
    /// @param warnings requirements on services that no known bundle declares; they may still be met at run time
    record Resolution(
            List<Resource> roots,
            Map<Resource, BundleRef> install,
            Map<Resource, List<Wire>> wires,
            List<String> warnings) {}

    /// What a component has besides that which is resolved, such as a shell command (`mycelium.command`).
    ///
    /// @param version of its root bundle
    /// @param attributes as text
    record Provided(String component, String version, Map<String, String> attributes) {}

    /// The requirements cannot all be met. The message names each that is missing and who asked for it.
    final class Unresolvable extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean abandoned;

        public Unresolvable(String message) {
            this(message, false);
        }

        /// @param abandoned as [#isAbandoned]
        /// @since 1.7
        public Unresolvable(String message, boolean abandoned) {
            super(message);
            this.abandoned = abandoned;
        }

        /// Whether the search reached its limit or was interrupted, so that a solution may exist.
        ///
        /// @since 1.7
        public boolean isAbandoned() {
            return abandoned;
        }
    }

    List<Source> sources();

    /// Trusts an index from now on, once it was fetched and verified.
    ///
    /// @param publisher id of the key that must have signed it; empty: digests alone are checked
    Source add(URI location, Optional<String> publisher) throws RepositoryException;

    /// Forgets an index. What was installed from it stays.
    void remove(URI location) throws RepositoryException;

    /// Fetches all indexes again. One that fails keeps its last verified content and reports its problem.
    List<Source> refresh();

    /// Bundles whose symbolic name or component name contains the text, newest version first.
    List<BundleRef> search(String text);

    /// The bundles that come with the installed distribution, newest version first. No other source is read.
    default List<BundleRef> bundled() {
        return List.of();
    }

    /// The deltas that lead to a bundle, as signed indexes list them.
    ///
    /// @since 1.5
    default List<BundleDelta> deltas(BundleRef bundle) {
        return List.of();
    }

    /// The component's name that a bundle provides (`mycelium.component`), if it does.
    Optional<String> componentOf(BundleRef bundle);

    /// What the newest versions of all components provide in a namespace by their root bundles, in the order of
    /// the components' names. Read from the indexes each time, so that nothing of it stays in memory.
    ///
    /// @param value of the attribute named like the namespace; empty for any
    List<Provided> provided(String namespace, String value);

    /// Finds bundles that meet the requirements together with what they in turn require. Deterministic: the same
    /// indexes and request give the same answer. Present resources are preferred, then higher versions.
    /// A required service is met by a provider that shares the class of its interface with the consumer.
    /// The search is limited in steps, not in time, and ends when the thread is interrupted.
    Resolution resolve(Request request) throws Unresolvable;

    /// As [#resolve(Request)], and reports every few seconds how far a long search is.
    ///
    /// @since 1.7
    default Resolution resolve(Request request, Consumer<String> progress) throws Unresolvable {
        return resolve(request);
    }

    /// Reads the capabilities and requirements of a bundle, which no index need list. Passed as present in a
    /// [Request], the result is installed only if the resolution needs it.
    default Resource describe(BundleRef bundle, InputStream jar) throws RepositoryException {
        throw new RepositoryException(RepositoryException.Kind.NOT_FOUND, "No index lists " + bundle.id() + ".");
    }
}
