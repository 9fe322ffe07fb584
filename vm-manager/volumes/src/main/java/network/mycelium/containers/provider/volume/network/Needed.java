package network.mycelium.containers.provider.volume.network;

import java.io.IOException;
import java.util.function.Supplier;

/// A service that volumes of the network take, and that comes and goes while containers run.
@FunctionalInterface
public interface Needed<T> {
    /// @throws IOException if it is not there, with what to do
    T get() throws IOException;

    /// @param service null while it is not there
    static <T> Needed<T> by(String volume, Supplier<T> service) {
        return () -> {
            T there = service.get();
            if (there == null) {
                throw new IOException(
                        "The network volume %s requires the components ipfs and spores on each node that runs it"
                                .formatted(volume));
            }
            return there;
        };
    }
}
