package network.mycelium.ipfs.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.car.CarReader;
import network.mycelium.libp2p.multiformats.Cid;

/// Stores what is in a CAR.
public final class CarImport {
    private CarImport() {}

    /// @param roots what the file says that it is about
    /// @param blocks how many it had
    /// @param bytes of these
    public record Result(List<Cid> roots, long blocks, long bytes) {}

    /// @param in read to its end; the caller closes it
    public static Result read(InputStream in, BlockSink sink) throws IOException {
        try {
            var car = new CarReader(in);
            long blocks = 0;
            long bytes = 0;
            for (Optional<Block> next; (next = car.next()).isPresent(); blocks++) {
                sink.put(next.get());
                bytes += next.get().data().length;
            }
            return new Result(car.roots(), blocks, bytes);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
