package network.mycelium.node.command;

import java.time.Duration;
import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Gives commands in the name of callers who reach this node by another way than its shells, such as HTTP. Each is
/// checked, recorded and cancelled as there, and answers the same JSON. What is for the node's own shell only is
/// refused, and what uses its key unless the caller [may sign][Caller#signs]. A service; thread-safe.
@ProviderType
public interface CommandRunner {
    /// Who gives a command.
    ///
    /// @param name for people; another may have the same
    /// @param key by what the caller is known for certain, for the record
    /// @param signs whether its operator lets this caller give commands that use the node's key
    record Caller(String name, String key, Access access, boolean signs) {
        /// One that may not sign.
        public Caller(String name, String key, Access access) {
            this(name, key, access, false);
        }
    }

    /// What a command may take.
    ///
    /// @param time until it is cancelled; one that does not heed that is left alone a few seconds later
    /// @param bytes of output, in UTF-8; one that writes more is cancelled
    record Limits(Duration time, int bytes) {}

    /// How a command ended.
    enum End {
        /// By itself: [Answer#exit] tells whether it succeeded.
        BY_ITSELF,
        /// Cancelled: its time was over, or its caller interrupted.
        OUT_OF_TIME,
        /// Cancelled: it wrote too much.
        TOO_LARGE
    }

    /// What a command answered.
    ///
    /// @param exit 0; or [UsageException#EXIT] if the words cannot be understood, else 1 if it failed
    /// @param output what it wrote: JSON, unless it is one that prints by itself
    /// @param error what was wrong, as [Json#error] writes it; empty if nothing was
    record Answer(End end, int exit, String output, String error) {}

    /// The commands that there are now, each once, in the order of their scopes.
    List<CommandList> commands();

    /// Runs a command to its end. If the waiting thread is interrupted the command is cancelled, and the thread stays
    /// interrupted.
    ///
    /// @param words scope, name and arguments; taken literally, and `--json` is added
    Answer run(List<String> words, Caller caller, Limits limits);
}
