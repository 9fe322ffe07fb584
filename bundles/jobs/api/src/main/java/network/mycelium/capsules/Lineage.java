package network.mycelium.capsules;

import java.util.List;
import network.mycelium.libp2p.multiformats.Cid;
import org.osgi.annotation.versioning.ProviderType;

/// Queries the links between the capsules on this node. No call uses the network. A thread-safe service.
///
/// A `limit` is the most capsules that a call returns. A call throws `IllegalStateException` if its capsules take more
/// than 96 MiB.
@ProviderType
public interface Lineage {
    /// The capsules that one derives from, nearest first, without itself.
    List<Capsule> ancestors(Cid id, int limit);

    /// The capsules that derive from one, nearest first, without itself.
    List<Capsule> descendants(Cid id, int limit);

    /// The results of an action from all jobs and runners, failures included.
    ///
    /// @param action see [Capsules#idOf]
    List<Capsule> results(Cid action, int limit);

    /// The results that have this content as their output, and the versions that have it as their content.
    List<Capsule> producers(Cid content, int limit);

    /// The versions of a name that have no successor, newest first. Several heads are a fork.
    List<Capsule> heads(String name);

    /// The versions of a name, each before its parents.
    List<Capsule> history(String name, int limit);

    /// The names that have versions, in order.
    List<String> names(int limit);
}
