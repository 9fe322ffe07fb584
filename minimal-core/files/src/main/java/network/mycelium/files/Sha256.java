package network.mycelium.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// SHA-256, which every Java has, as 64 lower-case hexadecimal digits.
public final class Sha256 {
    private static final int BUFFER = 64 << 10;

    private Sha256() {}

    public static String of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    public static String of(byte[] bytes, int offset, int length) {
        var digest = start();
        digest.update(bytes, offset, length);
        return finish(digest);
    }

    /// Of a file of any size; it is not held in memory.
    public static String of(Path file) throws IOException {
        var digest = start();
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
        }
        return finish(digest);
    }

    /// Of a range of a file, or of the part of that range which exists. The channel's position does not change.
    public static String of(FileChannel file, long offset, long length) throws IOException {
        var digest = start();
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER, length));
        for (long done = 0; done < length; ) {
            int n = file.read(buffer.clear().limit((int) Math.min(BUFFER, length - done)), offset + done);
            if (n < 0) {
                break;
            }
            digest.update(buffer.flip());
            done += n;
        }
        return finish(digest);
    }

    /// The 32 bytes themselves.
    public static byte[] bytes(byte[] content) {
        return start().digest(content);
    }

    /// A digest to be fed piece by piece.
    public static MessageDigest start() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }

    public static String finish(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
