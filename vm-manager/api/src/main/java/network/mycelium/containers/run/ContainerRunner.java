package network.mycelium.containers.run;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/// Runs a container once, without a network and with an empty standard input. The container ends with the node's
/// process, and leaves no files on the host. The caller reserves its capacity and checks who may run it.
///
/// A service of the component `containers`. Thread-safe: each call blocks its own thread.
@ProviderType
public interface ContainerRunner {
    /// Looks up what a reference means now, and downloads the image, so that other members get it from this node. This
    /// also works on a node that cannot run containers.
    ///
    /// @return the reference with its digest
    /// @throws IllegalArgumentException if the reference is invalid
    /// @throws IOException if the image is unavailable, or this node's policy refuses it
    String resolve(String image) throws IOException, InterruptedException;

    /// The architectures of the nodes that can run an image, such as `amd64` and `arm64`.
    ///
    /// @param image a reference with its digest
    /// @throws IllegalArgumentException if the reference is invalid
    /// @throws IOException if the image is unavailable
    Set<String> architectures(String image) throws IOException, InterruptedException;

    /// Runs a container until its first process exits or it exceeds a limit. The calling thread writes the output to
    /// the two streams as it appears, and closes neither.
    ///
    /// @throws IllegalArgumentException if no node could start the container, as when its program is missing
    /// @throws IOException if the image is unavailable, or this node or a stream failed
    /// @throws InterruptedException if the thread was interrupted; the container has then been removed
    ContainerExit run(ContainerRun run, OutputStream standardOutput, OutputStream standardError)
            throws IOException, InterruptedException;
}
