package network.mycelium.containers.provider.machine;

import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.machines.disk.BlockDevice;
import network.mycelium.containers.provider.machine.DiskOwnership.Claim;
import network.mycelium.containers.runtime.spec.Builder;

/// A VM that is about to run here.
///
/// @param token the fencing token at its start, greater than that of any earlier run
/// @param shape what its container is beside that
/// @param replicated its disks by their sources, if they are replicated volumes
public record WantedVm(
        Deployment deployment,
        LongSupplier token,
        Consumer<Builder> shape,
        Admission admission,
        Map<String, BlockDevice> replicated) {
    /// Puts the firewall rules of a VM in force, just before it is connected.
    public interface Admission {
        void require() throws IOException;
    }

    /// With disks on this node.
    public WantedVm(Deployment deployment, LongSupplier token, Consumer<Builder> shape, Admission admission) {
        this(deployment, token, shape, admission, Map.of());
    }

    Claim claim() {
        return new Claim(
                deployment.instance(),
                MachineEngine.name(deployment),
                deployment.image(),
                deployment.machine().orElseThrow().assigned().diskOrder());
    }

    Map<String, Long> dataDisks() {
        return deployment.machine().orElseThrow().hardware().dataDisks().stream()
                .collect(Collectors.toMap(disk -> disk.name(), disk -> (long) disk.sizeGiB() << 30));
    }

    long diskBytes() {
        return (long) deployment.machine().orElseThrow().diskGiB() << 30;
    }
}
