package network.mycelium.updater.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import network.mycelium.repository.BundleStore.Content;

/// The bytes of an archive, read from its parts one after the other.
final class PartsInput extends InputStream {
    private final Iterator<Content> parts;
    private InputStream part = InputStream.nullInputStream();

    PartsInput(List<Content> parts) {
        this.parts = parts.iterator();
    }

    /// Opens one entry of a part.
    static InputStream entry(Content part, String name) throws IOException {
        var zip = new ZipInputStream(new BufferedInputStream(part.open(), 64 << 10));
        try {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                if (entry.getName().equals(name)) {
                    return zip;
                }
            }
            throw new RefusedArchiveException("a part of the archive has no entry `%s`".formatted(name));
        } catch (IOException e) {
            zip.close();
            throw e;
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int n;
        while ((n = part.read(buffer, offset, length)) < 0 && parts.hasNext()) {
            part.close();
            part = entry(parts.next(), ArchiveBundles.DATA_ENTRY);
        }
        return n;
    }

    @Override
    public void close() throws IOException {
        part.close();
    }
}
