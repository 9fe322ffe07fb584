package network.mycelium.repository;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ConsumerType;

/// Turns sources that are not bundles into bundle files: Maven coordinates, Karaf features files and plain jars. The
/// component `maven` registers this service; `repo publish` and `network import` sign what it returns.
///
/// Thread-safe. A call blocks while it downloads, and ends when its thread is interrupted.
@ConsumerType
public interface SourceConverter {
    /// A bundle that is ready to be signed.
    ///
    /// @param source where it came from, for people
    /// @param license as its source declares it outside the manifest, for example in a POM; may be empty
    record BundleFile(Path file, String source, String license) {}

    /// @param sources each a `mvn:` or `wrap:` URL, `GROUP:ARTIFACT:VERSION`, an absolute path, or an http(s) URL
    /// @param bundles the bundles that are published with them, whose packages a plain jar may use
    /// @param features the features to convert; empty for all that the given features files define
    /// @param workDirectory for generated files; the caller deletes it
    record Request(List<String> sources, List<Path> bundles, Set<String> features, Path workDirectory) {}

    /// @param warnings what was left out or could not be checked, each naming its source
    /// @param requested those of the bundles that the request names, as opposed to their dependencies; since 1.7
    record Result(List<BundleFile> bundles, List<String> warnings, List<BundleFile> requested) {
        /// A result that does not say which bundles were requested.
        public Result(List<BundleFile> bundles, List<String> warnings) {
            this(bundles, warnings, List.of());
        }
    }

    /// Converts all sources or none. The same sources give the same bytes.
    ///
    /// @throws RepositoryException NOT_FOUND or UNAVAILABLE if an artifact cannot be downloaded; INVALID if a
    ///     source is malformed or unsupported, or a checksum does not match
    Result convert(Request request) throws RepositoryException;

    /// As [#convert(Request)], and reports each download and each jar that is wrapped.
    ///
    /// @param progress receives one line for each, from any thread
    /// @since 1.6
    default Result convert(Request request, Consumer<String> progress) throws RepositoryException {
        return convert(request);
    }

    /// Downloads one Maven artifact unchanged, without its dependencies.
    ///
    /// @param coordinates a `mvn:` URL or `GROUP:ARTIFACT:VERSION`
    /// @return the file in the local Maven repository; the caller only reads it
    /// @throws RepositoryException as [#convert(Request)]
    /// @since 1.4
    default Path download(String coordinates) throws RepositoryException {
        throw new RepositoryException(
                RepositoryException.Kind.UNAVAILABLE, "The loaded converter cannot download " + coordinates + ".");
    }
}
