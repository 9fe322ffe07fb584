package network.mycelium.repository.provider.source;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.repository.provider.index.IndexDocument;

/// What an address that an operator typed may mean: a directory, written with a trailing slash, or an index file.
public final class IndexLocations {
    private IndexLocations() {}

    /// The possible meanings, the most likely first.
    public static List<URI> candidates(URI given) {
        URI absolute = (given.getScheme() == null ? Path.of(given.getPath()).toUri() : given).normalize();
        String text = absolute.toString();
        if (text.endsWith("/")) {
            return List.of(absolute);
        }
        if (text.endsWith("/" + IndexDocument.FILE)) {
            return List.of(URI.create(text.substring(0, text.length() - IndexDocument.FILE.length())));
        }
        URI directory = URI.create(text + "/");
        boolean file = text.matches(".*(\\.xml|\\.gz|\\?.*)")
                || (absolute.getScheme().equals("file")
                        && absolute.getPath() != null
                        && Files.isRegularFile(Path.of(absolute.getPath())));
        return file ? List.of(absolute, directory) : List.of(directory, absolute);
    }
}
