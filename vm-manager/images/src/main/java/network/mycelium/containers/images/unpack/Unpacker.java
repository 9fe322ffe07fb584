package network.mycelium.containers.images.unpack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipException;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.tar.TarEntry;
import network.mycelium.tar.TarException;
import network.mycelium.tar.TarReader;

/// Unpacks one layer into a `lowerdir` for overlayfs, and records deletions as overlayfs whiteouts. It retains file
/// owners if this process runs as root. Use one thread per layer.
public final class Unpacker {
    private static final String HIDES = ".wh.";
    private static final String HIDES_ALL = ".wh..wh..opq";
    /// Of a file system; each file takes whole ones.
    private static final int PAGE = 4096;
    private static final long MAX_TRAILER = 64L << 20;
    private static final int SETS_IDS = 06000;
    /// What the old field of an archive can hold, in the year 2242.
    private static final long MAX_TIME = (1L << 33) - 1;

    private final UnpackRules rules;
    private final Room room;
    private final Tree tree;
    private final boolean root;
    private final byte[] buffer = new byte[1 << 16];
    private int entries;

    /// What became of a layer.
    ///
    /// @param digest of the archive when it is not packed
    /// @param bytes that it takes on the disk, about
    /// @param opaque whether nothing of the layers below is to be seen
    /// @param implied the directories that the archive uses and has no entry for
    public record Unpacked(Digest digest, long bytes, boolean opaque, List<String> implied) {}

    private Unpacker(Path into, LowerLayers lower, UnpackRules rules, Room room) throws IOException {
        this.rules = rules;
        this.room = room;
        this.tree = new Tree(into, rules.folders(), lower);
        this.root = Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    }

    /// @param packed the layer as it is in the image
    /// @param lower resolves the directories that the archive has no entry for
    /// @param into an empty directory; a failure can leave files in it, but changes nothing outside of it
    /// @throws ImageFault if the layer is damaged, does what no layer may, or there is no room
    public static Unpacked unpack(InputStream packed, Path into, LowerLayers lower, UnpackRules rules, Room room)
            throws IOException {
        long[] taken = new long[1];
        var unpacker = new Unpacker(into, lower, rules, bytes -> {
            room.take(bytes);
            taken[0] += bytes;
        });
        try (InputStream archive = Compression.unpacked(packed)) {
            var metered = new Metered(archive, rules.bytes());
            unpacker.all(new TarReader(metered));
            // The digest is of everything, and so of what stands behind the end.
            for (long trailer = 0, skipped; (skipped = metered.skip(MAX_TRAILER)) > 0; trailer += skipped) {
                if (trailer > MAX_TRAILER) {
                    throw new ImageFault("The layer continues for more than 64 MiB after the end of its archive.");
                }
            }
            return new Unpacked(metered.digest(), taken[0], unpacker.tree.isOpaque(), unpacker.tree.implied());
        } catch (InvalidPathException e) {
            throw new ImageFault(
                    "The layer has the name \"%s\", which this node cannot write. Start it with LANG=C.UTF-8."
                            .formatted(e.getInput()),
                    e);
        } catch (TarException e) {
            throw new ImageFault(e.getMessage(), e);
        } catch (ZipException e) {
            throw new ImageFault("The layer is damaged: it cannot be unpacked by gzip.", e);
        }
    }

    private void all(TarReader archive) throws IOException {
        for (TarEntry entry; (entry = archive.next()) != null; ) {
            if (++entries > rules.entries()) {
                throw new ImageFault("The layer has more than %d files.".formatted(rules.entries()));
            }
            List<String> parts = Tree.parts(entry.name());
            if (parts.isEmpty()) {
                if (entry.type() == TarEntry.Type.FOLDER) {
                    attributes("", entry);
                }
            } else if (parts.getLast().startsWith(HIDES)) {
                hide(parts);
            } else {
                make(parts, entry, archive);
            }
        }
        tree.finish();
    }

    private void hide(List<String> parts) throws IOException {
        String place = tree.place(parts);
        int name = place.lastIndexOf('/') + 1;
        String hidden = parts.getLast().substring(HIDES.length());
        if (parts.getLast().equals(HIDES_ALL)) {
            tree.hideBelow(place.substring(0, Math.max(0, name - 1)));
        } else if (hidden.isEmpty() || ".".equals(hidden) || "..".equals(hidden)) {
            throw new ImageFault("The layer deletes \"%s\", which is not a file.".formatted(hidden));
        } else if (!hidden.startsWith(HIDES)) {
            // Those others were notes of another file system for itself.
            tree.hide(place.substring(0, name) + hidden);
        }
    }

    private void make(List<String> parts, TarEntry entry, TarReader archive) throws IOException {
        boolean device = entry.type() == TarEntry.Type.CHARACTER_DEVICE || entry.type() == TarEntry.Type.BLOCK_DEVICE;
        if (device) {
            // Only a deployment grants devices. The entry still replaces a lower file; every container has its own
            // /dev.
            if (root && !"dev".equals(parts.getFirst())) {
                tree.hide(tree.place(parts));
            }
            return;
        }
        if (entry.size() > rules.bytes()) {
            throw new ImageFault("The layer unpacks to more than %d MiB.".formatted(rules.bytes() >> 20));
        }
        room.take(PAGE + (entry.size() + PAGE - 1) / PAGE * PAGE);
        String place = tree.place(parts);
        switch (entry.type()) {
            case FOLDER -> tree.folder(place);
            case SYMLINK -> tree.make(place, path -> Files.createSymbolicLink(path, Path.of(entry.link())));
            case HARD_LINK -> {
                link(place, entry);
                return;
            }
            case PIPE -> tree.make(place, path -> FileSyscalls.make(path, FileSyscalls.PIPE, 0600));
            default -> file(place, archive);
        }
        attributes(place, entry);
    }

    private void file(String place, TarReader archive) throws IOException {
        tree.make(place, Files::createFile);
        try (OutputStream out = Files.newOutputStream(tree.path(place), StandardOpenOption.WRITE)) {
            for (int n; (n = archive.read(buffer, 0, buffer.length)) > 0; ) {
                out.write(buffer, 0, n);
            }
        }
    }

    private void link(String place, TarEntry entry) throws IOException {
        List<String> target = Tree.parts(entry.link());
        if (target.isEmpty()) {
            throw new ImageFault("The layer has the link \"%s\" to nothing.".formatted(entry.name()));
        }
        String old = tree.place(target);
        if (old.equals(place)) {
            return;
        }
        Path from = tree.path(old);
        if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS) || Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            throw new ImageFault("The layer has \"%s\" as a link to \"%s\", which is not one of its files."
                    .formatted(entry.name(), entry.link()));
        }
        try {
            tree.make(place, path -> Files.createLink(path, from));
        } catch (NoSuchFileException e) {
            throw new ImageFault("The layer has \"%s\" as a link into itself.".formatted(entry.name()), e);
        }
    }

    private void attributes(String place, TarEntry entry) throws IOException {
        Path path = tree.path(place);
        if (root && (entry.user() != 0 || entry.group() != 0)) {
            Files.setAttribute(path, "unix:uid", entry.user(), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(path, "unix:gid", entry.group(), LinkOption.NOFOLLOW_LINKS);
        }
        for (Map.Entry<String, byte[]> attribute : entry.attributes().entrySet()) {
            if (isKept(attribute.getKey())) {
                FileSyscalls.attribute(path, attribute.getKey(), attribute.getValue());
            }
        }
        if (entry.type() == TarEntry.Type.SYMLINK) {
            return;
        }
        long modified = Math.clamp(entry.modified(), 0, MAX_TIME);
        boolean folder = entry.type() == TarEntry.Type.FOLDER;
        int mode = rules.privileges() || folder ? entry.mode() : entry.mode() & ~SETS_IDS;
        // An unprivileged process must be able to fill and delete the directories.
        Files.setAttribute(path, "unix:mode", folder && !root ? mode | 0700 : mode);
        if (folder) {
            tree.changed(place, modified);
        } else if (entry.type() == TarEntry.Type.FILE) {
            Files.setLastModifiedTime(path, FileTime.fromMillis(modified * 1000));
        }
    }

    /// Programs' own attributes, and rights of files. Never those by which overlayfs itself is told what to show.
    private boolean isKept(String attribute) {
        return attribute.startsWith("user.") && !attribute.startsWith("user.overlay.")
                || root && rules.privileges() && "security.capability".equals(attribute);
    }
}
