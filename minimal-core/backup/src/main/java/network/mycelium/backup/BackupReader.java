package network.mycelium.backup;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/// Reads a backup from its beginning to its end, and believes nothing that it says of itself before that.
public final class BackupReader {
    private static final byte[] ZIP = {'P', 'K', 3, 4};
    private static final int MOST_FILES = 200_000;
    private static final int LONGEST_MANIFEST = 64 << 20;

    private final Path file;
    private final Optional<char[]> passphrase;

    /// @param passphrase not asked for if the file is not locked
    public BackupReader(Path file, Optional<char[]> passphrase) {
        this.file = file;
        this.passphrase = passphrase;
    }

    /// Is given each file; what it does not read is passed over.
    interface Taker {
        void take(String path, InputStream content) throws IOException;
    }

    /// Whether a passphrase is needed to read it.
    ///
    /// @throws BackupException if it is no backup
    public static boolean isLocked(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] begin = in.readNBytes(LockedFormat.MAGIC.length);
            if (Arrays.equals(begin, LockedFormat.MAGIC)) {
                return true;
            }
            if (begin.length < ZIP.length || !Arrays.equals(begin, 0, ZIP.length, ZIP, 0, ZIP.length)) {
                throw new BackupException("%s is no backup of a node.".formatted(file));
            }
            return false;
        }
    }

    /// Whether a passphrase decrypts the beginning of a locked backup.
    public static boolean opens(Path file, char[] passphrase) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(LockedFormat.MAGIC.length);
            return new LockedInput(in, passphrase).read() >= 0;
        } catch (BackupException e) {
            return false;
        }
    }

    /// Reads all and checks it.
    ///
    /// @param room bytes that its files may have together
    /// @throws BackupException if it is damaged, cut off, or no backup
    public Manifest check(long room) throws IOException {
        return read(room, (path, content) -> {});
    }

    /// @param taker is given content before the end of the file has told whether it is right
    Manifest read(long room, Taker taker) throws IOException {
        boolean isLocked = isLocked(file);
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file))) {
            if (!isLocked) {
                return read(raw, room, taker);
            }
            raw.skipNBytes(LockedFormat.MAGIC.length);
            return read(
                    new LockedInput(
                            raw,
                            passphrase.orElseThrow(
                                    () -> new BackupException("It is locked, and no passphrase was given."))),
                    room,
                    taker);
        } catch (BackupException e) {
            throw new BackupException("%s cannot be used. %s".formatted(file, e.getMessage()), e);
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw new BackupException("%s is damaged or cut off: take another backup.".formatted(file), e);
        }
    }

    private static Manifest read(InputStream in, long room, Taker taker) throws IOException {
        var zip = new ZipInputStream(in);
        Map<String, Manifest.Part> found = new HashMap<>();
        long left = room;
        for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
            String name = entry.getName();
            if (name.equals(Manifest.NAME)) {
                return end(zip, in, found);
            }
            HomeFile.check(name);
            if (found.containsKey(name) || found.size() == MOST_FILES) {
                throw new BackupException("It has a file twice, or too many: take another backup.");
            }
            var measured = new Measured();
            InputStream content = measured.from(zip, left);
            taker.take(name, content);
            content.transferTo(OutputStream.nullOutputStream());
            Manifest.Part part = measured.part();
            left -= part.bytes();
            found.put(name, part);
        }
        throw new BackupException("It has no list of its files: it is cut off, or no backup of a node.");
    }

    private static Manifest end(ZipInputStream zip, InputStream in, Map<String, Manifest.Part> found)
            throws IOException {
        byte[] text = zip.readNBytes(LONGEST_MANIFEST);
        Manifest manifest = Manifest.parse(new String(text, StandardCharsets.UTF_8));
        if (!manifest.files().equals(found)) {
            throw new BackupException("Its files are not those that it lists: take another backup.");
        }
        if (zip.getNextEntry() != null) {
            throw new BackupException("It has more files than it lists: take another backup.");
        }
        // The last chunk says that nothing is missing.
        in.transferTo(OutputStream.nullOutputStream());
        return manifest;
    }
}
