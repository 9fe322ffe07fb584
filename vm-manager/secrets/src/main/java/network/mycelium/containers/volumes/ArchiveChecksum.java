package network.mycelium.containers.volumes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import network.mycelium.files.Sha256;
import network.mycelium.support.crypto.ChunkInput;

/// The SHA-256 of a tar archive, in two pax comments that other programs ignore. The first, before all files, announces
/// the checksum, so that its loss is noticed. The second follows the end marker, and covers all that precedes it.
public final class ArchiveChecksum {
    private static final int BLOCK = 512;
    /// A pax global header with one record.
    private static final int COMMENT = 2 * BLOCK;

    private static final int CHUNK = 64 << 10;
    private static final String SUM = "mycelium-sha256:";
    private static final byte[] ANNOUNCEMENT = comment("mycelium-checksum-follows");

    private ArchiveChecksum() {}

    private static byte[] comment(String text) {
        String body = " comment=" + text + "\n";
        // The length counts its own two digits.
        String record = (body.length() + 2) + body;
        ByteBuffer blocks = ByteBuffer.allocate(COMMENT)
                .put(0, ascii("pax_global_header"))
                .put(100, ascii("0000644\0" + "0000000\0".repeat(2)))
                .put(124, ascii("%011o\0%011o\0".formatted(record.length(), 0)))
                .put(148, ascii(" ".repeat(8) + "g"))
                .put(257, ascii("ustar\0" + "00"));
        int sum = 0;
        for (byte each : blocks.array()) {
            sum += each;
        }
        return blocks.put(148, ascii("%06o\0".formatted(sum)))
                .put(BLOCK, ascii(record))
                .array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(ISO_8859_1);
    }

    /// The same archive with its checksum.
    public static InputStream added(InputStream tar) {
        return new Adding(tar);
    }

    /// The archive up to its checksum. Reading fails, rather than ends, if that is wrong or lost. An archive that never
    /// had one passes unchanged.
    static InputStream verified(InputStream archive) {
        return new Verifying(archive);
    }

    private static final class Adding extends ChunkInput {
        private final InputStream tar;
        private final MessageDigest digest = Sha256.start();
        private boolean begun;
        private boolean ended;

        Adding(InputStream tar) {
            this.tar = tar;
        }

        @Override
        protected byte[] next() throws IOException {
            if (ended) {
                return null;
            }
            byte[] chunk = begun ? tar.readNBytes(CHUNK) : ANNOUNCEMENT;
            begun = true;
            ended = chunk.length == 0;
            digest.update(chunk);
            return ended ? comment(SUM + Sha256.finish(digest)) : chunk;
        }

        @Override
        public void close() throws IOException {
            tar.close();
        }
    }

    private static final class Verifying extends ChunkInput {
        private final InputStream archive;
        private final MessageDigest digest = Sha256.start();
        /// The last bytes that were read, which may be the checksum; null before the first.
        private byte[] tail;

        private boolean isAnnounced;
        private boolean ended;

        Verifying(InputStream archive) {
            this.archive = archive;
        }

        @Override
        protected byte[] next() throws IOException {
            if (ended) {
                return null;
            }
            if (tail == null) {
                tail = archive.readNBytes(COMMENT);
                isAnnounced = Arrays.equals(tail, ANNOUNCEMENT);
            }
            byte[] window = Arrays.copyOf(tail, tail.length + CHUNK);
            int count = archive.readNBytes(window, tail.length, CHUNK);
            if (count == 0) {
                byte[] rest = last();
                ended = true;
                return rest;
            }
            tail = Arrays.copyOfRange(window, count, count + tail.length);
            digest.update(window, 0, count);
            return Arrays.copyOf(window, count);
        }

        private byte[] last() throws IOException {
            if (Arrays.equals(tail, comment(SUM + Sha256.finish(digest)))) {
                return null;
            }
            if (new String(tail, ISO_8859_1).contains(" comment=" + SUM)) {
                throw new IOException("the archive is damaged: its checksum does not match");
            }
            if (isAnnounced) {
                throw new IOException("the archive is truncated or was edited: its checksum is missing");
            }
            return tail;
        }

        @Override
        public void close() throws IOException {
            archive.close();
        }
    }
}
