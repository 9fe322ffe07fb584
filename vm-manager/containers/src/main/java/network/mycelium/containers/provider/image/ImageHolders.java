package network.mycelium.containers.provider.image;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.component.Director;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.provider.Engine;

/// Asks other nodes whether they have an image.
public record ImageHolders(Engine engine, Director director) {
    private static final Duration POLL = Duration.ofMillis(500);

    static Reference reference(String image) {
        return Reference.parse(image);
    }

    /// Whether another live member could store images.
    boolean hasOtherNodes() {
        return director.liveNodes().stream()
                .anyMatch(node -> node.maintenance().isEmpty()
                        && !node.peer().equals(engine.node())
                        && engine.runsComponents(node.peer()));
    }

    /// Whether each of these blobs is on another node.
    boolean isElsewhere(List<Descriptor> blobs) {
        return blobs.stream().allMatch(engine.members()::has);
    }

    /// Waits until an image of this node is on another one too.
    ///
    /// @return false if it is not after the timeout; true at once if there is no other node
    public boolean awaitCopy(String image, Duration timeout) throws IOException, InterruptedException {
        List<Descriptor> blobs = engine.images().copies().stored(reference(image));
        long until = System.nanoTime() + timeout.toNanos();
        while (hasOtherNodes() && !isElsewhere(blobs)) {
            if (System.nanoTime() - until >= 0) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }
}
