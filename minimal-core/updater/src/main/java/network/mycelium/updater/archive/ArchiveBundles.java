package network.mycelium.updater.archive;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.tar.TarEntry;
import network.mycelium.tar.TarException;
import network.mycelium.tar.TarReader;
import network.mycelium.updater.slot.Distribution;

/// Writes the bundles by which a distribution travels. The component `distribution` only names a version. An archive
/// is larger than a bundle may be, so it is split into parts, which nodes download and never install.
public final class ArchiveBundles {
    public static final String COMPONENT = "distribution";
    /// The platform of the archive without a Java runtime.
    public static final String ANY = "any";

    static final String SIGNATURE_ENTRY = "signature";
    static final String DATA_ENTRY = "data";

    private static final String NAME = "network.mycelium.distribution";
    private static final long PART_BYTES = 32L << 20;
    private static final String VERSION = "(0|[1-9][0-9]{0,8})(\\.(0|[1-9][0-9]{0,8})){2}(\\.[A-Za-z0-9_-]+)?";

    /// What an archive contains.
    public record Release(String version, String platform) {}

    private ArchiveBundles() {}

    /// What the names of a version's parts begin with. With the version in their names, parts get no deltas, which
    /// would save nothing for compressed data.
    static String prefix(String version) {
        return NAME + "." + version.replace('.', '_') + ".";
    }

    /// Reads the version from the archive, and the platform from the name of its top directory.
    public static Release identify(SignedArchive archive) throws IOException {
        try (InputStream file = archive.content().open();
                var in = new BufferedInputStream(new GZIPInputStream(file))) {
            var tar = new TarReader(in);
            for (TarEntry entry; (entry = tar.next()) != null; ) {
                String[] name = entry.name().split("/", 2);
                if (name.length == 2 && name[1].equals(Distribution.VERSION_FILE)) {
                    return release(new String(tar.content().readNBytes(100), StandardCharsets.UTF_8).strip(), name[0]);
                }
            }
            throw new RefusedArchiveException("it has no file %s".formatted(Distribution.VERSION_FILE));
        } catch (TarException | ZipException | EOFException e) {
            throw new RefusedArchiveException("it is not a .tgz file of `mycelium dist`", e);
        }
    }

    private static Release release(String version, String top) throws RefusedArchiveException {
        if (!version.matches(VERSION)) {
            throw new RefusedArchiveException(
                    "its version \"%s\" is invalid: expected a form such as 1.2.3".formatted(version));
        }
        Matcher name = Pattern.compile("mycelium-" + Pattern.quote(version) + "(?:-([a-z0-9_-]+))?")
                .matcher(top);
        if (!name.matches()) {
            throw new RefusedArchiveException(
                    "its top directory is %s: expected mycelium-%s-PLATFORM".formatted(top, version));
        }
        return new Release(version, name.group(1) == null ? ANY : name.group(1));
    }

    /// Writes the component for a version.
    public static Path writeComponent(String version, Path directory) throws IOException {
        // A singleton, so that a node is never asked to run two versions.
        Manifest manifest = manifest(NAME + ";singleton:=true", version);
        manifest.getMainAttributes()
                .putValue(
                        "Provide-Capability",
                        "mycelium.component;mycelium.component=\"%s\";version:Version=\"%s\""
                                .formatted(COMPONENT, version));
        manifest.getMainAttributes()
                .putValue("Require-Capability", "mycelium.component;filter:=\"(mycelium.component=updater)\"");
        return write(directory.resolve("distribution-%s.jar".formatted(version)), manifest, _ -> {});
    }

    public static List<Path> writeParts(SignedArchive archive, Release release, Path directory) throws IOException {
        return writeParts(archive, release, directory, PART_BYTES);
    }

    static List<Path> writeParts(SignedArchive archive, Release release, Path directory, long partBytes)
            throws IOException {
        List<Path> parts = new ArrayList<>();
        try (InputStream in = archive.content().open()) {
            for (long done = 0; done < archive.size(); done += partBytes) {
                String part = "%s.part%d".formatted(release.platform(), parts.size() + 1);
                long size = Math.min(partBytes, archive.size() - done);
                Path file = directory.resolve("distribution-%s-%s.jar".formatted(release.version(), part));
                parts.add(write(file, manifest(prefix(release.version()) + part, release.version()), zip -> {
                    zip.putNextEntry(entry(SIGNATURE_ENTRY));
                    zip.write(archive.signature());
                    zip.putNextEntry(entry(DATA_ENTRY));
                    copy(in, size, zip);
                }));
            }
        }
        return parts;
    }

    private static void copy(InputStream in, long size, ZipOutputStream zip) throws IOException {
        for (long left = size; left > 0; ) {
            byte[] piece = in.readNBytes((int) Math.min(left, 32 << 10));
            if (piece.length == 0) {
                throw new EOFException("the archive changed while it was read");
            }
            zip.write(piece);
            left -= piece.length;
        }
    }

    private interface Entries {
        void writeTo(ZipOutputStream zip) throws IOException;
    }

    private static Path write(Path file, Manifest manifest, Entries entries) throws IOException {
        AtomicFiles.write(file, out -> {
            // Not closed, because the file is still to be synced.
            var zip = new ZipOutputStream(new BufferedOutputStream(out));
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(entry(JarFile.MANIFEST_NAME));
            manifest.write(zip);
            entries.writeTo(zip);
            zip.finish();
            zip.flush();
        });
        return file;
    }

    /// With a fixed time, so that the same archive gives the same bundles.
    private static ZipEntry entry(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        return entry;
    }

    private static Manifest manifest(String name, String version) {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-ManifestVersion", "2");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", name);
        manifest.getMainAttributes().putValue("Bundle-Version", version);
        manifest.getMainAttributes().putValue("Bundle-License", "MIT");
        return manifest;
    }
}
