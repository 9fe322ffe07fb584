package network.mycelium.component.provider.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The directory `deploy/` of a node's home.
record DeployDirectory(Path home) {
    /// What editors, browsers and copying programs write before they rename it.
    private static final Pattern TEMPORARY = Pattern.compile("[.#].*|.*(~|\\.(tmp|part|filepart|crdownload|swp))");

    Path path() {
        return home.resolve("deploy");
    }

    /// By file name, a text that changes with the file.
    Map<String, String> stamps() throws IOException {
        Map<String, String> stamps = new TreeMap<>();
        try (Stream<Path> files = Files.list(path())) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (!TEMPORARY.matcher(name).matches()) {
                    stamps.put(name, stamp(file));
                }
            }
        }
        return stamps;
    }

    private static String stamp(Path file) throws IOException {
        try {
            var seen = Files.readAttributes(file, BasicFileAttributes.class);
            return seen.lastModifiedTime() + " " + seen.size() + " " + seen.fileKey();
        } catch (NoSuchFileException e) {
            // A broken link, or deleted since the listing.
            return "missing";
        }
    }

    /// A file here runs as the node. A private home protects all that is in it, but a link may lead out.
    ///
    /// @throws IOException if another user than the home's owner and root can change the file or the directory
    void checkWriters(Path file) throws IOException {
        Path real = file.toRealPath();
        PosixFileAttributes ofHome = Files.readAttributes(home, PosixFileAttributes.class);
        boolean isPrivate = ofHome.permissions().stream().allMatch(p -> p.name().startsWith("OWNER"));
        if (isPrivate && real.startsWith(home.toRealPath())) {
            return;
        }
        for (Path one : Files.isDirectory(real) ? List.of(real) : List.of(real, real.getParent())) {
            PosixFileAttributes seen = Files.readAttributes(one, PosixFileAttributes.class);
            Set<PosixFilePermission> mode = seen.permissions();
            if (mode.contains(PosixFilePermission.GROUP_WRITE)
                    || mode.contains(PosixFilePermission.OTHERS_WRITE)
                    || !(seen.owner().equals(ofHome.owner())
                            || seen.owner().getName().equals("root"))) {
                throw new IOException("other users can write %s; give it to %s and run `chmod go-w` on it"
                        .formatted(one, ofHome.owner().getName()));
            }
        }
    }
}
