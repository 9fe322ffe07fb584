package network.mycelium.component.state;

import java.time.Instant;

/// A volume or disk on one node.
///
/// @param key the instance that it belongs to, as `COMPONENT/INSTANCE`
/// @param kind for people, such as `volume` or `disk`
/// @param name unique among the copies of this kind on the node. A host path, which begins with `/`, is listed
///     once for each instance that has used it
/// @param bytes disk space that it takes
/// @param capacity bytes that it can hold; 0 if it has no limit
/// @param modified when it was last written
/// @param use what the component does with it
public record StateCopy(String key, String kind, String name, long bytes, long capacity, Instant modified, Use use) {
    /// What a component does with a copy.
    public enum Use {
        /// The instance runs from it while this node is the owner.
        PRIMARY,
        /// It was set aside, or is incomplete. No instance runs from it.
        RETAINED,
        /// It is the working copy of data that the network stores elsewhere. It pins nothing.
        CACHE,
        /// It is one of several that the component replicates, and has all data. A fenced instance runs only on nodes
        /// that have such a copy.
        ///
        /// @since 1.2
        IN_SYNC,
        /// It is one of several that the component replicates, and lacks data.
        ///
        /// @since 1.2
        OUT_OF_SYNC
    }
}
