package network.mycelium.containers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;
import network.mycelium.node.login.LoginPlace.Screen;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/// The replica of a deployment on one node. Each call asks that node, and an interrupt ends it. Thread-safe.
///
/// Another node requires that this node has standard access, and full access for `exec`, `attach` and `forward`, which
/// it records in its audit log. A refusal is an [IOException], as is a node that is unreachable or has no such replica.
@ProviderType
public interface ReplicaHandle {
    /// The caller's terminal.
    @ConsumerType
    interface Terminal {
        /// Its type and initial size.
        Screen screen();

        /// Registers the receiver of each later size.
        void onResize(Consumer<Screen> receiver);
    }

    /// The replica's name, such as `web-2`.
    String name();

    /// The peer ID of its node.
    String node();

    /// Its state and last exit code. A replica that has completed keeps them until its deployment is removed.
    TaskStatus status() throws IOException, InterruptedException;

    /// The resources that it uses now.
    ResourceUsage usage() throws IOException, InterruptedException;

    /// Writes its log. A log that is followed ends when the replica completes or leaves its node.
    void logs(LogOptions options, OutputStream out) throws IOException, InterruptedException;

    /// Runs a command in the replica and waits for it.
    ///
    /// @param command the program and its arguments
    /// @return the exit code
    int exec(List<String> command, InputStream in, OutputStream out, OutputStream error)
            throws IOException, InterruptedException;

    /// Runs a command on a terminal, which merges its output and its errors.
    ///
    /// @return the exit code
    int exec(List<String> command, InputStream in, OutputStream out, Terminal terminal)
            throws IOException, InterruptedException;

    /// Attaches to the input and output of its program, until that exits. The deployment must have `input`. The end of
    /// `in` does not close the program's input.
    void attach(InputStream in, OutputStream out) throws IOException, InterruptedException;

    /// Connects to a TCP port on the replica's loopback interface, whatever its `access`, and copies both directions
    /// until the replica closes the connection. The end of `in` closes the sending direction.
    ///
    /// @param port 1 to 65535
    void forward(int port, InputStream in, OutputStream out) throws IOException, InterruptedException;

    /// Replaces its containers by new ones, and returns before these start. It kills the container of a job, which
    /// counts as a failure. Another node requires full access.
    ///
    /// @since 1.1
    void restart() throws IOException, InterruptedException;
}
