package network.mycelium.repository.maven;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.maven.resolver.Coordinates;
import network.mycelium.repository.maven.resolver.MavenSession;
import network.mycelium.support.web.CheckedInput;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;

/// Gets the file of a location onto the disk: Maven coordinates, an http(s) URL, a `file:` URL or a path.
final class SourceFiles {
    private static final WebClient CLIENT = WebClient.ofHost();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REDIRECTS = 20;
    /// More than the largest bundle that can be published.
    private static final long MAX_BYTES = 64L << 20;

    private final MavenSession maven;
    private final Path directory;
    private final Consumer<String> progress;
    private final Map<String, Path> downloaded = new HashMap<>();

    SourceFiles(MavenSession maven, Path directory, Consumer<String> progress) {
        this.progress = progress;
        this.maven = maven;
        this.directory = directory;
    }

    /// A new file in the work directory.
    Path temporary() throws IOException {
        return Files.createTempFile(directory, "source", ".jar");
    }

    /// @param referrer the features file that names the location; empty if the operator does
    Path fetch(String location, String referrer) throws RepositoryException {
        if (location.contains("${")) {
            throw refused(location, "placeholders are not supported");
        }
        // In a features file, GROUP:ARTIFACT:VERSION would be a URL with the scheme GROUP.
        if (referrer.isEmpty() ? Coordinates.isOne(location) : location.startsWith("mvn:")) {
            return maven.resolve(Coordinates.parse(location)).getFile().toPath();
        }
        try {
            if (location.matches("https?:.*")) {
                return download(location);
            }
            if (location.matches("[a-z][\\w+.-]+:.*") && !location.startsWith("file:")) {
                throw refused(location, "the URL scheme %s: is not supported".formatted(location.split(":")[0]));
            }
            if (Coordinates.isOne(referrer) || referrer.matches("https?:.*")) {
                throw refused(location, "the downloaded features file " + referrer + " may not name local files");
            }
            String path = location.startsWith("file:")
                    ? URI.create(location.replace(" ", "%20")).getSchemeSpecificPart()
                    : location;
            Path file = Path.of(referrer).toAbsolutePath().resolveSibling(path);
            if (!Files.isRegularFile(file)) {
                throw new NoSuchFileException(file.toString());
            }
            return file;
        } catch (IOException | IllegalArgumentException e) {
            throw new RepositoryException(Kind.UNAVAILABLE, "%s cannot be read: %s.".formatted(location, e), e);
        }
    }

    private Path download(String url) throws IOException {
        if (downloaded.containsKey(url)) {
            return downloaded.get(url);
        }
        progress.accept("downloading " + url.replaceFirst("\\?.*", "").replaceFirst(".*/", ""));
        var request = new WebRequest("GET", URI.create(url), TIMEOUT).followRedirects(MAX_REDIRECTS);
        Path file = temporary();
        try (InputStream in = CLIENT.open(request);
                OutputStream out = Files.newOutputStream(file)) {
            CheckedInput.limited(in, MAX_BYTES, "it is larger than " + MAX_BYTES + " bytes")
                    .transferTo(out);
        }
        downloaded.put(url, file);
        return file;
    }

    static RepositoryException refused(String source, String why) {
        return new RepositoryException(Kind.INVALID, "%s is refused: %s.".formatted(source, why));
    }
}
