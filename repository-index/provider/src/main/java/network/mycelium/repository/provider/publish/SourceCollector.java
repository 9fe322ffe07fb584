package network.mycelium.repository.provider.publish;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.text.TextFile;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.provider.cache.VerifiedStream;
import network.mycelium.repository.provider.index.BundleInspector;
import network.mycelium.repository.provider.index.IndexReader;
import network.mycelium.repository.provider.index.IndexedResource;
import network.mycelium.repository.provider.source.IndexLoader;
import network.mycelium.repository.provider.source.IndexLocations;
import network.mycelium.repository.provider.source.UrlReader;

/// Sorts the sources of one publication into those that the core reads itself, bundles and OSGi repositories, and those
/// that need a [network.mycelium.repository.SourceConverter].
public final class SourceCollector {
    private static final Pattern COORDINATES =
            Pattern.compile("(mvn|wrap|war|webbundle|blueprint):.*|[\\w.-]+(:[^/:]*){2,4}");
    private static final Pattern WRAPPED_PATH =
            Pattern.compile("(wrap|war|webbundle|blueprint):(?:file:(?!/))?([^:$?]+)(|[$?].*)");

    private static final Pattern FEATURES = Pattern.compile("<(\\w+:)?features?\\b|\"feature\"\\s*:");

    private final UrlReader reader;
    private final Function<String, Path> paths;
    private final List<BundleFile> bundles = new ArrayList<>();
    private final List<BundleRef> indexed = new ArrayList<>();
    private final List<String> foreign = new ArrayList<>();

    /// @param paths resolves a path as the caller typed it
    public SourceCollector(UrlReader reader, Function<String, Path> paths) {
        this.reader = reader;
        this.paths = paths;
    }

    public void add(String source) throws RepositoryException {
        Matcher wrappedPath = WRAPPED_PATH.matcher(source);
        if (wrappedPath.matches()) {
            foreign.add(wrappedPath.group(1) + ":" + paths.apply(wrappedPath.group(2)) + wrappedPath.group(3));
            return;
        }
        if (COORDINATES.matcher(source).matches() && !Files.exists(paths.apply(source))) {
            foreign.add(source);
            return;
        }
        try {
            URI location = source.matches("(file|https?):.*")
                    ? URI.create(source)
                    : paths.apply(source).toUri();
            if (!location.getScheme().equals("file")) {
                if (source.endsWith(".jar") || !addIndex(location)) {
                    foreign.add(source);
                }
                return;
            }
            Path path = Path.of(location);
            if (Files.isDirectory(path) || !isZip(path)) {
                if (!addIndex(location)) {
                    foreign.add(path.toString());
                }
            } else if (isBundle(path)) {
                bundles.add(new BundleFile(path, path.toString(), ""));
            } else {
                foreign.add(path.toString());
            }
        } catch (NoSuchFileException e) {
            throw new RepositoryException(
                    Kind.NOT_FOUND,
                    "The source %s cannot be read: %s does not exist. Give a file, a URL or mvn:GROUP/ARTIFACT/VERSION."
                            .formatted(source, e.getFile()),
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new RepositoryException(Kind.NOT_FOUND, "The source %s cannot be read: %s.".formatted(source, e), e);
        }
    }

    private static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == 'P' && in.read() == 'K';
        }
    }

    private static boolean isBundle(Path jar) throws IOException, RepositoryException {
        RepositoryPublisher.size(jar);
        try (InputStream in = Files.newInputStream(jar)) {
            return BundleInspector.isBundle(jar.toString(), in);
        }
    }

    /// @return false if it is a Karaf features file
    private boolean addIndex(URI given) throws IOException, RepositoryException {
        var loader = new IndexLoader(reader);
        IOException failure = null;
        for (URI location : IndexLocations.candidates(given)) {
            byte[] document;
            try {
                document = loader.read(location);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
                continue;
            }
            String root = IndexReader.rootElement(document);
            if (root.equals("repository")) {
                IndexReader.read(location, loader.withReferrals(location, document), Optional.empty())
                        .resources()
                        .stream()
                        .map(IndexedResource::ref)
                        .forEach(indexed::add);
                return true;
            }
            // The converter says where a features file is malformed.
            if (root.equals("features")
                    || (root.isEmpty() && FEATURES.matcher(text(document)).find())) {
                return false;
            }
            throw new RepositoryException(
                    Kind.INVALID,
                    "The source %s is refused: it is not a jar, an OSGi repository index or a Karaf features file."
                            .formatted(given));
        }
        throw failure;
    }

    private static String text(byte[] document) {
        return new String(TextFile.toUtf8(document), StandardCharsets.UTF_8);
    }

    /// The bundle files among the sources.
    public List<BundleFile> named() {
        return List.copyOf(bundles);
    }

    /// The sources that need the converter.
    public List<String> foreign() {
        return List.copyOf(foreign);
    }

    /// The bundles that were named, and those of the indexes, downloaded and checked against their digests.
    public List<BundleFile> download(Path directory, List<String> warnings, Consumer<String> progress)
            throws RepositoryException {
        List<BundleFile> all = new ArrayList<>(bundles);
        Set<String> ids = new HashSet<>();
        Set<String> digests = new HashSet<>();
        for (BundleRef ref : indexed) {
            if (!digests.add(ref.sha256())) {
                continue;
            }
            if (!ids.add(ref.id())) {
                warnings.add("%s is skipped: another file is listed as %s too.".formatted(ref.location(), ref.id()));
                continue;
            }
            progress.accept("downloading %s, %d bytes".formatted(ref.id(), ref.size()));
            Path file = directory.resolve(ref.sha256() + ".jar");
            try (InputStream in = new VerifiedStream(reader.open(ref.location()), ref)) {
                Files.copy(in, file);
            } catch (IOException e) {
                throw new RepositoryException(
                        Kind.UNAVAILABLE,
                        "%s cannot be downloaded from %s: %s. Nothing was published."
                                .formatted(ref.id(), ref.location(), e),
                        e);
            }
            all.add(new BundleFile(file, ref.location().toString(), ref.licence()));
        }
        return all;
    }
}
