package network.mycelium.capsules.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.function.Supplier;
import org.osgi.annotation.versioning.ConsumerType;

/// Runs one kind of program in isolation. A bundle registers it as a service with the property [#KIND]. The caller
/// reserves the capacity that a request's limits name. Thread-safe: each call blocks its own thread.
@ConsumerType
public interface JobRunner {
    /// The service property whose value is [#kind()].
    String KIND = "mycelium.job.kind";

    /// The [Program#kind()] that this runner accepts.
    String kind();

    /// Whether equal requests give the same exit code, output, files and fuel on every node. [RunResult#reproducible()]
    /// names the exceptions.
    boolean reproducible();

    /// Checks a program without running it.
    ///
    /// @return the program in a form that cannot change: an image with its digest, or the same file
    /// @throws ProgramException if no node could run the program
    /// @throws IOException if this node could not check it
    Program check(Program program) throws ProgramException, IOException, InterruptedException;

    /// The architectures of the nodes that can run a container image, such as `arm64`; empty if any node can.
    ///
    /// @param program as [#check] returned it
    /// @throws ProgramException if no node could run the program
    /// @throws IOException if this node could not read it
    default Set<String> architectures(Program program) throws ProgramException, IOException, InterruptedException {
        return Set.of();
    }

    /// Runs a program until it ends or reaches a limit. The program has no network and an empty standard input. The
    /// runner writes the program's output to the two streams as it appears, and closes neither.
    ///
    /// @throws ProgramException if no node could run the request
    /// @throws IOException if this node or a stream failed; another attempt may succeed
    /// @throws InterruptedException if the thread was interrupted; the program has then been stopped
    RunResult run(RunRequest request, OutputStream standardOutput, OutputStream standardError)
            throws ProgramException, IOException, InterruptedException;

    /// Runs a program for another member. A runner whose processes take more than a request's limits overrides this,
    /// and keeps all processes of such runs together within the shared capacity.
    ///
    /// @param shared its present value; the runner may read it for as long as it has such a process
    default RunResult runShared(
            RunRequest request,
            Supplier<SharedCapacity> shared,
            OutputStream standardOutput,
            OutputStream standardError)
            throws ProgramException, IOException, InterruptedException {
        return run(request, standardOutput, standardError);
    }
}
