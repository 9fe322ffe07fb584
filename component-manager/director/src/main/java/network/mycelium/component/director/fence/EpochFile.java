package network.mycelium.component.director.fence;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import network.mycelium.files.AtomicFiles;

/// The greatest epoch that this node has seen, on the disk in two copies: to begin again from nothing would give tokens
/// that were given before. Thread-safe.
final class EpochFile {
    private static final Logger LOG = System.getLogger(EpochFile.class.getName());
    private static final Pattern LINE = Pattern.compile("(epoch ([0-9]{1,7}) (held|own|free)) ([0-9a-f]{8})\n");

    /// More epochs than begin between two backups: a node begins one at a start at most.
    private static final long SINCE_BACKUP = 1000;

    /// Whose the fences of an epoch are.
    enum Use {
        /// An authority's, if there were any.
        FREE,
        /// This node's own; it holds none.
        OWN,
        /// This node's own, which it holds.
        HELD
    }

    record Content(long epoch, Use use) {
        /// The least epoch of which an authority's token is greater than all that this node has seen.
        long next() {
            return use == Use.FREE ? epoch : epoch + 1;
        }

        private String text() {
            return "epoch %d %s".formatted(epoch, use.name().toLowerCase(Locale.ROOT));
        }
    }

    private final Path first;
    private final Path second;
    /// Guarded by this; null until it was read.
    private Content known;

    EpochFile(Path folder) {
        this.first = folder.resolve("fences");
        this.second = folder.resolve("fences.copy");
    }

    /// @throws IOException if neither copy can be read: nothing is known then
    synchronized Content read() throws IOException {
        if (known == null) {
            boolean isNew = Files.notExists(first) && Files.notExists(second);
            known = isNew
                    ? new Content(0, Use.FREE)
                    : Stream.of(first, second)
                            .flatMap(file -> read(file).stream())
                            // The first one is written first.
                            .max(Comparator.comparingLong(Content::epoch).thenComparing(Content::use))
                            .orElseThrow(() -> new IOException(
                                    "both %s and %s are damaged, and an older copy does not know the last token: make whatever remembers tokens forget them, then remove both"
                                            .formatted(first, second.getFileName())));
        }
        return known;
    }

    private static Optional<Content> read(Path file) {
        try {
            Matcher line = LINE.matcher(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            if (line.matches() && crc(line.group(1)).equals(line.group(4))) {
                return Optional.of(new Content(
                        Long.parseLong(line.group(2)), Use.valueOf(line.group(3).toUpperCase(Locale.ROOT))));
            }
            LOG.log(Level.WARNING, "{0} is damaged; the other copy is used", file);
        } catch (NoSuchFileException e) {
            LOG.log(Level.INFO, "{0} is missing; the other copy is used", file);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0} cannot be read; the other copy is used: {1}", file, e);
        }
        return Optional.empty();
    }

    /// What a node begins with that comes back from a backup: it does not know which epochs began since.
    byte[] afterRestore() throws IOException {
        return line(new Content(read().next() + SINCE_BACKUP, Use.FREE)).getBytes(StandardCharsets.US_ASCII);
    }

    private static String line(Content content) {
        return "%s %s\n".formatted(content.text(), crc(content.text()));
    }

    /// On the disk when it returns, if it differs from what was there.
    synchronized void write(Content next) throws IOException {
        if (next.equals(read())) {
            return;
        }
        AtomicFiles.createFolders(first.getParent());
        String line = line(next);
        AtomicFiles.write(first, line);
        AtomicFiles.write(second, line);
        known = next;
    }

    private static String crc(String text) {
        var crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
