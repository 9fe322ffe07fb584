package network.mycelium.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Files that the release of format 1 wrote; `scripts/fixture-format1` creates them.
///
/// | path | content |
/// |---|---|
/// | `founder`, `birch`, `cedar`, `dead` | homes of the network `meadow`, in which two operators sign a directive |
/// | `shop`, `shop.zip`, `shop.id`, `shop.key` | a repository with `greeter`, the template as `tuner`, and `probe` |
/// | `api`, `help.txt`, `answers.txt` | that release's API bundles, commands and JSON answers |
///
/// Birch is an operator and `dead` is revoked. Cedar has changed its key, and has missed that the founder did.
public final class Format1Fixture {
    private static final String ORIGINAL_ROOT = "/tmp/mycelium-format1/";

    private Format1Fixture() {}

    /// Unpacks all files. The homes know no addresses.
    ///
    /// @return the directory
    public static Path unpack(Path directory) throws IOException {
        try (var zip = new ZipInputStream(Format1Fixture.class.getResourceAsStream("format1.zip"))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                if (!entry.isDirectory()) {
                    Path file = directory.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                    if (file.endsWith("state/sources")) {
                        String root = directory.toUri().getRawPath();
                        Files.writeString(file, Files.readString(file).replace(ORIGINAL_ROOT, root));
                    }
                }
            }
        }
        return directory;
    }

    /// The id of the key that signed `shop`.
    public static String publisher(Path directory) throws IOException {
        return Files.readString(directory.resolve("shop.id")).strip();
    }
}
