package network.mycelium.component.document;

import org.osgi.annotation.versioning.ProviderType;

/// The reader of `network apply`, for the files of other commands. A service of the director; thread-safe.
@ProviderType
public interface DocumentReader {
    /// Reads one document in YAML, or in JSON with comments and trailing commas.
    ///
    /// @param name of the file, for errors. Its extension helps to choose the format
    /// @return maps, lists, strings, [Long], [Double], [Boolean] and null
    /// @throws IllegalArgumentException with the name and the line, if the text is invalid
    Object read(String name, String text);
}
