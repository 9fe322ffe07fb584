package network.mycelium.mycorrhiza.market;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// Runs other members' [jobs][Job] of one kind in capacity that this node shares. Register it as a service. The node's
/// offer lists the kind while the service is registered, and unregistering it interrupts its jobs.
///
/// The executor runs with the node's rights, and any member with standard access chooses its input. The market reserves
/// the grant's amounts; the executor keeps its job within them.
@ConsumerType
public interface GrantExecutor {
    /// The [Job#kind] that it runs. It does not change.
    String kind();

    /// Runs a job on a virtual thread of its own. The grant ends when this method returns or throws. If the grant ends
    /// first, the thread is interrupted.
    ///
    /// @param gpus the device paths of the grant's GPUs
    /// @return the result for the requester, at most [Job#MAX_BYTES] in UTF-8
    /// @throws Exception fails the request with the exception's message
    String run(Grant grant, Job job, List<String> gpus) throws Exception;
}
