package network.mycelium.containers.images;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.containers.images.store.Pin;

/// Unpacked layers, whose directories remain until this is closed. Thread-safe.
public final class Unpacked implements AutoCloseable {
    private final List<Path> layers;
    private final Pin pin;

    Unpacked(List<Path> layers, Pin pin) {
        this.layers = List.copyOf(layers);
        this.pin = pin;
    }

    /// To be stacked by overlayfs as `lowerdir`, which wants them the other way round. Nobody may write there.
    ///
    /// @return lowest first
    public List<Path> layers() {
        return layers;
    }

    /// From now on they may be removed when there is no room. May be called more than once.
    @Override
    public void close() {
        pin.close();
    }
}
