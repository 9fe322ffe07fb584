package network.mycelium.node.command;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/// Puts on record what is done to this node by commands, beside its log. A shell tells all that are services; what
/// comes from elsewhere is not done if it cannot be put on record.
@ConsumerType
public interface CommandRecorder {
    /// Whether it knows where to put what it is told. While a node starts, its shell waits for it as for a [Readiness].
    boolean isReady();

    /// @param caller the name of who gave the command, for people
    /// @param key by what the caller is known for certain
    /// @param command as it was given, without secrets
    /// @param outcome `begun`, `done`, or why it was not
    /// @throws IOException if it cannot be kept
    void note(String caller, String key, String command, String outcome) throws IOException;
}
