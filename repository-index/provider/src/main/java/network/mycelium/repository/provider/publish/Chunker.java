package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import network.mycelium.files.Sha256;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleRef.Chunk;
import network.mycelium.support.cdc.FastCdc;

/// Cuts a bundle where its content says so (Xia et al., "FastCDC", USENIX ATC 2016): a part that two versions share is
/// cut alike in both, wherever it lies, so only what is new needs to travel.
final class Chunker {
    private static final int USUAL = BundleRef.MAX_CHUNK / FastCdc.SPREAD;
    private static final long[] GEAR =
            new SplittableRandom(0x6d7963656c69756dL).longs(256).toArray();

    private Chunker() {}

    /// @param in is read to its end, a chunk at a time
    static List<Chunk> cut(InputStream in) throws IOException {
        List<Chunk> all = new ArrayList<>();
        var chunks = new FastCdc(in, USUAL, GEAR);
        for (byte[] chunk = chunks.next(); chunk.length > 0; chunk = chunks.next()) {
            all.add(new Chunk(Sha256.of(chunk), chunk.length));
        }
        return List.copyOf(all);
    }
}
