package network.mycelium.repository.provider.compat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import network.mycelium.repository.provider.index.SignedIndex;

/// Reads indexes of format 1, whose signature is in `index.xml.sig`. The signature becomes the last line of the index
/// in memory, so that everything else handles one file, as for a current index. See [SignedIndex].
public final class DetachedSignature {
    public static final String SUFFIX = ".sig";

    private static final int MAX_BYTES = 4 << 10;

    /// Opens the signature file.
    public interface Source {
        /// @throws NoSuchFileException if there is none
        InputStream open() throws IOException;
    }

    private DetachedSignature() {}

    /// An index file, with the signature from the file beside it if it has none of its own.
    public static byte[] read(Path index) throws IOException {
        return attach(Files.readAllBytes(index), () -> Files.newInputStream(fileOf(index)));
    }

    public static Path fileOf(Path index) {
        return index.resolveSibling(index.getFileName() + SUFFIX);
    }

    /// @return the index unchanged if it has a signature already, or if there is no readable one for it
    public static byte[] attach(byte[] index, Source source) throws IOException {
        if (SignedIndex.parse(index).signature().length > 0) {
            return index;
        }
        byte[] signature;
        try (InputStream in = source.open()) {
            signature =
                    Base64.getDecoder().decode(new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip());
        } catch (NoSuchFileException | IllegalArgumentException e) {
            // The caller refuses the index as unsigned.
            return index;
        }
        var out = new ByteArrayOutputStream();
        out.writeBytes(index);
        out.writeBytes("\n<!-- mycelium-index-v1 never %s -->\n"
                .formatted(Base64.getEncoder().encodeToString(signature))
                .getBytes(StandardCharsets.US_ASCII));
        return out.toByteArray();
    }
}
