package network.mycelium.containers.provider.driver;

import java.util.List;
import network.mycelium.component.Architectures;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.images.Images;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.provider.UnfitException;

/// Refuses a deployment of another architecture, so that the scheduler moves it. Such a deployment reaches a node if
/// an earlier version wrote it, or if the network had nodes of an earlier version then.
final class ArchitectureCheck {
    private ArchitectureCheck() {}

    /// Checks what the deployment records. A VM without a record is of an earlier version, and so for amd64.
    static void require(Deployment deployment) throws UnfitException {
        List<String> usable = deployment.placement().usableArchitectures();
        require(usable.isEmpty() && deployment.machine().isPresent() ? List.of("amd64") : usable);
    }

    /// Checks an image, unless the deployment records its architectures.
    static void require(Deployment deployment, Reference image, Images images) throws UnfitException, ImageFault {
        if (deployment.placement().imageArchitectures().isEmpty()
                && image.digest().isPresent()) {
            require(images.architectures(image));
        }
    }

    private static void require(List<String> usable) throws UnfitException {
        if (!usable.isEmpty() && !usable.contains(Architectures.here())) {
            throw new UnfitException(
                    "It requires the architecture %s, and this node has %s"
                            .formatted(String.join(" or ", usable), Architectures.here()),
                    null);
        }
    }
}
