package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.fence.Fence;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.resources.ResourcesException;

/// What a deployment takes of its node and of the network before it runs. Thread-safe.
record Claims(Resources resources, Fencing fencing) {
    private static final String GPU = "gpu";

    /// @throws UnfitException if there is no room, with both numbers
    void reserve(Deployment deployment, CleanupStack ends) throws UnfitException {
        Map<Resource, Long> amounts = new EnumMap<>(Resource.class);
        if (deployment.requests().memoryMiB() > 0) {
            amounts.put(Resource.MEMORY, deployment.requests().memoryMiB() << 20);
        }
        long thousandths = Math.round(deployment.requests().processors() * 1000);
        if (thousandths > 0) {
            amounts.put(Resource.PROCESSORS, thousandths);
        }
        long gpus = deployment.resources().devices().stream()
                .filter(device -> device.startsWith(GPU))
                .count();
        if (gpus > 0) {
            amounts.put(Resource.GPUS, gpus);
        }
        if (amounts.isEmpty()) {
            return;
        }
        try {
            ends.add(resources.reserve("container " + deployment.instance(), amounts));
        } catch (ResourcesException e) {
            throw new UnfitException(e.getMessage(), e);
        }
    }

    /// What runs once stops with its fence, even if this process does not live to see it. Empty for all else.
    Optional<Fence> fence(Deployment deployment) throws IOException {
        if (!deployment.singleton()) {
            return Optional.empty();
        }
        return Optional.of(fencing.held(Fencing.COMPONENT + "containers/" + deployment.instance())
                .orElseThrow(
                        () -> new IOException("%s is a singleton, and this node does not hold its fencing lease: %s"
                                .formatted(deployment.instance(), fencing.problem()))));
    }

    /// Where the end of its fence stands, for processes that outlive this one.
    Optional<Path> fenceFile(Deployment deployment) throws IOException {
        Optional<Fence> fence = fence(deployment);
        return fence.isEmpty()
                ? Optional.empty()
                : Optional.of(fence.get()
                        .file()
                        .orElseThrow(() -> new IOException(
                                "The fencing lease of %s has no expiry file".formatted(deployment.instance()))));
    }
}
