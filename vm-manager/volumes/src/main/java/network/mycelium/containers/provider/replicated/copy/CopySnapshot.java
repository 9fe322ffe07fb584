package network.mycelium.containers.provider.replicated.copy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.BitSet;

/// The image of a copy at one moment, while it is saved to a file. Its failure does not fail the volume's writes. The
/// lock of the [CopyFile] guards it.
final class CopySnapshot {
    final int extents;
    private final CopyFile source;
    private final RandomAccessFile file;
    private final BitSet saved = new BitSet();
    private final byte[] buffer = new byte[CopyFile.EXTENT];
    volatile IOException failure;

    CopySnapshot(CopyFile source, RandomAccessFile file) throws IOException {
        this.source = source;
        this.file = file;
        this.extents = (int) (source.bytes() / CopyFile.EXTENT);
        file.setLength(source.bytes());
    }

    /// Saves an extent, unless it has been saved.
    void save(int extent) {
        if (failure != null || extent >= extents || saved.get(extent)) {
            return;
        }
        long offset = (long) extent * CopyFile.EXTENT;
        try {
            if (source.nextData(offset) < offset + CopyFile.EXTENT) {
                source.read(offset, ByteBuffer.wrap(buffer));
                source.verify(extent, ChecksumFile.of(buffer));
                file.seek(offset);
                file.write(buffer);
            }
            saved.set(extent);
        } catch (IOException e) {
            failure = e;
        }
    }
}
