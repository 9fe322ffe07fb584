package network.mycelium.node.command;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// What commands need and what comes a moment after its bundle, such as the place of a node in its network: a
/// service, there as long as its bundle. A shell waits for it until ten seconds after all bundles have started, and
/// longer on a node that is short of CPU time. Later it is missing for another reason, and the command is refused with
/// that.
@ConsumerType
public interface Readiness {
    /// Whether a command needs it. Also asked about names that no bundle brings, or not yet.
    boolean isNeededBy(String scope, String command);

    /// Whether it is there. It must not block.
    boolean isReady();

    /// Why it is not there, and what to do, in whole sentences.
    String problem();

    /// Explains a [ServiceMissingException] whose own message would name the wrong cause on this node.
    ///
    /// @return whole sentences; empty to keep the exception's message
    default Optional<String> whyMissing() {
        return Optional.empty();
    }
}
