package network.mycelium.containers.provider.volume;

import java.util.List;
import network.mycelium.containers.runtime.spec.Mount;

/// The volumes of one container, until it has ended and this is closed.
public interface Held extends AutoCloseable {
    List<Mount> mounts();

    /// May take long: what belongs to the network is given back to it. Never throws; what fails is in the log.
    @Override
    void close();
}
